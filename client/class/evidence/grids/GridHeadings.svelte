<script lang="ts" generics="Row">
  import { m } from '#messages';
  import type { Cohort, GridColumn, RowOrder } from './row-order.ts';

  /** The headings of a grid of marks, and its means. Each heading sorts the rows, and a second press reverses them. */
  interface Props {
    columns: readonly GridColumn<Row>[];
    cohort: Cohort<Row>;
    order: RowOrder<Row>;
    onsort: (order: RowOrder<Row>) => void;
  }
  let { columns, cohort, order, onsort }: Props = $props();

  const direction = $derived(order.isDescending ? 'descending' : 'ascending');

  /** A meeting's day goes below its topic. */
  const linesOf = (detail: string): readonly string[] => detail.split(/ · (?!.* · )/);

  function meanWords({ value, summary }: GridColumn<Row>): string {
    if (summary) return summary(cohort.rows);
    const values = cohort.rows.flatMap((row) => value(row) ?? []);
    return values.length === 0 ? '' : String(Math.round(values.reduce((sum, one) => sum + one) / values.length));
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
          <button class="opener" tabindex="-1" title={detail} data-column={id} onclick={open}>
            <u class="one-line" data-cuts><bdi>{name}</bdi></u>
            {#each linesOf(detail) as line, i (i)}<span class="one-line" data-cuts>{line}</span>{/each}
            <i>{status}</i>
          </button>
        {/if}
        {@render sorter(name, column)}
      </div>
    </th>
  {/each}
</tr>
<tr class="means">
  <th scope="row"><bdi>{cohort.label}</bdi></th>
  {#each columns as column (column.id)}<td>{meanWords(column)}</td>{/each}
</tr>

<style>
  th,
  td {
    padding: var(--s-1) 2px var(--s-1) calc(var(--s-2) + 2px);
    background: var(--raised);
    vertical-align: top;
  }
  th {
    color: var(--ink-2);
    font-size: var(--text-1);
  }
  th:first-child {
    position: sticky;
    left: 0;
    z-index: 1;
  }
  tr.means > :is(th, td) {
    border-block: 1px solid var(--edge);
    border-bottom-color: var(--line);
    color: var(--ink);
    font-size: 1em;
    font-weight: 700;
  }
  div {
    display: flex;
    align-items: start;
    justify-content: space-between;
    min-width: 4.5rem;
  }
  .names {
    justify-content: start;
    gap: 0 var(--s-3);
    white-space: nowrap;
  }
  @media (max-width: 36rem) {
    .names {
      flex-direction: column;
    }
  }
  th .sorter {
    display: flex;
    align-items: start;
    justify-content: center;
    gap: var(--s-1);
    width: auto;
    min-width: max(1.5rem, var(--row));
    min-height: max(1.5rem, var(--row));
    padding: 0;
  }
  th .sorter:only-child {
    width: min-content;
    word-break: keep-all;
  }
  u,
  th .sorter:only-child {
    color: var(--ink);
    font-weight: 700;
  }
  svg {
    flex: none;
    width: 0.5rem;
    height: 1.15em;
    fill: currentColor;
    opacity: 0.4;
  }
  [aria-current='true'] svg {
    opacity: 1;
  }
  .ascending .down,
  .descending .up {
    display: none;
  }
  th .opener {
    display: grid;
    flex: none;
    align-content: start;
    width: max-content;
    min-height: max(1.5rem, var(--row));
    padding: 0;
    white-space: nowrap;
  }
  u,
  span {
    max-width: 9rem;
  }
  i {
    color: var(--away);
    font-weight: 700;
  }
</style>
