<script lang="ts">
  import { tick, untrack, type Snippet } from 'svelte';
  import {
    averageOf,
    cellOf,
    isFlagged,
    isFallingBehind,
    columnTraits,
    type Gradebook,
    type GradebookColumn,
    type GradebookRow,
  } from '#shared/class/marks/gradebook.ts';
  import { MARK_KINDS, type MarkKind } from '#shared/class/base/columns.ts';
  import type { Concept } from '#shared/learning/questions/concepts.ts';
  import type { ClassModel, DashboardProps } from '../../base/class-model.svelte.ts';
  import { m } from '#messages';
  import Choice from '#client/ui/parts/Choice.svelte';
  import { markKindWords } from '#client/ui/words/marks.ts';
  import { fitsSearch } from '../../people/search.ts';
  import UploadDialog from '../uploads/UploadDialog.svelte';
  import UploadSettings from '../uploads/UploadSettings.svelte';
  import Diagnosis from '../standings/Diagnosis.svelte';
  import CellDialog from './CellDialog.svelte';
  import StudentWork from '../standings/StudentWork.svelte';
  import ConceptGrid from './ConceptGrid.svelte';
  import ExportDialog from '../exports/ExportDialog.svelte';
  import { watchGradebook } from '../watch-gradebook.svelte.ts';
  import MarkCell from './MarkCell.svelte';
  import MarksGrid from '../MarksGrid.svelte';
  import type { GridColumn } from '../../evidence/grids/row-order.ts';
  import { columnDetail, columnWords } from '#client/ui/words/gradebook.ts';
  import SectionFilter from '../../people/sections/SectionFilter.svelte';
  import { inSection } from '../../people/sections/sections.ts';
  import { runningColumn, withoutEarlyZeros } from '../../meetings/running-meeting.ts';
  import RunningNotice from '../RunningNotice.svelte';
  import StudentMarks from './StudentMarks.svelte';
  import Fault from '#client/ui/parts/Fault.svelte';
  import TickBox from '#client/ui/parts/TickBox.svelte';

  interface Props extends DashboardProps {
    /** The id of the column that is shown instead of the term. */
    openedId?: string | null;
    /** A student's dialog, which covers more subjects than their marks. */
    studentDialog: Snippet<[record: string, marks: Snippet, onclose: () => void]>;
  }
  let { model, view, openedId = $bindable(null), studentDialog }: Props = $props();

  const uid = $props.id();

  const fetched = watchGradebook(() => ({ model, view }));

  let root = $state<HTMLElement>();
  let section = $state<string | null>(null);
  let filter = $state('');
  let showsBehind = $state(false);
  let lookedAt = $state<MarkKind | null>(null);
  /** A snapshot of the open cell. Its dialog may hold typed text, so it stays open even if the row or column is deleted. */
  let cell = $state.raw<{ book: Gradebook; row: GradebookRow; column: GradebookColumn } | null>(null);
  let work = $state.raw<{ student: GradebookRow; concept: Concept } | null>(null);
  let student = $state<string | null>(null);
  let isExporting = $state(false);
  let isUploading = $state(false);
  let isEditingUpload = $state(false);

  const stored = $derived(fetched.answer?.gradebook ?? null);
  /** `view` is untracked, so only a new gradebook redraws the table. One is fetched whenever a step or a mark changes. */
  const book = $derived(stored && untrack(() => withoutEarlyZeros(stored, view)));
  const gradeBy = $derived(stored?.gradeBy ?? view.marking.gradeBy);
  const kind = $derived(lookedAt ?? gradeBy);
  /** The marks whose averages are shown: the one that counts, and the one being viewed if it differs. */
  const averaged = $derived([...new Set([gradeBy, kind])]);
  const running = $derived(stored?.columns[runningColumn(stored, view)]?.id);
  const opened = $derived(book?.columns.find(({ id }) => id === openedId));
  const upload = $derived(opened?.kind === 'upload' ? opened : undefined);
  const diagnosed = $derived(opened ?? book?.columns.findLast(({ kind }) => kind === 'meeting'));
  const everyone = $derived(book?.rows ?? []);
  const hasMarks = $derived(everyone.length > 0 && book?.columns.length !== 0);
  const cohort = $derived.by(() => {
    const sections = section ?? view.you?.sections?.join(m.list_comma());
    return {
      label: sections ? m.book_mean_of({ sections }) : m.book_mean(),
      rows: inSection(everyone, section).filter(({ dropped }) => !dropped),
    };
  });
  const behind = $derived(cohort.rows.filter((row) => book !== null && isFallingBehind(book, row)));
  const rows = $derived(
    (showsBehind ? behind : inSection(everyone, section)).filter((row) => filter === '' || fitsSearch(row, filter)),
  );

  /** The open cell as it is now. A merge moves it to another row. */
  const current = $derived.by(() => {
    const isIt = ({ record }: { record: string }): boolean => record === cell?.row.record;
    const row = book?.rows.find((one) => isIt(one) || one.merged.some(isIt));
    const column = book?.columns.find(({ id }) => id === cell?.column.id);
    return book && row && column ? { book, row, column } : null;
  });

  /** The button that opens or closes a column disappears, so the focus moves to its counterpart. */
  let lastOpened: string | undefined;
  $effect(() => {
    const id = opened?.id;
    if (id === lastOpened) return;
    root?.querySelector<HTMLElement>(id === undefined ? `[data-column="${lastOpened ?? ''}"]` : 'h2')?.focus();
    lastOpened = id;
    isEditingUpload = false;
  });

  function termColumns(shown: Gradebook): readonly GridColumn[] {
    return [
      ...averaged.map((mark): GridColumn => ({
        id: mark,
        name: mark === gradeBy ? m.term_average() : markKindWords(mark),
        value: (row) => averageOf(shown, row, mark),
      })),
      ...shown.columns.map((column, i): GridColumn => ({
        id: column.id,
        name: columnWords(column),
        detail: columnDetail(column),
        status: columnTraits(column).isLeftOut
          ? m.book_left_out()
          : column.id === running
            ? m.book_still_running()
            : '',
        value: (row) => cellOf(shown, row, i, kind).grade,
        open: () => (openedId = column.id),
      })),
    ];
  }

  function openCell(row: GradebookRow, column: GradebookColumn): void {
    cell = book && { book, row, column };
  }

  async function teach(command: Parameters<ClassModel['teach']>[0]): Promise<void> {
    await model.teach(command);
    await fetched.refresh();
  }

  function showUpload(id: string): void {
    isUploading = false;
    openedId = id;
  }

  function closeSettings(): void {
    isEditingUpload = false;
    void fetched.refresh();
  }

  const openStudent = ({ record }: GradebookRow): string => (student = record);

  async function closeStudent(): Promise<void> {
    student = null;
    await fetched.refresh();
    await tick();
    // The row may have been merged or deleted.
    if (document.activeElement === document.body) root?.querySelector<HTMLElement>('[tabindex="0"]')?.focus();
  }
