<script lang="ts">
  import { untrack, type Snippet } from 'svelte';
  import {
    averageOf,
    homeworkStatusOf,
    isFallingBehind,
    missedColumns,
    type GradebookRow,
  } from '#shared/class/marks/gradebook.ts';
  import { allConcepts } from '#shared/learning/questions/concepts.ts';
  import { m } from '#messages';
  import { formatCode } from '#client/platform/net/credentials.ts';
  import { offeredProtocols } from '#client/protocol.ts';
  import Fault from '#client/ui/parts/Fault.svelte';
  import type { DashboardProps } from '#client/class/base/class-model.svelte.ts';
  import type { DashboardAddress } from '#client/class/base/dashboard-address.ts';
  import { hidden } from '#client/class/base/hidden.svelte.ts';
  import { isUnstarted } from '#client/class/meetings/meeting-list.ts';
  import { isMeetingRunning, withoutEarlyZeros } from '#client/class/meetings/running-meeting.ts';
  import { sittingsSoFar } from '#client/class/meetings/term.ts';
  import LinkOffer from '#client/class/people/records/LinkOffer.svelte';
  import { watchRecords } from '#client/class/people/records.svelte.ts';
  import { fitsSearch } from '#client/class/people/search.ts';
  import SectionFilter from '#client/class/people/sections/SectionFilter.svelte';
  import { inSection } from '#client/class/people/sections/sections.ts';
  import { withNamesHidden } from '#client/class/people/student-names.ts';
  import { attendanceIn } from '#client/class/marks/attendance.ts';
  import { watchStandings } from '#client/class/marks/standings/standings.svelte.ts';
  import { watchGradebook } from '#client/class/marks/watch-gradebook.svelte.ts';
  import { homeworkDraft, conceptDraft, studentDraft, plainDraft } from './mail-drafts.ts';
  import Addresses from './Addresses.svelte';
  import type { StudentColumn } from '#client/class/marks/students/student-columns.ts';
  import { currentHomework, RECORD_FILTERS, weeklyFilters } from './student-filters.ts';
  import StudentFacts from './StudentFacts.svelte';
  import StudentMarks from './StudentMarks.svelte';
  import StudentRecord from './StudentRecord.svelte';
  import StudentsView from '#client/class/marks/students/StudentsView.svelte';

  /** Where every student stands now, with their attendance, this week's homework and their average. */
  interface Props extends DashboardProps {
    address: DashboardAddress;
    tools: Snippet<[isEmpty: boolean]>;
    /** The button that fills an empty class. */
    firstStep: Snippet;
  }
  let { model, view, address, tools, firstStep }: Props = $props();

  /** With more meetings than this, attendance is a fraction instead of a dot for each. */
  const MAX_DOTS = 4;
  const STATUS_WORDS = {
    done: m.students_done,
    begun: () => (isOpen ? m.book_begun() : m.students_unfinished()),
    'not-begun': () => (isOpen ? m.book_not_begun() : m.book_missing()),
    excused: m.book_excused,
  };

  const protocols = offeredProtocols();
  const gradebook = watchGradebook(() => ({ model, view }));
  const fetched = watchStandings(() => ({ model, view }));
  /** Only the panel's last part needs these, so they don't hold up the table. */
  const records = untrack(() => watchRecords(model, () => gradebook.answer !== null && fetched.answer !== null));

  let section = $state(untrack(() => address.section));
  let search = $state('');
  let hasDeleted = $state(false);

  const stored = $derived(gradebook.answer?.gradebook ?? null);
  /** `view` is untracked, so only a new gradebook redraws the table. One is fetched whenever a step or a mark changes. */
  const book = $derived(stored && untrack(() => withoutEarlyZeros(stored, view)));
  const arrivals = $derived(isUnstarted(view) ? 0 : view.students.length + 1);
  const attendance = $derived.by(() => {
    void arrivals;
    return book && untrack(() => attendanceIn(view, book));
  });
  const attendanceOf = (row: GradebookRow) => attendance?.(row) ?? [];
  const meetings = $derived(book && untrack(meetingsOver));
  const standings = $derived(fetched.answer?.standings ?? {});
  const everyone = $derived(withNamesHidden(book?.rows ?? []));
  const cohort = $derived(inSection(everyone, section));

  const filters = $derived(
    [
      ...(book && meetings && !hidden.outcomes
        ? weeklyFilters({ protocols, book, standings, attendanceOf, meetings }, address.filter)
        : []),
      ...RECORD_FILTERS,
    ]
      .map((one) => ({ ...one, rows: cohort.filter(one.passes) }))
      .filter(({ id, rows }) => rows.length > 0 || id === address.filter),
  );
  const filter = $derived(filters.find(({ id }) => id === address.filter));
  const rows = $derived((filter?.rows ?? cohort).filter((row) => search === '' || fitsSearch(row, search)));
  /** A merge moves the student to another row. */
  const picked = $derived(
    everyone.find((row) => [row, ...row.merged].some(({ record }) => record === address.student)),
  );
  const isGone = $derived(book !== null && address.student !== null && picked === undefined);

  const homework = $derived(
    book?.columns.find(({ kind, id }) => kind === 'homework' && id === address.filter) ??
      (book && currentHomework(book)[0]),
  );
  const isOpen = $derived(homework?.kind === 'homework' && homework.open === true);
  const statusOf = (row: GradebookRow) =>
    book && homework ? homeworkStatusOf(book, row, book.columns.indexOf(homework)) : null;
  const chosenConcepts = $derived(allConcepts(protocols).filter((concept) => concept === address.filter));
  const draft = $derived.by(() => {
    if (homework?.kind === 'homework' && homework.id === filter?.id) return homeworkDraft(view, homework);
    const [concept] = chosenConcepts;
    return concept === undefined ? plainDraft(view) : conceptDraft(view, concept);
  });
  const average = (row: GradebookRow): number | null => book && averageOf(book, row, book.gradeBy);
  const missedBy = (row: GradebookRow) => (book === null || row.dropped ? [] : missedColumns(book, row));
  const isBehind = (row: GradebookRow): boolean => book !== null && !row.dropped && isFallingBehind(book, row);
  /** One missed piece of work is common, and so no cause for concern. */
  const lagOf = (row: GradebookRow): number => Math.max(0, missedBy(row).length - 1) + Number(isBehind(row));
  const cameTo = (row: GradebookRow): { count: number; all: number } => ({
    count: attendanceOf(row).filter(({ came }) => came).length,
    all: attendanceOf(row).length,
  });

  const columns = $derived.by((): readonly StudentColumn<GradebookRow>[] => {
    const shown: StudentColumn<GradebookRow>[] = [];
    if (everyone.some((row) => cameTo(row).all > 0))
      shown.push({ id: 'came', name: m.students_came_heading(), value: (row) => cameTo(row).count, cell: cameCell });
    if (homework?.kind === 'homework') {
      const value = (row: GradebookRow) =>
        ['not-begun', 'begun', 'done', 'excused'].indexOf(statusOf(row) ?? 'excused');
      shown.push({ id: 'homework', name: m.term_homework({ number: homework.assignment }), value, cell: homeworkCell });
    }
    if (everyone.some((row) => average(row) !== null))
      shown.push({ id: 'average', name: m.term_average(), value: average, cell: averageCell });
    return shown;
  });

  function meetingsOver(): readonly number[] {
    const held = sittingsSoFar(view).filter((one) => one.held);
    const over = held.slice(0, isMeetingRunning(view) ? -1 : undefined).map(({ meeting }) => meeting);
    return [...new Set(over)].sort((a, b) => a - b);
  }

  function remarkOn(row: GradebookRow): string {
    const status = statusOf(row);
    const title = homework?.kind === 'homework' && m.term_homework({ number: homework.assignment });
    return [
      cameTo(row).all > 0 && m.students_came(cameTo(row)),
      title && status && m.assign_about({ what: title, title: STATUS_WORDS[status]() }),
      average(row) !== null && `${m.term_average()} ${average(row)}`,
    ]
      .filter(Boolean)
      .join(' · ');
  }

  function choose(id: string | null): void {
    search = '';
    address.showStudents({ filter: id });
  }

  function pick(student: string | null): void {
    hasDeleted = false;
    address.showStudents({ filter: address.filter, student });
  }
