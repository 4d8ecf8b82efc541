<script lang="ts" generics="Row extends GridRow">
  import type { Snippet } from 'svelte';
  import { MediaQuery } from 'svelte/reactivity';
  import type { Scope } from '#shared/class/base/activities.ts';
  import type { RecordId } from '#shared/class/base/people.ts';
  import type { Concept } from '#shared/learning/questions/concepts.ts';
  import { m } from '#messages';
  import { recall, remember } from '#client/platform/browser/storage.ts';
  import Choice from '#client/ui/parts/Choice.svelte';
  import Dialog from '#client/ui/parts/Dialog.svelte';
  import Icon from '#client/ui/parts/Icon.svelte';
  import type { DashboardProps } from '../../base/class-model.svelte.ts';
  import { classProtocols } from '../../base/class-protocols.ts';
  import { hidden } from '../../base/hidden.svelte.ts';
  import { sortGridRows, type GridRow, type RowOrder } from '../../evidence/grids/row-order.ts';
  import type { RunningMistake } from '../../meetings/rooms/open-mistakes.ts';
  import { nameWords } from '../../people/student-names.ts';
  import { noteTop, PAGE_ROWS, pagedRows } from '../grid-layout.svelte.ts';
  import PageChoice from '../PageChoice.svelte';
  import {
    conceptColumn,
    conceptsMet,
    needColumn,
    type StandingsByRecord,
    type StudentColumn,
  } from './student-columns.ts';
  import StudentConcepts from './StudentConcepts.svelte';
  import StudentList from './StudentList.svelte';
  import StudentTable from './StudentTable.svelte';

  /** The one table of students, with a panel for the student who is picked. A phone gets a list, and the panel as a sheet. */
  interface Props extends DashboardProps {
    label: string;
    /** The heading of the row that counts who needs work. */
    countLabel?: string;
    rows: readonly Row[];
    /** The students whom the headings count. A search or a filter doesn't change them. */
    cohort: readonly Row[];
    standings: StandingsByRecord;
    /** The week that `standings` are of. Without it, they are as of now. */
    scope?: Scope | undefined;
    /** The concepts to show first, even if nobody has met them yet. */
    concepts?: readonly Concept[];
    /** The mistakes in games that are still on, and so don't count yet. */
    running?: ReadonlyMap<RecordId, readonly RunningMistake[]>;
    columns?: readonly StudentColumn<Row>[];
    /** How far a student is behind in their marks, from 0. */
    lagOf?: (row: Row) => number;
    /** A phone's line about the `columns`. */
    remarkOn?: (row: Row) => string;
    /** Null leaves the panel closed, unless it `staysOpen` on a laptop, where it then has the first student. */
    picked: Row | null;
    staysOpen?: boolean;
    onpick: (record: RecordId | null) => void;
    /** The parts of the panel above and below the student's concepts. */
    above?: Snippet<[Row]>;
    below?: Snippet<[Row]>;
  }
  let {
    model,
    view,
    label,
    countLabel = m.students_need_work(),
    rows,
    cohort,
    standings: given,
    scope,
    concepts = [],
    running,
    columns = [],
    lagOf = () => 0,
    remarkOn = () => '',
    picked,
    staysOpen = false,
    onpick,
    above,
    below,
  }: Props = $props();

  const protocols = classProtocols();
  const uid = $props.id();
  const phone = new MediaQuery('max-width: 36rem');
  const laptop = new MediaQuery('min-width: 62rem');

  /** `by` is a column's id, a concept, `need`, or null for the names. */
  let sorting = $state.raw<Omit<RowOrder<Row>, 'column'> & { readonly by: string | null }>({
    by: 'need',
    names: recall('name-order') === 'family' ? 'family' : 'name',
    isDescending: false,
  });
  let chosenProtocol = $state<string | null>(null);
  let chosenPage = $state<number | null>(null);
  let pressed = $state.raw<{ readonly record: RecordId; readonly concept: Concept } | null>(null);

  const standings = $derived(hidden.outcomes ? {} : given);
  const groups = $derived(conceptsMet(protocols, standings, hidden.outcomes ? [] : concepts));
  const group = $derived(
    groups.find(({ protocol }) => protocol.outline.id === chosenProtocol) ??
      groups.find((one) => one.concepts.some((concept) => concepts.includes(concept))) ??
      groups.toSorted((a, b) => b.tried - a.tried)[0],
  );
  const shown = $derived(group?.concepts ?? []);
  const shownColumns = $derived(hidden.outcomes ? [] : columns);
  const by = $derived(hidden.outcomes ? null : sorting.by);
  const sorted = $derived.by(() => {
    const column =
      by === null
        ? undefined
        : by === 'need'
          ? needColumn(standings, shown, lagOf)
          : (columns.find(({ id }) => id === by) ?? conceptColumn<Row>(by, standings));
    return sortGridRows(rows, { ...sorting, column });
  });
  const student = $derived(picked ?? (staysOpen && laptop.current ? sorted[0] : undefined));
  const page = $derived.by(() => {
    const wanted = chosenPage ?? Math.floor(sorted.findIndex(({ record }) => record === picked?.record) / PAGE_ROWS);
    return wanted > 0 && wanted * PAGE_ROWS < sorted.length ? wanted : 0;
  });
  const rowsOf = pagedRows();
  const onPage = $derived(rowsOf(sorted, page));

  function sort(next: typeof sorting): void {
    sorting = next;
    chosenPage = 0;
    remember('name-order', next.names);
  }

  /** Using the first student's panel picks them, or a change in the order would replace it with another's. */
  function keepStudent(): void {
    if (picked === null && student !== undefined) onpick(student.record);
  }

  function pick({ record }: Row, concept?: Concept): void {
    pressed = concept === undefined ? null : { record, concept };
    onpick(record);
  }
