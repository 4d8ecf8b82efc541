<script lang="ts">
  import type { Verdict } from '../../../../shared/paxos/judge/verdict.ts';
  import { chainsOf, firstOfEachValue } from '../../../../shared/paxos/replay/causes.ts';
  import type { SessionIndex } from '../../../../shared/paxos/replay/session-index.ts';
  import { m } from '../../../i18n/generated/messages.js';
  import { castHere } from '../../../parts/cast.ts';
  import EventLink from '../../../parts/EventLink.svelte';
  import RuleMark from '../../../parts/RuleMark.svelte';
  import { actWordsAt } from './act-words.ts';
  import { ruleWords } from '../../../words/by-id.ts';

  /** Shows the chains from the two chosen times back to the blamed acts. */
  let { index, verdict }: { index: SessionIndex; verdict: Verdict } = $props();

  const cast = castHere();
  const pairs = $derived(firstOfEachValue(verdict.chosen));
  const chains = $derived(chainsOf(index, verdict));
</script>

<ul class="pairs">
  {#each pairs as { n, value, seq } (seq)}
    <li class="line-0">
      <svg class="icon" aria-hidden="true"><use href="#lozenge" /></svg>
      <b>{value}</b><EventLink {seq} words={m.chosen_first({ n, seq })} />
    </li>
  {/each}
</ul>
{#each chains as { blamed, pair, acts } (blamed.seq)}
  <ol aria-label={m.why_chain_label({ value: pair.value })}>
    <li>
      <svg class="icon" aria-hidden="true"><use href="#lozenge" /></svg>
      <p class="bold">{m.why_chain_chosen({ n: pair.n, value: pair.value })}</p>
    </li>
    {#each acts as seq, i (seq)}
      {@const last = i === acts.length - 1}
      <li class:blamed={last}>
        {#if last}<RuleMark rule={blamed.rule} severity={blamed.severity} />{:else}<span class="dot" aria-hidden="true"
          ></span>{/if}
        <div>
          <p class="because muted">{i === 0 ? m.why_because_vote() : m.why_because()}</p>
          <EventLink {seq} words={m.why_act({ seq, words: actWordsAt(index, seq, cast) })} />
          {#if last}
            <p><b>{m.rule_broken({ name: ruleWords(blamed.rule) })}</b></p>
            <p class="quiet">{ruleWords(blamed.rule, 'why')}</p>
          {/if}
        </div>
      </li>
    {/each}
  </ol>
{/each}

<style>
  .pairs {
    display: flex;
    flex-wrap: wrap;
    gap: var(--s-1) var(--s-5);
  }
  .pairs li {
    gap: 0 var(--s-2);
  }
  ol {
    display: grid;
    max-width: 52rem;
  }
  ol li {
    position: relative;
    display: grid;
    grid-template-columns: 3rem minmax(0, 1fr);
    gap: 0 var(--s-3);
    align-items: center;
    justify-items: center;
    padding: var(--s-2) 0;
  }
  ol li > :last-child {
    justify-self: stretch;
  }
  /* The chain itself. */
  ol li:not(:last-child)::after {
    content: '';
    position: absolute;
    left: calc(1.5rem - 1px);
    top: calc(50% + 0.8rem);
    height: calc(100% - 1.6rem);
    border-left: 2px solid var(--line);
  }
  .dot {
    width: 0.8rem;
    height: 0.8rem;
    border: 2px solid var(--ink);
    border-radius: 50%;
    background: var(--raised);
  }
  .icon {
    width: 1.4rem;
    height: 1.4rem;
  }
  .because {
    font: var(--slanted) var(--text-1) / 1.4 var(--font-display);
  }
</style>
