<script lang="ts">
  import type { Violation } from '../../../shared/paxos/finding.ts';
  import { m } from '../../i18n/generated/messages.js';
  import SeatName from '../../parts/SeatName.svelte';
  import EventLink from '../../parts/EventLink.svelte';
  import RuleMark from '../../parts/RuleMark.svelte';
  import { castHere } from '../../parts/cast.ts';
  import { ruleWords } from '../../words/by-id.ts';

  /** `under` is the level of the parent heading. */
  let { blame, under }: { blame: readonly Violation[]; under: number } = $props();

  const cast = castHere();
</script>

<section>
  <svelte:element this={`h${under + 1}`} class="heading-3-tight">{m.blame_heading()}</svelte:element>
  <ul>
    {#each blame as { seq, by, rule, severity, world } (`${seq} ${rule}`)}
      <li>
        <RuleMark {rule} {severity} />
        <p class="wrap-0-3">
          {#if world === true}{m.blame_rain_on({ who: cast.label(by) })}{:else}<SeatName who={by} />{/if}<EventLink
            {seq}
            words={m.at_event({ seq })}
          />
        </p>
        <b>{m.rule_broken({ name: ruleWords(rule) })}</b>
      </li>
    {/each}
  </ul>
  {#if blame.every(({ world }) => world === true)}<p>{m.blame_rain()}</p>
  {:else}<p>{blame.length === 1 ? m.blame_one() : m.blame_many()}</p>{/if}
</section>

<style>
  section {
    display: grid;
    gap: var(--s-2);
    padding: var(--s-3) var(--s-4);
    background: var(--violation-soft);
    border-radius: var(--r-paper);
  }
  ul {
    display: grid;
    gap: var(--s-2);
  }
  li {
    display: grid;
    grid-template-columns: auto minmax(0, 1fr);
    gap: 0 var(--s-3);
    align-items: center;
  }
  li :global(svg[role='img']) {
    grid-row: span 2;
  }
  section > p {
    color: var(--ink-2);
  }
</style>
