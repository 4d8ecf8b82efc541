<script lang="ts" generics="Row extends GridRow">
  import { grouped } from '#shared/class/base/collections.ts';
  import type { RecordId } from '#shared/class/base/people.ts';
  import { plainKey } from '#shared/engine/room/names.ts';
  import type { Concept } from '#shared/learning/questions/concepts.ts';
  import { m } from '#messages';
  import Icon from '#client/ui/parts/Icon.svelte';
  import { conceptTermWords, conceptWords } from '#client/ui/words/by-id.ts';
  import { capitalised, listed } from '#client/ui/words/text.ts';
  import { hidden } from '../../base/hidden.svelte.ts';
  import { attachGridKeys } from '../../evidence/grids/grid-keys.ts';
  import type { GridRow, RowOrder } from '../../evidence/grids/row-order.ts';
  import StandingMark from '../../evidence/StandingMark.svelte';
  import { STANDING_WORDS, standingSummary } from '../../evidence/standing-words.ts';
  import type { RunningMistake } from '../../meetings/rooms/open-mistakes.ts';
  import { nameWords } from '../../people/student-names.ts';
  import { type StandingsByRecord, type StudentColumn } from './student-columns.ts';
  import { ONE_SCREEN } from '../grid-layout.svelte.ts';
  import StudentName from '../StudentName.svelte';
  import { labelInName } from '#client/ui/words/label-in-name.ts';

  type Sorting = Omit<RowOrder<Row>, 'column'> & { readonly by: string | null };

  /** A row for each student, and a column for each concept of one protocol. The `others` share one column. */
  interface Props {
    label: string;
    countLabel: string;
    rows: readonly Row[];
    cohort: readonly Row[];
    standings: StandingsByRecord;
    concepts: readonly Concept[];
    others: readonly Concept[];
    running: ReadonlyMap<RecordId, readonly RunningMistake[]> | undefined;
    columns: readonly StudentColumn<Row>[];
    sorting: Sorting;
    picked: RecordId | undefined;
    onsort: (sorting: Sorting) => void;
    onpick: (row: Row, concept?: Concept) => void;
  }
  let {
    label,
    countLabel,
    rows,
    cohort,
    standings,
    concepts,
    others,
    running,
    columns,
    sorting,
    picked,
    onsort,
    onpick,
  }: Props = $props();

  let headings = $state(0);

  const namesakes = $derived(grouped(cohort, ({ name }) => [plainKey(name ?? '')]));
  const direction = $derived(sorting.isDescending ? 'descending' : 'ascending');

  const needsAmong = ({ record }: Row, some: readonly Concept[]): readonly Concept[] =>
    some.filter((concept) => standings[record]?.[concept]?.standing === 'needs-work');

  const isUnsure = ({ record }: Row, concept: Concept): boolean =>
    standings[record]?.[concept]?.standing === 'too-little';

  function sort(by: string | null, names = sorting.names): void {
    onsort({ by, names, isDescending: by === sorting.by && names === sorting.names && !sorting.isDescending });
  }

  function keepInView(row: HTMLElement): void {
    row.scrollIntoView({ block: 'nearest' });
  }
</script>

