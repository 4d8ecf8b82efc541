<script lang="ts">
  import type { SessionIndex } from '../../../shared/paxos/replay/session-index.ts';
  import { lozenge } from '../../../shared/diagram/geometry.ts';
  import { timeOfSeq } from '../../../shared/diagram/time-scale.ts';
  import { m } from '../../i18n/generated/messages.js';
  import { barsIn, type Bar } from './bars.ts';
  import { xOf, type Scale } from '../../replay/scale.ts';

  /** Shows how long each time could be chosen. A bar ends only once. The chosen time's bar turns gold. */
  interface Props {
    index: SessionIndex;
    scale: Scale;
    /** Where the cursor is drawn. */
    place: number;
  }
  let { index, scale, place }: Props = $props();

  const facts = $derived(barsIn(index));
  const uid = $props.id();
  /** If there is no room beside a bar, its name goes above it. */
  const beside = $derived(scale.start > 80);
  const gap = $derived(beside ? 20 : 34);
  const height = $derived(facts.bars.length * gap + 4);
  const end = $derived(xOf(scale, index.drawing.time));
  const x = $derived(xOf(scale, place));

  const rows = $derived(
    facts.bars.map((bar, i) => ({
      ...bar,
      y: i * gap + (beside ? 11 : 25),
      ends: bar.until === null ? end : at(bar.until),
      turns: bar.chosen === null ? null : at(bar.chosen),
    })),
  );

  function at(seq: number): number {
    return xOf(scale, timeOfSeq(index.drawing, seq));
  }

  const nameOf = ({ value }: Bar) => (value === 'open' ? m.replay_any_other() : value);

  function wordsOf(bar: Bar): string {
    const value = nameOf(bar);
    if (bar.chosen !== null) return m.replay_bar_chosen({ value, seq: bar.chosen });
    return bar.until === null ? m.replay_bar_open({ value }) : m.replay_bar_ended({ value, seq: bar.until });
  }
</script>

<!-- A game of announcements has no ballots. -->
{#if index.header.letters !== 'announcements'}
  <section aria-labelledby="{uid}-heading">
    <h3 id="{uid}-heading" class="eyebrow">{m.replay_can_be_chosen()}</h3>
    <svg viewBox="0 0 {scale.width} {height}" width={scale.width} {height} aria-hidden="true">
      {#each rows as { value, y, ends, turns, until, chosen } (value)}
        <text class:end={beside} x={beside ? scale.start - 8 : scale.start} y={beside ? y + 4.5 : y - 8}>
          {nameOf({ value, until, chosen })}
        </text>
        <path class="way" d="M{scale.start} {y}H{end}" />
        <path class="bar" d="M{scale.start} {y}H{turns ?? ends}" />
        {#if turns !== null}
          <path class="gold edge" d="M{turns} {y}H{end}" /><path class="gold" d="M{turns} {y}H{end}" />
          <path class="chosen" d={lozenge({ x: turns, y }, 6.5, 8)} />
        {:else if until !== null}
          <path class="stop" d="M{ends} {y - 7}v14" />
        {/if}
      {/each}
      <rect class="veil" {x} y="0" width={Math.max(0, scale.width - x)} {height} />
      <path class="cursor" d="M{x} 0V{height}" />
    </svg>
    <ul class="hidden">
      {#each facts.bars as bar (bar.value)}<li>{wordsOf(bar)}</li>{/each}
    </ul>
    {#if facts.more > 0}<p class="quiet small">{m.replay_bars_more({ count: facts.more })}</p>{/if}
  </section>
{/if}

<style>
  section {
    min-width: 0;
  }
  svg {
    display: block;
    width: 100%;
  }
  text {
    font: 13px var(--font-body);
    fill: var(--ink-2);
  }
  .end {
    text-anchor: end;
  }
  path {
    fill: none;
  }
  .way {
    stroke: var(--line);
    stroke-dasharray: 1.5 5;
  }
  .bar {
    stroke: var(--line);
    stroke-width: 9;
    opacity: 0.75;
  }
  .gold {
    stroke: var(--chosen);
    stroke-width: 9;
  }
  .gold.edge {
    stroke: var(--ink);
    stroke-width: 11;
  }
  .chosen {
    fill: var(--chosen);
    stroke: var(--ink);
    stroke-width: 1.4;
  }
  .stop {
    stroke: var(--ink);
    stroke-width: 2.2;
  }
  .veil {
    fill: var(--raised);
    opacity: 0.6;
  }
  .cursor {
    stroke: var(--ink);
    stroke-width: 1.6;
  }
</style>
