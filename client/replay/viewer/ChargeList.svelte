<script lang="ts">
  import { m } from '#messages';
  import { useGoToEvent, useEventNamer } from '../../ui/parts/event-target.ts';
  import EventLink from '../../ui/parts/EventLink.svelte';
  import Icon from '../../ui/parts/Icon.svelte';
  import RuleMark from '../../ui/parts/RuleMark.svelte';
  import type { RuleCharge } from './summary.ts';
  import { ruleWords } from '../../ui/words/by-id.ts';
  import { ruleExplanation } from '../../ui/words/explanations.ts';
  import { eventNumbersWords, SHOWN } from '../../ui/words/events.ts';
  import { listed } from '../../ui/words/text.ts';

  /** Mistakes, slow moves, what the rain did, and safe moves that differ from the textbook's, which get no warning sign. */
  interface Props {
    charges: readonly RuleCharge[];
    /** Whether to show rule ids and event numbers. A player's own verdict has neither. */
    showsId?: boolean;
  }
  let { charges, showsId = true }: Props = $props();

  const goTo = useGoToEvent();
  const moment = useEventNamer();
  const mistakes = $derived(charges.filter(({ kind }) => kind === 'mistake'));
  const others = $derived(charges.filter(({ kind }) => kind !== 'mistake'));
  const SEVERITIES = {
    unsafe: { word: m.severity_unsafe, means: m.severity_unsafe_means },
    belief: { word: m.severity_belief, means: m.severity_belief_means },
    slow: { word: m.severity_slow, means: m.severity_slow_means },
    odd: { word: m.severity_odd, means: m.severity_odd_means },
  };
</script>

{#snippet list(some: readonly RuleCharge[])}
  <ul class="tiles">
    {#each some as { kind, words, rule, severity, seqs, sequels, isBlamed, isOwn }, i (i)}
      <!-- Explain each rule once, and skip the reader's own mistakes, which their own verdict has explained already. -->
      {const explains = $derived(some.findIndex((one) => one.rule === rule) === i && !(showsId && isOwn))}
      <li class="charge stack-3">
        {#if kind === 'safe'}<Icon name="check" />{:else}<RuleMark {rule} {severity} />{/if}
        <div class="stack-1">
          <p class="line wrap-0-3">
            <b class="breaks">{words}</b>
            {#if !showsId}
              {#if seqs.length > 1}<span>{m.verdict_repeated({ count: seqs.length })}</span>{/if}
            {:else if goTo === null}
              <span>{eventNumbersWords(seqs)}</span>
            {:else}
              {#each seqs.slice(0, SHOWN) as seq (seq)}<EventLink {seq} words={moment(seq)} />{/each}
              {#if seqs.length > SHOWN}<span>{m.and_more({ count: seqs.length - SHOWN })}</span>{/if}
            {/if}
          </p>
          <p class="line wrap-0-3 small muted">
            {#if kind === 'rain'}
              <span>{m.verdict_rain()}</span>
            {:else}
              {const { word, means } = $derived(SEVERITIES[kind === 'slow' ? kind : severity])}
              <b class={{ 'fault-text': severity === 'unsafe' }}>{word()}</b>
              <span>{means()}</span>
            {/if}
            {#if isBlamed}<b class="fault-text">{m.verdict_blamed()}</b>{/if}
          </p>
          {#if explains}
            <dl>
              {#if kind !== 'rain'}
                <dt class="muted">{m.label_done()}</dt>
                <dd>{ruleExplanation(rule, 'done')}</dd>
                <dt class="muted">{kind === 'safe' ? m.label_textbook() : m.label_right()}</dt>
                <dd>{ruleExplanation(rule, 'right')}</dd>
              {/if}
              <dt class="muted">{m.label_why()}</dt>
              <dd>{ruleExplanation(rule, 'why')}</dd>
              {#if sequels.length > 0}
                <dt class="muted">{m.label_sequels()}</dt>
                <dd>{listed(sequels.map((id) => m.dawn_quoted({ letter: ruleWords(id) })))}</dd>
              {/if}
            </dl>
          {/if}
        </div>
      </li>
    {/each}
  </ul>
{/snippet}

{#if mistakes.length > 0}{@render list(mistakes)}{/if}
{#if others.length > 0}
  <p class="heading-3-tight">{m.verdict_not_mistakes()}</p>
  {@render list(others)}
{/if}

<style>
  ul {
    --tile: 27rem;
    gap: var(--s-4) var(--s-6);
    align-items: start;
  }
  .charge {
    grid-template-columns: auto minmax(0, 1fr);
  }
  /* Gaps instead of commas: each language has its own punctuation. */
  .line {
    align-items: baseline;
  }
  dl {
    display: grid;
    grid-template-columns: auto minmax(0, 1fr);
    gap: var(--s-1) var(--s-3);
  }
  dt {
    font: var(--text-2) / 1.45 var(--font-body);
  }
  @media (max-width: 36rem) {
    dl {
      grid-template-columns: minmax(0, 1fr);
      gap: 0;
    }
    dd {
      margin-bottom: var(--s-1);
    }
  }
</style>