{#snippet sorter(words: string, by: string | null, names = sorting.names)}
  {const isOn = $derived(by === sorting.by && names === sorting.names)}
  <button class={['sorter', isOn && direction]} tabindex="-1" aria-current={isOn} onclick={() => sort(by, names)}>
    {words}
  </button>
{/snippet}

{#snippet needWork(some: readonly Concept[])}
  {const count = $derived(cohort.filter((row) => needsAmong(row, some).length > 0).length)}
  <td class={{ some: count > 0 }}>{count}</td>
{/snippet}

<div
  class="scrolls card"
  style:--headings="{headings}px"
  style:--rows={rows.length >= ONE_SCREEN ? 24 : Math.max(1, rows.length)}
>
  <table role="grid" aria-label={label} {@attach attachGridKeys}>
    <thead bind:offsetHeight={headings}>
      <tr>
        <th scope="col" class="name" abbr={m.assign_person()} aria-sort={sorting.by === null ? direction : undefined}>
          {#if !hidden.outcomes}{@render sorter(m.students_by_need(), 'need')}{/if}
          {@render sorter(m.students_by_name(), null, 'name')}
          {@render sorter(m.students_by_family(), null, 'family')}
        </th>
        {#each concepts as concept (concept)}
          <th
            scope="col"
            class="concept"
            title={conceptTermWords(concept)}
            aria-sort={sorting.by === concept ? direction : undefined}
          >
            {@render sorter(conceptWords(concept), concept)}
          </th>
        {/each}
        {#if others.length > 0}<th scope="col" class="folded">{m.students_other_protocols()}</th>{/if}
        {#each columns as { id, name } (id)}
          <th scope="col" class="other" aria-sort={sorting.by === id ? direction : undefined}>
            {@render sorter(name, id)}
          </th>
        {/each}
      </tr>
      {#if concepts.length > 0}
        <tr class="totals">
          <th scope="row" class="name"><StandingMark standing="needs-work" /> {countLabel}</th>
          {#each concepts as concept (concept)}{@render needWork([concept])}{/each}
          {#if others.length > 0}{@render needWork(others)}{/if}
          {#each columns as { id, total } (id)}<td class="total">{total}</td>{/each}
        </tr>
        {#if cohort.some((row) => concepts.some((concept) => isUnsure(row, concept)))}
          <tr class="totals">
            <th scope="row" class="name">
              <StandingMark standing="too-little" /> {capitalised(STANDING_WORDS['too-little']())}
            </th>
            {#each concepts as concept (concept)}
              <td>{cohort.filter((row) => isUnsure(row, concept)).length}</td>
            {/each}
            {#if others.length + columns.length > 0}<td colspan={Math.min(1, others.length) + columns.length}></td>{/if}
          </tr>
        {/if}
      {/if}
    </thead>
    <tbody>
      {#each rows as row (row.record)}
        {const isPicked = $derived(row.record === picked)}
        <tr aria-selected={isPicked} {@attach isPicked && keepInView}>
          <th scope="row" class="name">
            <button tabindex="-1" onclick={() => onpick(row)}>
              <StudentName {row} hasNamesake={namesakes.get(plainKey(row.name ?? ''))?.length !== 1} />
            </button>
          </th>
          {#each concepts as concept (concept)}
            {const own = $derived(standings[row.record]?.[concept])}
            {const isSlipping = $derived(running?.get(row.record)?.some((one) => one.concept === concept) === true)}
            {const state = $derived(isSlipping ? m.concepts_slipping() : standingSummary(own))}
            <td>
              <button
                tabindex="-1"
                title={state}
                aria-label={m.concepts_cell({ name: nameWords(row), concept: conceptWords(concept), state })}
                onclick={() => onpick(row, concept)}
              >
                <StandingMark standing={own?.standing ?? 'not-met'} />
                {#if isSlipping}
                  <span class="slipping"><Icon name="warn" /></span>
                {/if}
              </button>
            </td>
          {/each}
          {#if others.length > 0}
            {const needs = $derived(needsAmong(row, others))}
            <td class="folded">
              {#if needs.length > 0}
                {const state = $derived(listed(needs.map(conceptWords)))}
                <button
                  tabindex="-1"
                  title={state}
                  aria-label={labelInName(
                    [needs.length],
                    m.concepts_cell({ name: nameWords(row), concept: state, state: STANDING_WORDS['needs-work']() }),
                  )}
                  onclick={() => onpick(row, needs[0])}
                >
                  <StandingMark standing="needs-work" />
                  {needs.length}
                </button>
              {/if}
            </td>
          {/if}
          {#each columns as { id, cell } (id)}{@render cell(row)}{/each}
        </tr>
      {/each}
    </tbody>
  </table>
</div>

<style>
  .scrolls {
    /* The headings take the rest of the height. */
    --row: clamp(1.15rem, (var(--height) - var(--headings) - 2px) / var(--rows), 2.25rem);
    position: relative;
    /* Keeps the focused cell clear of the headings and the names. */
    scroll-padding: 7rem 0 0 10rem;
  }
  @media (pointer: coarse) {
    .scrolls {
      --row: var(--touch);
    }
  }
  table {
    width: 100%;
    border-spacing: 0;
    font-size: min(var(--text-2), 0.68 * var(--row));
    line-height: 1.15;
  }
  thead {
    position: sticky;
    top: 0;
    z-index: 1;
    font-size: var(--text-1);
  }
  @media (max-height: 500px) {
    thead {
      position: static;
    }
  }
  tr {
    background: var(--raised);
  }
  table :global(:where(th, td)) {
    padding: 0;
    font-weight: 400;
    text-align: center;
  }
  table :global(:where(button)) {
    width: 100%;
    padding: 0 2px;
    border: 0;
    outline-offset: -3px;
    background: none;
    font: inherit;
    text-align: inherit;
    cursor: pointer;
  }
  tbody :global(:where(button)) {
    display: block;
    min-height: var(--row);
  }
  tbody :global(td) {
    --gutter: 2.5rem;
    white-space: nowrap;
  }
  tbody tr:hover {
    background: var(--paper);
  }
  tbody tr[aria-selected='true'] {
    background: var(--sunk);
  }
  thead th {
    padding-block: var(--s-2) var(--s-1);
    vertical-align: bottom;
    word-break: keep-all;
  }
  thead th:lang(zh) {
    word-break: normal;
  }
  .concept {
    width: 7.25%;
    min-width: 3.25rem;
    border-inline-start: 1px solid var(--sunk);
  }
  .concept .sorter {
    padding: 0 1px;
    letter-spacing: -0.015em;
    font-weight: 400;
  }
  thead .concept + .other {
    border-inline-start: 1px solid var(--sunk);
  }
  tr > :global(:last-child) {
    padding-inline-end: var(--s-1);
  }
  .name {
    position: sticky;
    left: 0;
    padding-inline: var(--s-2) 0;
    background: inherit;
    text-align: start;
  }
  tbody [aria-selected='true'] .name {
    box-shadow: inset 3px 0 var(--action);
    font-weight: 600;
  }
  .sorter {
    display: block;
    min-height: 1.5rem;
    font-weight: 600;
  }
  .name .sorter {
    color: var(--ink-3);
    font-weight: 400;
    white-space: nowrap;
  }
  .sorter:hover {
    text-decoration: underline;
  }
  .name .sorter[aria-current='true'] {
    color: var(--ink);
    font-weight: 600;
  }
  .ascending::after {
    content: ' ↓';
  }
  .descending::after {
    content: ' ↑';
  }
  .totals > * {
    padding-block: 1px;
    border-top: 1px solid var(--edge);
    color: var(--ink-3);
    vertical-align: middle;
    white-space: nowrap;
  }
  .totals .total {
    padding-inline: var(--s-2);
  }
  .totals .total:empty {
    padding: 0;
  }
  .totals:last-child > * {
    border-bottom: 1px solid var(--line);
  }
  .totals .name {
    color: var(--ink-2);
  }
  .totals .some {
    color: var(--away);
    font-weight: 700;
  }
  .folded {
    min-width: 2.4rem;
    border-inline-start: 1px solid var(--edge);
  }
  tbody :global(.mark) {
    padding-inline: var(--s-2);
  }
  .slipping :global(.icon) {
    width: 1.1em;
    height: 1.1em;
    color: var(--violation);
    vertical-align: middle;
  }
  @media (forced-colors: active) {
    tbody [aria-selected='true'] .name {
      text-decoration: underline;
    }
  }
</style>