</script>

{#snippet cameCell(row: GradebookRow)}
  {const { count, all } = $derived(cameTo(row))}
  <td class={['status', { wanting: count < all }]}>
    <span aria-hidden="true">
      {#if all > MAX_DOTS}
        {count}/{all}
      {:else}
        {#each attendanceOf(row) as { meeting, came } (meeting)}<i class={{ came }}></i>{/each}
      {/if}
    </span>
    <span class="hidden">{m.students_came({ count, all })}</span>
  </td>
{/snippet}

{#snippet homeworkCell(row: GradebookRow)}
  {const status = $derived(statusOf(row))}
  <td class={['status', { wanting: status === 'begun' || status === 'not-begun' }]}>
    {status && STATUS_WORDS[status]()}
  </td>
{/snippet}

{#snippet averageCell(row: GradebookRow)}
  <td class={['bold', { wanting: lagOf(row) > 0 }]}>{average(row) ?? '–'}</td>
{/snippet}

{#snippet choice(id: string | null, label: string)}
  <button class="chip filter" aria-pressed={id === (filter?.id ?? null)} onclick={() => choose(id)}>
    {label}
  </button>
{/snippet}

<div class="stack-2 one-column">
  <div class="tools line-1-2">
    {#if everyone.length > 0}
      <input
        class="select"
        type="search"
        dir="auto"
        aria-label={m.students_search()}
        placeholder={m.book_find()}
        bind:value={search}
      />
      <SectionFilter {view} bind:section />
      <div class="filters line-1" role="group" aria-label={m.students_show()}>
        {@render choice(null, m.students_show_all({ count: cohort.length }))}
        {#each filters as { id, label, rows: { length } } (id)}{@render choice(id, label(length))}{/each}
      </div>
    {/if}
    <div class="end line-2">{@render tools(everyone.length === 0)}</div>
  </div>
  <Fault of={gradebook.refusal ?? fetched.refusal} />
  <p class="no-gap bold" role="status">{isGone ? (hasDeleted ? m.student_delete_done() : m.student_gone()) : ''}</p>
  {#if book === null || fetched.answer === null}
    {#if (gradebook.refusal ?? fetched.refusal) === null}<p class="quiet" role="status">{m.keep_coming()}</p>{/if}
  {:else if everyone.length === 0}
    <div class="empty card pad-4-5 stack-3">
      <h3 class="heading-5">{m.students_empty_heading()}</h3>
      <p>
        {view.joining === 'nobody' || view.joining === 'roster'
          ? m.students_empty_closed()
          : m.students_empty_words({ code: formatCode(view.code) })}
      </p>
      <p>{@render firstStep()}</p>
    </div>
  {:else}
    {const shown = $derived({ ...book, rows: everyone })}
    {#if filter !== undefined && filter.id !== 'review' && rows.length > 0 && !hidden.names}
      {#key rows.map(({ record }) => record).join()}
        <div class="tools"><Addresses {rows} {draft} /></div>
      {/key}
    {:else if book.columns.length === 0 && !isMeetingRunning(view)}
      <p class="muted">
        {m.students_no_work()}
        <button class="bare-button text-button bold" onclick={() => address.showStep()}>{m.students_teach()}</button>
      </p>
    {/if}
    <StudentsView
      {model}
      {view}
      label={m.dashboard_tab_students()}
      {rows}
      {cohort}
      {standings}
      concepts={chosenConcepts}
      {columns}
      {lagOf}
      {remarkOn}
      picked={picked ?? null}
      staysOpen={!isGone}
      onpick={pick}
    >
      {#snippet above(row: GradebookRow)}
        <StudentFacts
          book={shown}
          {row}
          meetings={attendanceOf(row)}
          draft={
            hidden.outcomes
              ? plainDraft(view)
              : studentDraft(view, protocols, standings[row.record] ?? {}, missedBy(row))
          }
        />
        <LinkOffer {model} {view} record={row.record} isNeeded={row.needsLink === true} />
      {/snippet}
      {#snippet below(row: GradebookRow)}
        {const record = $derived(address.student ?? row.record)}
        {#key record}
          {#if !hidden.outcomes}<StudentMarks {model} {view} book={shown} {row} refresh={gradebook.refresh} />{/if}
          {#if !hidden.names}
            <StudentRecord
              {model}
              {records}
              {record}
              isReview={row.asksDeletion === true}
              ondeleted={() => (hasDeleted = true)}
            />
          {/if}
        {/key}
      {/snippet}
    </StudentsView>
  {/if}
</div>

<style>
  @media (pointer: fine) {
    .tools {
      --touch: 2.25rem;
    }
  }
  input::placeholder {
    color: var(--ink-3);
  }
  input {
    flex: 0 1 10rem;
    min-width: 0;
    font-weight: 400;
  }
  .end {
    margin-inline-start: auto;
  }
  .end :global(.square) {
    border-color: transparent;
    background: none;
  }
  .filter {
    min-height: max(2rem, var(--touch) - 0.25rem);
    border: 1px solid transparent;
    cursor: pointer;
  }
  .filter[aria-pressed='true'] {
    border-color: var(--action);
    background: var(--raised);
    box-shadow: inset 0 0 0 1px var(--action);
  }
  @media (max-width: 36rem) {
    input {
      flex: 1 1 6rem;
    }
    .filters {
      flex-basis: 100%;
      order: 1;
    }
    .filter {
      white-space: normal;
    }
  }
  .empty {
    width: min(100%, 36rem);
    margin: var(--s-5) auto;
  }
  td {
    padding-inline: var(--s-1);
  }
  .status {
    color: var(--ink-3);
    font-size: min(1em, var(--text-1));
  }
  td.wanting {
    color: var(--away);
    font-weight: 700;
  }
  i {
    display: inline-block;
    width: 0.55rem;
    height: 0.55rem;
    margin-inline: 1px;
    border: 1.5px solid var(--away);
    border-radius: var(--r-round);
  }
  i.came {
    border-color: var(--promise);
    background: var(--promise);
  }
  @media (forced-colors: active) {
    i.came {
      border-width: 0.3rem;
    }
  }
</style>
