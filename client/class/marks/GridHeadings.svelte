<script lang="ts" generics="Row">
  import { spreadOf, type Spread } from '#shared/class/marks/spread.ts';
  import { m } from '#messages';
  import type { Cohort, GridColumn, RowOrder } from '../evidence/grids/row-order.ts';
  import SpreadChart from './SpreadChart.svelte';

  /** The headings of a grid of marks, with each column's spread. Each heading sorts the rows, and a second press reverses them. */
  interface Props {
    columns: readonly GridColumn<Row>[];
    cohort: Cohort<Row>;
    order: RowOrder<Row>;
    onsort: (order: RowOrder<Row>) => void;
  }
  let { columns, cohort, order, onsort }: Props = $props();

  const direction = $derived(order.isDescending ? 'descending' : 'ascending');

  function spreadIn({ spread, value }: GridColumn<Row>): Spread {
    return spread?.(cohort.rows) ?? spreadOf(cohort.rows.flatMap((row) => value(row) ?? []));
  }
</script>

{#snippet sorter(label: string, column: GridColumn<Row> | undefined, names = order.names)}
  {const isOn = $derived(column?.id === order.column?.id && names === order.names)}
  <button
    class={['sorter', isOn && direction]}
    tabindex="-1"
    title={column && m.book_sort_by({ column: label })}
    aria-label={column?.open && m.book_sort()}
    aria-current={isOn}
    onclick={() => onsort({ column, names, isDescending: isOn && !order.isDescending })}
  >
    {column?.open ? '' : label}<svg viewBox="0 0 8 12" aria-hidden="true">
      <path class="up" d="M0 5l4 -5l4 5z" />
      <path class="down" d="M0 7l4 5l4 -5z" />
    </svg>
  </button>
{/snippet}

<tr>
  <th scope="col" abbr={m.assign_person()} aria-sort={order.column === undefined ? direction : undefined}>
    <div class="names">
      {@render sorter(m.assign_person(), undefined, 'name')}
      {@render sorter(m.book_family_name(), undefined, 'family')}
    </div>
  </th>
  {#each columns as column (column.id)}
    {const { id, name, detail = '', status = '', open } = $derived(column)}
    <th scope="col" abbr={name} aria-sort={order.column?.id === id ? direction : undefined}>
      <div>
        {#if open}
          <button class="opener one-line" tabindex="-1" title={name} data-column={id} data-cuts onclick={open}>
            <bdi>{name}</bdi>
          </button>
        {/if}
        {@render sorter(name, column)}
      </div>
      <p class="one-line" title={detail} data-cuts>
        {#if status !== ''}<b>{status}</b>{/if}
        <bdi>{detail}</bdi>
      </p>
    </th>
  {/each}
</tr>
<tr class="spreads">
  <th scope="row"><bdi>{cohort.label}</bdi></th>
  {#each columns as column (column.id)}
    <td>
      <SpreadChart spread={spreadIn(column)} isMeeting={column.isMeeting} />
    </td>
  {/each}
</tr>

<style>
  th,
  td {
    padding: var(--s-1) var(--s-3) 0;
    color: var(--ink-2);
    font-size: var(--text-1);
    vertical-align: top;
  }
  .spreads > * {
    padding-block: 3px var(--s-1);
    border-bottom: 1px solid var(--line);
    color: var(--ink);
  }
  .spreads > :last-child :global(.counted) {
    margin-inline-end: 0;
  }
  .spreads > th {
    color: var(--ink-2);
    overflow-wrap: anywhere;
    vertical-align: bottom;
  }
  div {
    display: flex;
    margin-inline-end: calc(-1 * var(--s-2));
    align-items: center;
  }
  .names {
    flex-wrap: wrap;
    gap: 0 var(--s-2);
  }
  th button {
    min-height: var(--heading, 1.5rem);
    padding: 0;
    border: 0;
    outline-offset: -2px;
    background: none;
    text-align: start;
    cursor: pointer;
  }
  .sorter {
    display: flex;
    align-items: center;
    gap: var(--s-1);
    min-width: 1.5rem;
  }
  .opener + .sorter {
    flex: none;
    justify-content: center;
  }
  .opener,
  .sorter:only-child,
  .names > :first-child {
    color: var(--ink);
    font: 600 var(--text-2) / 1.2 var(--font-display);
  }
  .opener {
    text-decoration: underline var(--line) 1px;
    text-underline-offset: 3px;
  }
  svg {
    flex: none;
    width: 0.5rem;
    height: 0.75rem;
    fill: currentColor;
    opacity: 0.4;
  }
  [aria-current='true'] svg,
  .sorter:hover svg {
    opacity: 1;
  }
  .ascending .down,
  .descending .up {
    display: none;
  }
  p {
    padding-block: 1px;
  }
  b {
    color: var(--away);
  }
  @media (pointer: coarse) {
    th {
      --heading: 2rem;
    }
  }
  @media (max-width: 36rem) {
    th,
    td {
      padding-inline: var(--s-2) var(--s-1);
    }
  }
</style>