</script>

{#snippet panel(one: Row)}
  {@render above?.(one)}
  {#if !hidden.outcomes}
    {#key one.record}
      <StudentConcepts
        {model}
        {view}
        student={one}
        standings={standings[one.record] ?? {}}
        {scope}
        first={shown}
        running={running?.get(one.record) ?? []}
        pressed={pressed?.record === one.record ? pressed.concept : undefined}
      />
    {/key}
  {/if}
  {@render below?.(one)}
{/snippet}

<div class={['students', { beside: student && laptop.current }]} {@attach noteTop}>
  <div class="rows stack-2 one-column">
    {#if groups.length > 1 || rows.length > PAGE_ROWS}
      <div class="choices spread wrap-2">
        {#if groups.length > 1}
          <Choice
            inline
            legend={m.students_protocol()}
            options={groups.map(({ protocol }) => [protocol.outline.id, protocol.cast.title()])}
            value={group?.protocol.outline.id}
            onchange={(id: string | undefined) => (chosenProtocol = id ?? null)}
          />
        {/if}
        <PageChoice count={rows.length} {page} onchange={(i: number) => (chosenPage = i)} />
      </div>
    {/if}
    {#if rows.length === 0}
      <p class="card pad-4 muted">{m.students_none()}</p>
    {:else if phone.current}
      <StudentList {label} rows={onPage} {standings} {running} {remarkOn} onpick={pick} />
    {:else}
      <StudentTable
        {label}
        {countLabel}
        rows={onPage}
        {cohort}
        {standings}
        concepts={shown}
        others={groups.flatMap((one) => (one === group ? [] : one.concepts))}
        {running}
        columns={shownColumns}
        sorting={{ ...sorting, by }}
        picked={student?.record}
        onsort={sort}
        onpick={pick}
      />
    {/if}
  </div>
  {#if student && laptop.current}
    <!-- svelte-ignore a11y_click_events_have_key_events, a11y_no_noninteractive_element_interactions (its controls take the keys) -->
    <aside class="card pad-4 stack-3 one-column" aria-labelledby={uid} onclickcapture={keepStudent}>
      <header class="row-2">
        <h2 class="heading-5 breaks" id={uid}><bdi>{nameWords(student)}</bdi></h2>
        {#if !staysOpen}
          <button class="button plain square" aria-label={m.dialog_close()} onclick={() => onpick(null)}>
            <Icon name="close" />
          </button>
        {/if}
      </header>
      {@render panel(student)}
    </aside>
  {:else if student}
    <Dialog title={nameWords(student)} onclose={() => onpick(null)} low>{@render panel(student)}</Dialog>
  {/if}
</div>

<style>
  .students {
    --height: max(26rem, 100vh - var(--top, 7rem) - var(--foot, 0px) - var(--s-3));
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    align-items: start;
    gap: var(--s-3);
  }
  .beside {
    grid-template-columns: minmax(0, 1fr) clamp(20rem, 100vw - 59.5rem, 30rem);
  }
  @media not all and (max-width: 36rem) {
    .rows {
      display: flex;
      flex-direction: column;
      max-height: var(--height);
    }
  }
  aside {
    position: relative;
    align-content: start;
    max-height: var(--height);
    overflow-y: auto;
  }
  aside :global(summary .heading-4) {
    font-size: var(--text-3);
  }
  header {
    justify-content: space-between;
  }
</style>
