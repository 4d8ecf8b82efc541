<script lang="ts">
  import { tick } from 'svelte';
  import { MediaQuery } from 'svelte/reactivity';
  import { isAcceptor, type Acceptor, type Seat } from '#shared/engine/game/seats.ts';
  import {
    withUnknownCells,
    withOneFold,
    foldRows,
    heightInRows,
    linesOf,
    rowKey,
  } from '#shared/protocols/paxos/table/table.ts';
  import type { Cell, Row, Table } from '#shared/protocols/paxos/table/table.ts';
  import { m } from '#messages';
  import Badge from '#client/ui/parts/Badge.svelte';
  import { useCast } from '#client/ui/parts/cast.ts';
  import Icon from '#client/ui/parts/Icon.svelte';
  import { ballotLabel } from '../words/letters.ts';
  import RoundCell, { type CellAction } from './RoundCell.svelte';
  import { foldedRoundsWords, roundVerdictWords, rowFaultWords } from './table-words.ts';

  /** The table of rounds, drawn on the valley. Unless it is `headed`, the board above it names the generals. */
  interface Props {
    table: Table;
    generals: readonly Acceptor[];
    you?: Seat | null;
    headed?: boolean;
    /** A thumbnail, in which cells show only their signs. If it is `headed`, its rounds keep their numbers. */
    mini?: boolean;
    /** Uses a phone's shorter rows on a laptop too. */
    low?: boolean;
    /** Uses the shortest rows, and one line for all the folded ones. */
    dense?: boolean;
    /** The height that the table may take, in pixels. To fit, it folds rows that don't matter. */
    room?: number;
    /** How many pixels the table may exceed `room` by before it folds rows with a verdict or a mistake. */
    slack?: number;
    /** Scrolls instead of folding those rows, because a player may need any of them for their next move. */
    scrolls?: boolean;
    matters?: (row: Row) => boolean;
    /** The rows to show, whatever room they take. All the others fold into one line. */
    only?: Table;
    /** The proposal number whose row the desk refers to. */
    pointed?: number | null;
    /** How many rows are revealed. The others show their proposals, but not the results. */
    turned?: number;
    /** Letters are arriving, so an envelope lands in each cell that changes. */
    live?: boolean;
    press?: (row: Row, cell: Cell) => CellAction | undefined;
  }
  let {
    table,
    generals,
    you = null,
    headed = false,
    mini = false,
    low = false,
    dense = false,
    room = Infinity,
    slack = 0,
    scrolls = false,
    matters = () => false,
    only,
    pointed = null,
    turned = Infinity,
    live = false,
    press,
  }: Props = $props();

  const cast = useCast();
  const laptop = new MediaQuery('(min-width: 62rem)');

  let scroller = $state<HTMLElement>();
  let isUnfolded = $state(false);

  /** The first round that chose a time. Promises are shown again after it, because they are how a later round learns of it. */
  const firstChoice = $derived(table.find(({ provers }) => provers !== undefined)?.n ?? Infinity);
  /** The number of the row that is scrolled into view, however little room there is. */
  const focus = $derived.by(() => {
    const shown = table.slice(0, turned);
    const choice = shown.find(({ n }) => n === firstChoice);
    return pointed ?? (choice ?? shown.findLast((one) => matters(one) || one.verdict !== undefined))?.n;
  });
  const rowHeight = $derived(dense ? 36 : laptop.current && !low ? 62 : 50);
  /** How many rows to fold beyond the estimate, because the rendered table didn't fit. */
  let more = $derived.by(() => (void [table, room, slack, pointed, turned, isUnfolded], 0));
  const lines = $derived.by(() => {
    const fold = (rows: number) => foldRows(table, rows, matters, more, focus ?? table.at(-1)?.n);
    if (isUnfolded) return fold(Infinity);
    if (only !== undefined) return withOneFold(linesOf(table, new Set(table.filter((row) => !only.includes(row)))));
    // The estimate counts a line for each run of folded rows, so a dense table starts higher and folds by measuring.
    if (dense) return withOneFold(fold(room / rowHeight + 1.5));
    // When no further row can fold, the folded lines themselves are what doesn't fit.
    return more > 0 && more >= table.length ? withOneFold(fold(0)) : fold(room / rowHeight);
  });
  /** On a laptop the rows grow into the room that they have. Up to four, they keep their height as more are added. */
  const cellHeight = $derived.by(() => {
    if (!laptop.current || low || headed || room === Infinity) return undefined;
    return `${Math.round(Math.min(96, Math.max(56, room / Math.max(4, heightInRows(lines)) - 8)))}px`;
  });

  $effect(() => {
    void lines;
    if (scrolls || isUnfolded || room === Infinity || more >= table.length || !scroller) return;
    if (scroller.scrollHeight > scroller.clientHeight + 1) more += 1;
  });

  const nameOf = (seat: Seat): string | null => (seat === you ? m.board_you() : cast.player(seat));

  /** Where names mustn't be cut short, a row has its officer's badge instead, and the board below it has the name. */
  const hasWholeNames = $derived(Boolean(scroller?.closest('.whole-names')));

  /** Unfolding removes the button, so the focus moves to the table. */
  async function unfold(): Promise<void> {
    isUnfolded = true;
    await tick();
    scroller?.focus({ preventScroll: true });
    scroller?.querySelector(`[data-round='${focus}']`)?.scrollIntoView({ block: 'nearest' });
  }

  /** Scrolls a row into view. An observer reports after layout, so this doesn't force a reflow. */
  function inSight(row: HTMLElement): () => void {
    const box = row.closest('.rounds');
    const observer = new IntersectionObserver(
      ([entry]) => {
        observer.disconnect();
        if (entry?.rootBounds && entry.intersectionRatio < 1)
          box?.scrollBy(0, entry.boundingClientRect.bottom - entry.rootBounds.bottom + 2);
      },
      { root: box },
    );
    observer.observe(row);
    return () => observer.disconnect();
  }
