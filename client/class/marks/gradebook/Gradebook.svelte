<script lang="ts">
  import { untrack } from 'svelte';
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
  import type { DashboardProps } from '../../base/class-model.svelte.ts';
  import type { DashboardAddress } from '../../base/dashboard-address.ts';
  import { m } from '#messages';
  import Choice from '#client/ui/parts/Choice.svelte';
  import { markKindWords } from '#client/ui/words/marks.ts';
  import { fitsSearch } from '../../people/search.ts';
  import UploadDialog from '../uploads/UploadDialog.svelte';
  import OpenCell, { type CellSnapshot } from './OpenCell.svelte';
  import OpenColumn from './OpenColumn.svelte';
  import ExportDialog from '../exports/ExportDialog.svelte';
  import { watchGradebook } from '../watch-gradebook.svelte.ts';
  import MarkCell from './MarkCell.svelte';
  import MarksGrid from '../MarksGrid.svelte';
  import type { GridColumn } from '../../evidence/grids/row-order.ts';
  import { columnDetail, columnWords } from '#client/ui/words/gradebook.ts';
  import SectionFilter from '../../people/sections/SectionFilter.svelte';
  import { inSection } from '../../people/sections/sections.ts';
  import { runningColumn, withoutEarlyZeros } from '../../meetings/running-meeting.ts';
  import Fault from '#client/ui/parts/Fault.svelte';
  import TickBox from '#client/ui/parts/TickBox.svelte';

  let { model, view, address }: DashboardProps & { address: DashboardAddress } = $props();

  const uid = $props.id();

  const fetched = watchGradebook(() => ({ model, view }));

  let root = $state<HTMLElement>();
  let section = $state<string | null>(null);
  let filter = $state('');
  let showsBehind = $state(false);
  let lookedAt = $state<MarkKind | null>(null);
  let pressed = $state.raw<CellSnapshot | null>(null);
  let isExporting = $state(false);
  let isUploading = $state(false);

  const stored = $derived(fetched.answer?.gradebook ?? null);
  /** `view` is untracked, so only a new gradebook redraws the table. One is fetched whenever a step or a mark changes. */
  const book = $derived(stored && untrack(() => withoutEarlyZeros(stored, view)));
  const gradeBy = $derived(stored?.gradeBy ?? view.marking.gradeBy);
  const kind = $derived(lookedAt ?? gradeBy);
  /** The marks whose averages are shown: the one that counts, and the one being viewed if it differs. */
  const averaged = $derived([...new Set([gradeBy, kind])]);
  const running = $derived(stored?.columns[runningColumn(stored, view)]?.id);
  const opened = $derived(book?.columns.find(({ id }) => id === address.column));
  const openedId = $derived(opened?.id);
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

  /** The button that closes a column disappears, so the focus moves to the one that opened it. */
  let lastOpened: string | undefined;
  $effect(() => {
    const id = openedId;
    if (id === undefined)
      untrack(() => root)
        ?.querySelector<HTMLElement>(`[data-column="${lastOpened ?? ''}"]`)
        ?.focus();
    lastOpened = id;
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
        open: () => (address.column = column.id),
      })),
    ];
  }

  function openCell(row: GradebookRow, column: GradebookColumn): void {
    pressed = book && { book, row, column };
  }

  function showUpload(id: string): void {
    isUploading = false;
    address.column = id;
  }

  const openStudent = ({ record }: GradebookRow): void => address.showStudents({ student: record });
</script>

{#if book !== null && opened}
  {#key opened.id}<OpenColumn {model} {view} {address} {fetched} {book} column={opened} bind:section />{/key}
{:else}
  <section class="stack-2 one-column" aria-labelledby={uid} bind:this={root}>
    <div class="tools line-1-2">
      <h2 class="hidden" id={uid}>{m.term_gradebook()}</h2>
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
        {#if showsBehind || behind.length > 0}
          <TickBox label={m.book_behind({ count: behind.length })} bind:checked={showsBehind} />
        {/if}
        <Choice
          inline
          legend={m.book_show()}
          options={MARK_KINDS.map((mark) => [mark, markKindWords(mark)])}
          value={kind}
          onchange={(mark: MarkKind) => (lookedAt = mark)}
        />
        <button class="button" aria-haspopup="dialog" onclick={() => (isExporting = true)}>{m.grades_save()}</button>
      {/if}
      {#if everyone.length > 0 && model.may('marker')}
        <button class="button" aria-haspopup="dialog" onclick={() => (isUploading = true)}>
          {m.upload_marks()}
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
      {#if isExporting && stored}
        <ExportDialog
          {model}
          {view}
          book={stored}
          bind:section
          refresh={async () => (await fetched.refresh())?.gradebook ?? null}
          onclose={() => (isExporting = false)}
        />
      {/if}
    {/if}
    {#if isUploading && book !== null}
      <UploadDialog
        {model}
        {book}
        refresh={fetched.refresh}
        onsaved={showUpload}
        onclose={() => (isUploading = false)}
      />
    {/if}
    {#if pressed !== null && book !== null}
      <OpenCell {model} {view} {book} {pressed} refresh={fetched.refresh} onclose={() => (pressed = null)} />
    {/if}
  </section>
{/if}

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
