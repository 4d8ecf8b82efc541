<script lang="ts">
  import {
    cellOf,
    columnTraits,
    type Gradebook,
    type GradebookColumn,
    type GradebookRow,
  } from '#shared/class/marks/gradebook.ts';
  import { m } from '#messages';
  import Fault from '#client/ui/parts/Fault.svelte';
  import TickBox from '#client/ui/parts/TickBox.svelte';
  import { columnDetail, columnWords } from '#client/ui/words/gradebook.ts';
  import type { DashboardProps } from '../../base/class-model.svelte.ts';
  import type { DashboardAddress } from '../../base/dashboard-address.ts';
  import { hidden } from '../../base/hidden.svelte.ts';
  import NamesSwitch from '../../base/parts/NamesSwitch.svelte';
  import { runningColumn } from '../../meetings/running-meeting.ts';
  import { fitsSearch } from '../../people/search.ts';
  import SectionFilter from '../../people/sections/SectionFilter.svelte';
  import { inSection } from '../../people/sections/sections.ts';
  import { withNamesHidden } from '../../people/student-names.ts';
  import ExportDialog from '../exports/ExportDialog.svelte';
  import HiddenResults from '../HiddenResults.svelte';
  import MarksGrid from '../MarksGrid.svelte';
  import RunningNotice from '../RunningNotice.svelte';
  import Diagnosis from '../standings/Diagnosis.svelte';
  import UploadDialog from '../uploads/UploadDialog.svelte';
  import UploadSettings from '../uploads/UploadSettings.svelte';
  import type { watchGradebook } from '../watch-gradebook.svelte.ts';
  import ColumnStudents from './ColumnStudents.svelte';
  import { gridColumnOf } from './grid-columns.ts';
  import MarkCell from './MarkCell.svelte';
  import OpenCell, { type CellSnapshot } from '../cell/OpenCell.svelte';

  /** One column of the gradebook, shown instead of the term. Another column creates a new component. */
  interface Props extends DashboardProps {
    address: DashboardAddress;
    fetched: ReturnType<typeof watchGradebook>;
    /** The fetched gradebook, as it is displayed. */
    book: Gradebook;
    column: GradebookColumn;
    section: string | null;
  }
  let { model, view, address, fetched, book, column, section = $bindable() }: Props = $props();

  const uid = $props.id();

  let filter = $state('');
  let pressed = $state.raw<CellSnapshot | null>(null);
  let isExporting = $state(false);
  let isUploading = $state(false);
  let isEditingUpload = $state(false);

  const stored = $derived(fetched.answer?.gradebook ?? book);
  const upload = $derived(column.kind === 'upload' ? column : undefined);
  const shown = $derived({ ...book, rows: withNamesHidden(book.rows) });
  const students = $derived(inSection(shown.rows, section));
  const cohort = $derived({
    label: section ?? view.you?.sections?.join(m.list_comma()) ?? m.section_whole(),
    rows: students.filter(({ dropped }) => !dropped),
  });
  const rows = $derived(students.filter((row) => filter === '' || fitsSearch(row, filter)));

  function openCell(row: GradebookRow): void {
    pressed = { book: shown, row, column };
  }

  async function setCounted(on: boolean): Promise<void> {
    await model.teach({ type: 'count-column', column: column.id, on });
    await fetched.refresh();
  }

  function showUpload(id: string): void {
    isUploading = false;
    address.column = id;
  }

  function closeSettings(): void {
    isEditingUpload = false;
    void fetched.refresh();
  }

  const openStudent = ({ record }: GradebookRow): void => address.showStudents({ student: record });
</script>

<section class="stack-2 one-column" aria-labelledby={uid}>
  <div class="tools line-1-2">
    <button class="button" onclick={() => (address.column = null)}>{m.book_back()}</button>
    <h2 class="heading-4 no-outline breaks" id={uid} tabindex="-1" {@attach (heading: HTMLElement) => heading.focus()}>
      {columnWords(column)}
    </h2>
    <span class="muted breaks">{columnDetail(column)}</span>
    {#if book.rows.length > 0}
      <input
        class="select"
        type="search"
        dir="auto"
        aria-label={m.book_find()}
        placeholder={m.book_find()}
        bind:value={filter}
      />
      <SectionFilter {view} bind:section />
      {#if model.may('co-instructor')}
        <TickBox label={m.book_counts()} checked={column.leftOut !== true} onchange={(on) => void setCounted(on)} />
      {/if}
      <button class="button" aria-haspopup="dialog" onclick={() => (isExporting = true)}>{m.grades_save()}</button>
      {#if upload && model.may('marker')}
        <button class="button" aria-haspopup="dialog" onclick={() => (isUploading = true)}>{m.upload_again()}</button>
      {/if}
    {/if}
    {#if hidden.names}<NamesSwitch />{/if}
    {#if upload && model.may('co-instructor')}
      <button class="button" aria-haspopup="dialog" onclick={() => (isEditingUpload = true)}>
        {m.upload_settings()}
      </button>
    {/if}
  </div>
  <Fault of={fetched.refusal} />
  {#if book.rows.length === 0}
    <p class="quiet">{m.grades_nobody()}</p>
  {:else if hidden.outcomes}
    <div class="card pad-4"><HiddenResults /></div>
  {:else}
    <p class="small no-gap" role="status">
      {filter === '' && section === null ? '' : m.book_found({ count: rows.length })}
    </p>
    {#if column.id === stored.columns[runningColumn(stored, view)]?.id}<RunningNotice {model} {view} />{/if}
    {#if column.kind === 'upload'}
      {const markOf = $derived((row: GradebookRow) => cellOf(book, row, book.columns.indexOf(column), book.gradeBy))}
      {const columns = $derived([{ ...gridColumnOf(book, column, book.gradeBy), name: m.upload_mark() }])}
      <MarksGrid label={column.title} {rows} {cohort} {columns} onstudent={openStudent}>
        {#snippet cells(row: GradebookRow)}
          <MarkCell cell={markOf(row)} {column} onclick={() => openCell(row)} />
        {/snippet}
      </MarksGrid>
      {#if model.may('marker')}<p class="readable small muted">{m.upload_help()}</p>{/if}
    {:else}
      <ColumnStudents {model} {view} book={shown} {column} {rows} cohort={students} oncell={openCell} />
      <Diagnosis {model} {view} scope={columnTraits(column).scope} />
    {/if}
  {/if}
  {#if isExporting}
    <ExportDialog
      {model}
      {view}
      book={stored}
      bind:section
      only={column.id}
      refresh={async () => (await fetched.refresh())?.gradebook ?? null}
      onclose={() => (isExporting = false)}
    />
  {/if}
  {#if isUploading}
    <UploadDialog
      {model}
      {book}
      into={upload?.id}
      refresh={fetched.refresh}
      onsaved={showUpload}
      onclose={() => (isUploading = false)}
    />
  {/if}
  {#if isEditingUpload && upload}
    <UploadSettings {model} {book} refresh={fetched.refresh} column={upload} onclose={closeSettings} />
  {/if}
  {#if pressed !== null}
    <OpenCell {model} {view} book={shown} {pressed} refresh={fetched.refresh} onclose={() => (pressed = null)} />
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
  input[type='search'] {
    width: 10rem;
  }
  input::placeholder {
    color: var(--ink-3);
    font-weight: 400;
  }
</style>