</script>

<!-- svelte-ignore a11y_no_noninteractive_tabindex (it scrolls if its rows outgrow the valley) -->
<div
  class={['rounds', { headed, mini, low, dense, many: !mini && generals.length > 3, packed: generals.length > 5 }]}
  style:--generals={generals.length}
  style:--cell={cellHeight}
  style:max-height={room < Infinity ? `${Math.max(room + slack, rowHeight)}px` : undefined}
  bind:this={scroller}
  role="group"
  aria-label={m.rounds_label()}
  tabindex={table.length * rowHeight > room || isUnfolded ? 0 : undefined}
>
  <!-- The roles are spelt out because some browsers drop them from a table that is laid out as a grid. -->
  <!-- svelte-ignore a11y_no_redundant_roles -->
  <table role="table" aria-label={m.rounds_label()} hidden={table.length === 0}>
    <thead role="rowgroup" class={{ hidden: !headed }}>
      <tr role="row">
        <th role="columnheader" scope="col"><span class="hidden">{m.rounds_round()}</span></th>
        {#each generals as general (general)}
          <th role="columnheader" scope="col">
            {#if headed}<Badge seat={general} />{/if}<span class={{ hidden: !headed || general !== you }}>
              {nameOf(general) ?? cast.seat(general)}
            </span>
          </th>
        {/each}
        <th role="columnheader" scope="col" class="hidden">{m.rounds_result()}</th>
      </tr>
    </thead>
    <tbody role="rowgroup">
      {#each lines as line, i ('row' in line ? rowKey(line.row) : i)}
        {#if 'row' in line}
          {const row = $derived(table.indexOf(line.row) < turned ? line.row : withUnknownCells(line.row))}
          {const { n, value, officer, verdict, broke } = $derived(row)}
          {const fault = $derived(rowFaultWords(row))}
          {const tag = $derived(
            roundVerdictWords(row, table, (seat) => (seat === you ? m.valley_you() : cast.label(seat))),
          )}
          <tr role="row" class={[verdict, { pointed: n === pointed }]} data-round={n} {@attach n === focus && inSight}>
            <th role="rowheader" scope="row" class={{ broke }}>
              <span class={['whose one-line', { hidden: mini && !headed }]} data-cuts>
                {ballotLabel(n)}
                {#if officer !== null}
                  {const name = $derived(hasWholeNames ? null : nameOf(officer))}
                  {#if name === null}<Badge seat={officer} size="1rem" />{/if}
                  <span class={{ hidden: name === null }}>{nameOf(officer) ?? cast.seat(officer)}</span>
                {:else if live && you !== null && !isAcceptor(you)}
                  {m.rounds_rival()}
                {/if}
              </span>
              {#if value !== null}<b class="one-line">{value}</b>{/if}
            </th>
            {#each row.cells as cell (cell.general)}
              <td role="cell">
                <RoundCell {cell} {live} showsPromise={n > firstChoice} press={press?.(row, cell)} />
              </td>
            {/each}
            <td role="cell" class={mini || (tag === '' && fault === '' && row.blow !== 'raid') ? 'hidden' : 'tag'}>
              {#if row.blow === 'raid'}
                <span><Icon name="attack" />{m.round_raided()}</span>
              {/if}
              {#if fault !== ''}
                <span class="broke"><Icon name="warn" />{fault}</span>
              {/if}
              {#if tag !== ''}
                <span>
                  {#if verdict !== 'short' && verdict !== 'ruled-out'}
                    <svg aria-hidden="true">
                      <use href="#lozenge" />
                    </svg>
                  {/if}{tag}
                </span>
              {/if}
            </td>
          </tr>
        {:else}
          <tr role="row" class="folded">
            <td role="cell" colspan={generals.length + 2}>
              <button class="bare-button" type="button" onclick={unfold}>
                {foldedRoundsWords(line.folded, table)}<Icon name="down" />
              </button>
            </td>
          </tr>
        {/if}
      {/each}
    </tbody>
  </table>
</div>

<style>
  .rounds {
    --focus: var(--on-valley);
    /* Paper and gold keep their colours on the valley, which is dark in both themes. */
    --fault: #a3101b;
    --fault-soft: #f8dcd5;
    position: relative;
    padding: 2px;
    overflow: hidden auto;
    color: var(--on-valley);
    line-height: 1.1;
    outline-offset: -3px;
  }
  .rounds.mini {
    --gutter: 3.25rem;
    --cell: 1.25rem;
  }
  .mini th b {
    font-size: var(--text-2);
  }
  .headed,
  .mini {
    --gutter: 3.75rem;
    --cell: 2rem;
    padding: var(--s-1);
    border-radius: var(--r-control);
    background: var(--valley);
  }
  .rounds :global(*) {
    line-height: inherit;
  }
  table:not([hidden]),
  thead,
  tbody {
    display: block;
  }
  tr {
    display: grid;
    grid-template-columns: calc(var(--gutter) - 7px) repeat(var(--generals), minmax(0, 1fr));
    gap: 2px var(--s-1);
    padding: 3px;
    border-radius: var(--r-control);
  }
  .many tr {
    column-gap: 2px;
  }
  th,
  td {
    display: grid;
    min-width: 0;
    padding: 0;
  }
  thead th {
    grid-auto-flow: column;
    place-content: center;
    place-items: center;
    gap: 2px;
    font-size: var(--text-1);
  }
  tbody th {
    align-content: center;
    padding-left: 2px;
    border-radius: var(--r-paper);
    text-align: start;
  }
  .whose {
    font-size: var(--text-1);
    font-weight: 400;
  }
  .whose :global(.badge) {
    vertical-align: -0.2rem;
  }
  th b {
    font: 600 var(--text-4) / 1.1 var(--font-display);
  }
  td {
    position: relative;
  }
  .tag {
    display: flex;
    flex-wrap: wrap;
    grid-column: 1 / -1;
    gap: 2px var(--s-2);
    font-size: var(--text-1);
    font-weight: 600;
  }
  .tag span {
    padding: 1px 2px;
    border-radius: var(--r-paper);
  }
  .tag :global(svg) {
    width: 1em;
    height: 1em;
    margin-right: 0.25em;
    vertical-align: -0.15em;
  }
  .dense {
    --cell: 2rem;
  }
  .dense tr {
    row-gap: 0;
    padding-block: 2px;
  }
  .dense th b {
    font-size: var(--text-3);
  }
  .dense .folded {
    padding-block: 0;
  }
  .dense .folded button {
    min-height: 1.5rem;
  }
  .chosen,
  .clash {
    --ink: var(--on-gold);
    background: var(--chosen);
    color: var(--on-gold);
  }
  .clash {
    box-shadow: inset 0 0 0 2px var(--fault);
  }
  .chosen + .chosen,
  .chosen + .clash,
  .clash + tr {
    margin-top: 2px;
  }
  .would-be {
    outline: 2px dashed var(--chosen);
    outline-offset: -1px;
  }
  .would-be .tag {
    color: var(--lantern);
  }
  .pointed {
    outline: 2px solid var(--on-valley);
    outline-offset: -1px;
  }
  .broke {
    background: var(--fault-soft);
    box-shadow: 0 0 0 2px var(--fault);
    color: var(--fault);
  }
  .tag .broke {
    box-shadow: none;
  }
  .folded {
    display: block;
    padding: 0 3px;
  }
  .folded button {
    display: flex;
    align-items: center;
    gap: var(--s-1);
    min-height: 1.625rem;
    padding: 0 2px;
    color: var(--on-valley-2);
    font-size: var(--text-1);
  }
  .folded :global(.icon) {
    width: 1em;
    height: 1em;
  }
  @media (min-width: 62rem) {
    .rounds {
      --cell: 3.5rem;
      padding-inline: var(--s-2);
    }
    .headed {
      --gutter: 5rem;
    }
    .headed,
    .low {
      --cell: 2.75rem;
    }
    .whose,
    .tag {
      font-size: var(--text-2);
    }
    :global(.grand) th b,
    .headed th b {
      font-size: var(--text-5);
    }
  }
  @media (forced-colors: active) {
    .rounds {
      background: Canvas;
    }
    .chosen,
    .clash {
      border: 4px double;
    }
    .broke {
      outline: 3px dashed;
    }
  }
</style>
