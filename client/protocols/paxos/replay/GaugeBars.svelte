<script lang="ts">
  import type { SessionIndex } from '../../../../shared/protocols/paxos/replay/session-index.ts';
  import { lozenge } from '../../../../shared/engine/diagram/geometry.ts';
  import { timeOfSeq } from '../../../../shared/engine/diagram/time-scale.ts';
  import { m } from '../../../platform/i18n/generated/messages.js';
  import { momentNames } from '../../../ui/parts/event-target.ts';
  import { barsIn, type Bar } from './bars.ts';

  /** Shows how long each time could be chosen. The chosen time's bar turns gold. */
  let { index, seq }: { index: SessionIndex; seq: number } = $props();

  /** In the picture's units: its width, where the bars start and end, and the height of a row. */
  const [WIDTH, START, END, ROW] = [360, 80, 350, 20];

  const facts = $derived(barsIn(index));
  const uid = $props.id();
  const height = $derived(facts.bars.length * ROW + 4);
  const x = $derived(at(seq));

  function at(event: number): number {
    return START + ((END - START) * timeOfSeq(index.drawing, event)) / Math.max(1, index.drawing.time);
  }

  const nameOf = ({ value }: Bar) => (value === 'open' ? m.replay_any_other() : value);

  const moment = momentNames();

  function wordsOf(bar: Bar): string {
    const value = nameOf(bar);
    if (bar.chosen !== null) return m.replay_bar_chosen({ value, moment: moment(bar.chosen) });
    const until = bar.spans.at(-1)?.until ?? null;
    return until === null ? m.replay_bar_open({ value }) : m.replay_bar_ended({ value, moment: moment(until) });
  }
</script>

<section aria-labelledby="{uid}-heading">
  <h3 id="{uid}-heading" class="eyebrow">{m.replay_can_be_chosen()}</h3>
  <svg viewBox="0 0 {WIDTH} {height}" aria-hidden="true">
    {#each facts.bars as bar, row (bar.value)}
      {@const y = row * ROW + 11}
      <text class="end" x={START - 8} y={y + 4.5}>{nameOf(bar)}</text>
      <path class="way" d="M{START} {y}H{END}" />
      {#each bar.spans as { from, until }, i (i)}
        <path class="bar" class:again={i > 0} d="M{at(from)} {y}H{until === null ? END : at(until)}" />
        {#if until !== null}<path class="stop" d="M{at(until)} {y - 7}v14" />{/if}
      {/each}
      {#if bar.chosen !== null}
        {@const turns = at(bar.chosen)}
        <path class="gold edge" d="M{turns} {y}H{END}" /><path class="gold" d="M{turns} {y}H{END}" />
        <path class="chosen" d={lozenge({ x: turns, y }, 6.5, 8)} />
      {/if}
    {/each}
    <rect class="veil" {x} y="0" width={Math.max(0, WIDTH - x)} {height} />
    <path class="cursor" d="M{x} 0V{height}" />
  </svg>
  <ul class="hidden">
    {#each facts.bars as bar (bar.value)}<li>{wordsOf(bar)}</li>{/each}
  </ul>
  {#each facts.bars as { value, spans: [first, second] } (value)}
    {#if first?.until && second && value !== 'open'}
      <p class="small fault-text">
        {m.replay_bar_again({ value, ended: moment(first.until), moment: moment(second.from) })}
      </p>
    {/if}
  {/each}
  {#if facts.more > 0}<p class="quiet small">{m.replay_bars_more({ count: facts.more })}</p>{/if}
</section>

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
  .again {
    stroke: var(--violation);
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
