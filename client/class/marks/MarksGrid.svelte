<script lang="ts" generics="Row extends GridRow">
  import type { Snippet } from 'svelte';
  import { grouped } from '#shared/class/base/collections.ts';
  import { plainKey } from '#shared/engine/room/names.ts';
  import { recall, remember } from '../../platform/browser/storage.ts';
  import GridHeadings from './GridHeadings.svelte';
  import {
    sortGridRows,
    type Cohort,
    type GridColumn,
    type GridRow,
    type RowOrder,
  } from '../evidence/grids/row-order.ts';
  import { attachGridKeys } from '../evidence/grids/grid-keys.ts';
  import { noteTop, ONE_SCREEN, PAGE_ROWS, pagedRows } from './grid-layout.svelte.ts';
  import PageChoice from './PageChoice.svelte';
  import StudentName from './StudentName.svelte';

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

  let chosenOrder = $state.raw<RowOrder<Row>>({
    column: undefined,
    names: recall('name-order') === 'family' ? 'family' : 'name',
    isDescending: false,
  });
  /** Looks up the sort column by id, because the column objects are replaced whenever a mark changes. */
  const order = $derived({ ...chosenOrder, column: columns.find(({ id }) => id === chosenOrder.column?.id) });

  let chosenPage = $state(0);
  const page = $derived(chosenPage * PAGE_ROWS < rows.length ? chosenPage : 0);
  const rowsOf = pagedRows();
  const shown = $derived(rowsOf(sortGridRows(rows, order), page));
  const namesakes = $derived(grouped(rows, ({ name }) => [plainKey(name ?? '')]));

  /** The height of the headings, in pixels. The rows share the rest of the screen. */
  let headings = $state(0);
  let isScrolled = $state(false);

  /** A term that is much wider than a laptop opens on its latest weeks, while the names and averages stay in view. */
  function scrollToLatest(box: HTMLElement): void {
    const isMuchWider = box.scrollWidth > 1.25 * box.clientWidth;
    if (isMuchWider && matchMedia('(min-width: 62rem)').matches) box.scrollLeft = box.scrollWidth;
  }

  function sort(next: RowOrder<Row>): void {
    chosenOrder = next;
    chosenPage = 0;
    remember('name-order', next.names);
  }
</script>

<PageChoice count={rows.length} {page} onchange={(i: number) => (chosenPage = i)} />
<div
  class={['scrolls card', { isScrolled, isLarge: rows.length > ONE_SCREEN }]}
  onscroll={({ currentTarget }) => (isScrolled = currentTarget.scrollLeft > 0)}
  style:--rows={Math.max(1, rows.length)}
  style:--columns={columns.length}
  style:--headings="{headings}px"
  {@attach noteTop}
  {@attach scrollToLatest}
>
  <table role="grid" aria-label={label} {@attach attachGridKeys}>
    <thead bind:offsetHeight={headings}>
      <GridHeadings {columns} {cohort} {order} onsort={sort} />
    </thead>
    <tbody>
      {#each shown as row (row.record)}
        <tr>
          <th scope="row">
            <button tabindex="-1" onclick={() => onstudent(row)}>
              <StudentName {row} hasNamesake={namesakes.get(plainKey(row.name ?? ''))?.length !== 1} />
              {#if row.section !== undefined}<bdi class="small quiet" translate="no">{row.section}</bdi>{/if}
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
    --room: max(100dvh - var(--top, 0px) - var(--s-3), 70dvh);
    --least-row: 1.0625rem;
    --row: clamp(var(--least-row), (var(--room) - var(--headings) - 2px) / var(--rows), 2.25rem);
    --names: 12.5rem;
    --column: 9rem;
    --pinned-width: var(--names);
    --gutter: 3.25rem;
    position: relative;
    max-height: var(--room);
    /* Keeps the focused cell clear of the headings and the names. */
    scroll-padding: var(--headings) 0 0 var(--pinned-width);
  }
  .isLarge {
    --least-row: 1.625rem;
  }
  table {
    width: 100%;
    min-width: calc(var(--names) + var(--columns) * var(--column));
    border-spacing: 0;
    font-size: clamp(var(--text-1), 0.75 * var(--row), var(--text-2));
    line-height: 1.15;
    table-layout: fixed;
  }
  /* Chinese text usually has a taller line, for which the rows have no room. */
  table :global(*) {
    line-height: inherit;
  }
  thead {
    position: sticky;
    top: 0;
    z-index: 2;
  }
  table :global(tr) {
    background: var(--raised);
  }
  tbody tr:hover,
  tbody tr:focus-within {
    background: var(--sunk);
  }
  table :global(th) {
    font-weight: 400;
    text-align: start;
  }
  table :global(th:first-child) {
    position: sticky;
    left: 0;
    z-index: 1;
    width: var(--names);
    background: inherit;
  }
  tbody :global(:where(th, td)) {
    padding: 0;
    box-shadow: inset 0 -1px var(--paper);
  }
  tbody :global(:where(button, td > div)) {
    display: flex;
    align-items: center;
    width: 100%;
    min-height: var(--row);
    padding: 0 var(--s-3);
    border: 0;
    outline-offset: -3px;
    background: none;
    font: inherit;
    text-align: start;
  }
  tbody :global(button) {
    cursor: pointer;
  }
  tbody :global(button:hover) {
    text-decoration: underline;
  }
  tbody th button {
    flex-wrap: wrap;
    align-content: center;
    align-items: baseline;
    justify-content: space-between;
    gap: 0 var(--s-2);
    overflow-wrap: anywhere;
  }
  @media (min-width: 62rem) {
    .scrolls {
      --pinned-width: calc(var(--names) + var(--column));
    }
    table :global(tr > :nth-child(2)) {
      position: sticky;
      left: var(--names);
      z-index: 1;
      border-right: 1px solid var(--edge);
      background: inherit;
    }
    /* The shadow says that earlier columns lie underneath. */
    .isScrolled :global(tr > :nth-child(2)::after) {
      content: '';
      position: absolute;
      inset: 0 auto 0 100%;
      width: var(--s-2);
      background: linear-gradient(to right, var(--shade), transparent);
    }
  }
  @media (pointer: coarse), (max-width: 36rem) {
    .scrolls {
      --row: var(--touch);
      --room: calc(100dvh - 2rem);
    }
  }
  @media (max-width: 36rem) {
    .scrolls {
      --names: 7rem;
      --column: 7.25rem;
      --gutter: 3.1rem;
      scroll-snap-type: x proximity;
    }
    thead :global(th) {
      scroll-snap-align: start;
    }
    tbody :global(:where(button, td > div)) {
      --gutter: 2.25rem;
      padding: 2px var(--s-2);
    }
  }
  @media (max-height: 500px) {
    thead {
      position: static;
    }
  }
</style>
