<script lang="ts">
  import type { Slide } from '../../../shared/class/plan.ts';
  import { outline } from '../../../shared/two-phase-commit/outline.ts';
  import { m } from '../../i18n/generated/messages.js';
  import { castOf } from '../../protocols.ts';
  import { capitalised } from '../../words/text.ts';
  import { cast } from '../parts.ts';

  /** Draws a slide's story as a sequence diagram, with time running downwards. The last slide compares two protocols. */
  let { slide }: { slide: Slide } = $props();

  /** Lane 0 is the officer's, and lane i is general i's. */
  type Row =
    | { readonly letter: string; readonly from: number; readonly to: number }
    | { readonly note: () => string; readonly lanes: readonly number[]; readonly raid?: true };

  const GENERALS = [1, 2, 3];
  const toAll = (letter: string): Row[] => GENERALS.map((to) => ({ letter, from: 0, to }));
  const VOTES = GENERALS.map((from): Row => ({ letter: 'yes', from, to: 0 }));
  const PREPARED: Row = { note: m.tpc_state_prepared, lanes: GENERALS };
  const committed = (...lanes: number[]): Row => ({ note: m.tpc_state_committed, lanes });

  const STORIES: Partial<Record<Slide, readonly Row[]>> = {
    problem: [
      { note: m.tpc_slide_ready, lanes: [1, 2] },
      { note: m.tpc_slide_unready, lanes: [3] },
      { note: m.tpc_slide_unaware, lanes: [0] },
    ],
    'phase-1': [...toAll('prepare'), PREPARED, ...VOTES],
    'phase-2': [...VOTES, committed(0), ...toAll('commit'), committed(...GENERALS)],
    failure: [
      PREPARED,
      committed(0),
      { letter: 'commit', from: 0, to: 1 },
      committed(1),
      { note: m.tpc_slide_raided, lanes: [0, 1], raid: true },
      { letter: 'ask', from: 2, to: 3 },
      { letter: 'unsure', from: 3, to: 2 },
      { note: m.tpc_slide_in_doubt, lanes: [2, 3] },
    ],
  };

  const COMPARISON = [
    [m.tpc_slide_needs, m.tpc_slide_needs_commit, m.tpc_slide_needs_paxos],
    [m.tpc_slide_veto, m.tpc_slide_veto_commit, m.tpc_slide_veto_paxos],
    [m.tpc_slide_falls, m.tpc_slide_falls_commit, m.tpc_slide_falls_paxos],
  ] as const;

  const rows = $derived(STORIES[slide]);
  const x = (lane: number): number => 78 + 155 * lane;
  const y = (row: number): number => 60 + (row + 0.6) * (490 / Math.max(4, rows?.length ?? 0));
</script>

{#if rows === undefined}
  <table>
    <thead><tr><td></td><th scope="col">{cast.title()}</th><th scope="col">{castOf({}).title()}</th></tr></thead>
    <tbody>
      {#each COMPARISON as [what, commit, paxos] (what)}
        <tr><th scope="row">{what()}</th><td>{commit()}</td><td>{paxos()}</td></tr>
      {/each}
    </tbody>
  </table>
{:else}
  <!-- The points beside the picture say the same in words. -->
  <svg viewBox="0 0 620 560" aria-hidden="true">
    {#each outline.seats(GENERALS.length) as seat, lane (seat)}
      <text class="name" x={x(lane)} y="30">{capitalised(cast.label(seat))}</text>
      <path class="lane" d="M{x(lane)} 46V556" />
    {/each}
    {#each rows as row, i (row)}
      {#if 'letter' in row}
        {@const way = Math.sign(row.to - row.from)}
        <path class="letter" d="M{x(row.from)} {y(i) + 10}H{x(row.to)}m{-14 * way} -8l{14 * way} 8l{-14 * way} 8" />
        <text x={x(Math.max(row.from, row.to) - 0.5)} y={y(i)}>{row.letter}</text>
      {:else}
        {#each row.lanes as lane (lane)}
          <rect class:raid={row.raid} x={x(lane) - 73} y={y(i) - 20} width="146" height="42" rx="6" />
          <text class="note" class:raid={row.raid} x={x(lane)} y={y(i) + 9}>{row.note()}</text>
        {/each}
      {/if}
    {/each}
  </svg>
{/if}

<style>
  svg {
    width: 100%;
    height: 100%;
  }
  text {
    fill: var(--ink);
    font-size: 25px;
    text-anchor: middle;
  }
  .name {
    font-size: 23px;
    font-weight: 700;
  }
  .note {
    font-size: 22px;
    font-weight: 600;
  }
  path {
    fill: none;
    stroke-linecap: round;
  }
  .lane {
    stroke: var(--ink-2);
    stroke-dasharray: 2 8;
    stroke-width: 2;
  }
  .letter {
    stroke: var(--ink);
    stroke-width: 3;
  }
  rect {
    fill: var(--sunk);
    stroke: var(--ink-2);
    stroke-width: 2;
  }
  rect.raid {
    stroke: var(--violation);
  }
  text.raid {
    fill: var(--violation);
  }
  table {
    align-self: center;
    border-collapse: collapse;
    font-size: 27px;
  }
  th,
  td {
    padding: 18px 12px;
    border-bottom: 2px solid var(--ink-2);
    text-align: start;
  }
</style>
