<script lang="ts" generics="Row extends GridRow">
  import type { Snippet } from 'svelte';
  import { grouped } from '#shared/class/base/collections.ts';
  import { identifiersOf } from '#shared/class/people/roster/roster.ts';
  import { plainKey } from '#shared/engine/room/names.ts';
  import { recall, remember } from '../../platform/browser/storage.ts';
  import { m } from '#messages';
  import Choice from '../../ui/parts/Choice.svelte';
  import PersonName from '../../game/room/PersonName.svelte';
  import GridHeadings from '../evidence/grids/GridHeadings.svelte';
  import {
    sortGridRows,
    type Cohort,
    type GridColumn,
    type GridRow,
    type RowOrder,
  } from '../evidence/grids/row-order.ts';
  import { attachGridKeys } from '../evidence/grids/grid-keys.ts';

  /** A table with a row for each student. Names and headings stay in view while it scrolls. Its buttons need a `tabindex` of -1. */
  interface Props {
    label: string;
    rows: readonly Row[];
    cohort: Cohort<Row>;
    columns: readonly GridColumn<Row>[];
    cells: Snippet<[Row]>;
    onstudent: (row: Row) => void;
  }
  let { label, rows, cohort, columns, cells, onstudent }: Props = $props();

  /** Rows per page. With 400 students and 30 columns at once, filtering or opening a dialog takes seconds on a slow machine. */
  const PAGE = 100;

  let chosenOrder = $state.raw<RowOrder<Row>>({
    column: undefined,
    names: recall('name-order') === 'family' ? 'family' : 'name',
    isDescending: false,
  });
  /** Looks up the sort column by id, because the column objects are replaced whenever a mark changes. */
  const order = $derived({ ...chosenOrder, column: columns.find(({ id }) => id === chosenOrder.column?.id) });

  let chosenPage = $state(0);
  const starts = $derived(rows.flatMap((_, i) => (i % PAGE === 0 ? [i] : [])));
  const start = $derived(starts[chosenPage] ?? 0);
  const shown = $derived(sortGridRows(rows, order).slice(start, start + PAGE));

  /** The rows of a class up to this size shrink to fit the screen. */
  const ONE_SCREEN = 36;
  const namesakes = $derived(grouped(rows, ({ name }) => [plainKey(name ?? '')]));

  function sort(next: RowOrder<Row>): void {
    chosenOrder = next;
    chosenPage = 0;
    remember('name-order', next.names);
  }
</script>

{#if starts.length > 1}
  <Choice
    inline
    legend={m.book_rows()}
    options={starts.map((first, page) => [page, `${first + 1}–${Math.min(first + PAGE, rows.length)}`])}
    value={starts.indexOf(start)}
    onchange={(page: number) => (chosenPage = page)}
  />
{/if}
<div class="scrolls" style:--rows={rows.length > ONE_SCREEN ? 25 : Math.max(1, rows.length)}>
  <table role="grid" aria-label={label} {@attach attachGridKeys}>
    <thead>
      <GridHeadings {columns} {cohort} {order} onsort={sort} />
    </thead>
    <tbody>
      {#each shown as row (row.record)}
        <tr>
          <th scope="row">
            <button tabindex="-1" onclick={() => onstudent(row)}>
              <PersonName name={row.name} />
              {#if row.unlisted !== undefined}
                <span class="small fault-text">{row.dropped ? m.book_dropped() : m.dashboard_unlisted()}</span>
              {:else if namesakes.get(plainKey(row.name ?? ''))?.length !== 1}
                <span class="small quiet">
                  {identifiersOf({ id: null, email: null, username: null, ...row })[0] ?? ''}
                </span>
              {/if}
              {#if row.section !== undefined}<bdi class="section small quiet" translate="no">{row.section}</bdi>{/if}
            </button>
          </th>
          {@render cells(row)}
        </tr>
      {/each}
    </tbody>
  </table>
</div>

<style>
  .scrolls {
    /* The page's header, the tools, the headings and the means take the rest of the height. */
    --row: clamp(1.125rem, (100vh - 13.75rem) / var(--rows), 2rem);
    position: relative;
    justify-self: start;
    max-width: 100%;
    max-height: calc(100vh - 2rem);
    /* Keeps the focused cell clear of the headings and the names. */
    scroll-padding: 6rem 0 0 min(17rem, 38vw);
    border: 1px solid var(--edge);
    border-radius: var(--r-control);
    background: var(--raised);
  }
  @media (pointer: coarse), (max-width: 36rem) {
    .scrolls {
      --row: calc(var(--touch) + 2px);
    }
  }
  table {
    padding: 0 var(--s-2) var(--s-1) 0;
    border-spacing: 0;
    font-size: min(var(--text-2), 0.75 * var(--row));
    line-height: 1.15;
    text-align: start;
  }
  thead {
    position: sticky;
    top: 0;
    z-index: 1;
  }
  @media (max-height: 500px) {
    thead {
      position: static;
    }
  }
  tbody :global(:where(th, td)) {
    padding: 1px 2px;
  }
  table :global(th) {
    font-weight: 400;
    text-align: start;
  }
  table :global(td) {
    white-space: nowrap;
  }
  table :global(:where(button)) {
    display: block;
    width: 100%;
    min-height: calc(var(--row) - 2px);
    padding: 0 var(--s-2);
    border: 0;
    border-radius: 4px;
    outline-offset: -3px;
    background: none;
    font: inherit;
    text-align: start;
    cursor: pointer;
  }
  table :global(button:hover) {
    text-decoration: underline;
  }
  /* Every cell has its number in the same place, and any words after it. */
  table :global(.figure) {
    display: inline-block;
    min-width: 1.9em;
  }
  table :global(.low) {
    border-radius: 4px;
    background: var(--away-soft);
    box-shadow: inset 3px 0 var(--away);
    color: var(--away);
    font-weight: 700;
  }
  table :global(.remark) {
    font-size: min(1em, var(--text-1));
  }
  tbody tr {
    background: var(--raised);
  }
  tbody tr:hover,
  tbody tr:focus-within {
    background: var(--sunk);
  }
  tbody th {
    position: sticky;
    left: 0;
    background: inherit;
  }
  tbody th button {
    display: flex;
    flex-wrap: wrap;
    align-content: center;
    align-items: baseline;
    gap: 0 var(--s-2);
    width: max-content;
    min-width: 100%;
    max-width: min(17rem, 38vw);
    overflow-wrap: anywhere;
  }
  @media not all and (max-width: 36rem) {
    .section {
      margin-inline-start: auto;
    }
  }
</style>
