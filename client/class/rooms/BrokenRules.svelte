<script lang="ts">
  import { m } from '../../platform/i18n/generated/messages.js';
  import { ruleWords } from '../../ui/words/by-id.ts';
  import type { Slip } from './room-summary.ts';

  /** The rules that a room has broken, one to a line. With `counted`, the heading gives the number of mistakes. */
  let { slips, counted = false }: { slips: readonly Slip[]; counted?: boolean } = $props();

  const uid = $props.id();
</script>

<div class="small">
  <p class="bold" id={uid}>{counted ? m.verdict_mistakes({ count: slips.length }) : m.board_rules_broken()}</p>
  <ul class="stack-1" aria-labelledby={uid}>
    {#each new Set(slips.map(({ rule }) => rule)) as rule (rule)}
      <li><b>{rule}</b> <span class="breaks">{ruleWords(rule)}</span></li>
    {/each}
  </ul>
</div>

<style>
  li {
    display: flex;
    align-items: baseline;
    gap: var(--s-2);
    line-height: 1.3;
  }
  b {
    flex: none;
    min-width: 2.25em;
    border-radius: var(--r-paper);
    background: var(--violation-soft);
    color: var(--violation);
    text-align: center;
  }
</style>
