<script lang="ts">
  import type { RuleId } from '#shared/engine/game/verdict.ts';
  import { m } from '#messages';
  import { ruleWords } from '../../ui/words/by-id.ts';
  import { ruleExplanation } from '../../ui/words/explanations.ts';

  /** Lists the referee's rules. Each rule's id is a link anchor. */
  let { rules }: { rules: readonly RuleId[] } = $props();
</script>

<ul class="stack-4">
  {#each rules as rule (rule)}
    <li class="stack-3" id={rule} tabindex="-1">
      <span class="chip" role="img" aria-label={m.rule_label({ id: rule })}>{rule}</span>
      <div>
        <p class="heading-3">{ruleWords(rule)}</p>
        <p>{ruleExplanation(rule, 'right')}</p>
        <p class="small muted screen-only">{ruleExplanation(rule, 'why')}</p>
      </div>
    </li>
  {/each}
</ul>

<style>
  li {
    grid-template-columns: 3rem minmax(0, 1fr);
    align-items: start;
    scroll-margin-top: var(--s-4);
  }
  li:target,
  li:focus {
    background: var(--army-3-soft);
  }
  p {
    line-height: 1.4;
  }
  @media print {
    ul {
      gap: 0.8mm;
    }
    li {
      grid-template-columns: 7mm minmax(0, 1fr);
      gap: 1mm;
    }
    .chip {
      justify-content: center;
      min-height: 0;
      padding: 0;
      font-size: inherit;
    }
    p {
      font-size: inherit;
      line-height: 1.25;
    }
  }
</style>