</script>

<section class="stack-2 one-column" aria-labelledby={uid} bind:this={root}>
  <div class="tools line-1-2">
    {#if opened}<button class="button" onclick={() => (openedId = null)}>{m.book_back()}</button>{/if}
    <h2 class={['heading-4 no-outline breaks', { hidden: !opened }]} id={uid} tabindex="-1">
      {opened ? columnWords(opened) : m.term_gradebook()}
    </h2>
    {#if opened}<span class="muted breaks">{columnDetail(opened)}</span>{/if}
    {#if book !== null && hasMarks}
      <input
        class="select"
        type="search"
        dir="auto"
        aria-label={m.book_find()}
        placeholder={m.book_find()}
        bind:value={filter}
      />
      <SectionFilter {view} bind:section />
      {#if showsBehind || (behind.length > 0 && !opened)}
        <TickBox label={m.book_behind({ count: behind.length })} bind:checked={showsBehind} />
      {/if}
      {#if !opened}
        <Choice
          inline
          legend={m.book_show()}
          options={MARK_KINDS.map((mark) => [mark, markKindWords(mark)])}
          value={kind}
          onchange={(mark: MarkKind) => (lookedAt = mark)}
        />
      {:else if model.may('co-instructor')}
        {const { id, leftOut } = $derived(opened)}
        <TickBox
          label={m.book_counts()}
          checked={leftOut !== true}
          onchange={(on) => void teach({ type: 'count-column', column: id, on })}
        />
      {/if}
      <button class="button" aria-haspopup="dialog" onclick={() => (isExporting = true)}>{m.grades_save()}</button>
    {/if}
    {#if everyone.length > 0 && (!opened || upload) && model.may('marker')}
      <button class="button" aria-haspopup="dialog" onclick={() => (isUploading = true)}>
        {upload ? m.upload_again() : m.upload_marks()}
      </button>
    {/if}
    {#if upload && model.may('co-instructor')}
      <button class="button" aria-haspopup="dialog" onclick={() => (isEditingUpload = true)}>
        {m.upload_settings()}
      </button>
    {/if}
  </div>
  <Fault of={fetched.refusal} />
  {#if book === null}
    {#if fetched.refusal === null}<p class="quiet" role="status">{m.keep_coming()}</p>{/if}
  {:else if !hasMarks}
    <p class="quiet">{everyone.length === 0 ? m.grades_nobody() : m.term_gradebook_empty()}</p>
  {:else}
    {const shown = $derived(book)}
    <p class="small no-gap" role="status">
      {showsBehind
        ? m.book_behind_words()
        : filter === '' && section === null
          ? ''
          : m.book_found({ count: rows.length })}
    </p>
    {#if opened && opened.id === running}<RunningNotice {model} {view} />{/if}
    {#if opened?.kind === 'upload'}
      {const column = $derived(opened)}
      {const markOf = $derived((row: GradebookRow) => cellOf(shown, row, shown.columns.indexOf(column), gradeBy))}
      {const columns = $derived([
        { id: column.id, name: m.upload_mark(), value: (row: GradebookRow) => markOf(row).grade },
      ])}
      <MarksGrid label={column.title} {rows} {cohort} {columns} onstudent={openStudent}>
        {#snippet cells(row: GradebookRow)}
          <MarkCell cell={markOf(row)} {column} onclick={() => openCell(row, column)} />
        {/snippet}
      </MarksGrid>
      {#if model.may('marker')}<p class="readable small muted">{m.upload_help()}</p>{/if}
    {:else if opened}
      {#key opened.id}
        <ConceptGrid
          {model}
          book={shown}
          column={opened}
          {rows}
          {cohort}
          oncell={openCell}
          onconcept={(row: GradebookRow, concept: Concept) => (work = { student: row, concept })}
          onstudent={openStudent}
        />
      {/key}
      {#if work !== null}
        <StudentWork {model} {view} {...work} scope={columnTraits(opened).scope} onclose={() => (work = null)} />
      {/if}
    {:else}
      {#if kind === 'understanding' && shown.columns.every((column) => columnTraits(column).isUngraded)}
        <p class="small muted">{m.book_ungraded_why()}</p>
      {/if}
      <MarksGrid label={m.term_gradebook_table()} {rows} {cohort} columns={termColumns(shown)} onstudent={openStudent}>
        {#snippet cells(row: GradebookRow)}
          {#each averaged as mark (mark)}
            {const average = $derived(averageOf(shown, row, mark))}
            <td class={['average', { low: (average ?? 100) < 50 }]}><b class="figure">{average ?? '–'}</b></td>
          {/each}
          {#each shown.columns as column, i (column.id)}
            <MarkCell
              cell={cellOf(shown, row, i, kind)}
              {column}
              isFlagged={isFlagged(book, row, i)}
              onclick={() => openCell(row, column)}
            />
          {/each}
        {/snippet}
      </MarksGrid>
    {/if}
    {#if diagnosed && diagnosed.kind !== 'upload'}
      {#key diagnosed.id}<Diagnosis {model} {view} scope={columnTraits(diagnosed).scope} />{/key}
    {/if}
    {#if isExporting && stored}
      <ExportDialog
        {model}
        {view}
        book={stored}
        bind:section
        only={opened?.id}
        refresh={async () => (await fetched.refresh())?.gradebook ?? null}
        onclose={() => (isExporting = false)}
      />
    {/if}
  {/if}
  {#if isUploading && book !== null}
    <UploadDialog
      {model}
      {book}
      into={upload?.id}
      refresh={fetched.refresh}
      onsaved={showUpload}
      onclose={() => (isUploading = false)}
    />
  {/if}
  {#if isEditingUpload && upload && book}
    <UploadSettings {model} {book} refresh={fetched.refresh} column={upload} onclose={closeSettings} />
  {/if}
  {#if cell !== null}
    <CellDialog
      {model}
      {view}
      {...current ?? cell}
      isGone={current === null}
      refresh={fetched.refresh}
      onclose={() => (cell = null)}
    />
  {/if}
  {#if student !== null}
    {const record = $derived(student)}
    {#snippet marks()}<StudentMarks {model} {view} {record} gradebook={fetched} />{/snippet}
    {@render studentDialog(record, marks, () => void closeStudent())}
  {/if}
</section>

<style>
  @media (pointer: fine) {
    .tools {
      --touch: 2.25rem;
    }
    /* The tools must fit one line, or a class of usual size no longer fits the screen. */
    .tools > .button {
      padding-inline: var(--s-2);
      font-size: var(--text-1);
    }
  }
  td.average {
    padding-inline: calc(var(--s-2) + 2px) var(--s-3);
  }
  input[type='search'] {
    width: 10rem;
  }
  input::placeholder {
    color: var(--ink-3);
    font-weight: 400;
  }
</style>
