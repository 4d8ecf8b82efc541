<script lang="ts">
  import { onMount, untrack } from 'svelte';
  import {
    countedColumns,
    averageOf,
    isCounted,
    type Gradebook,
    type GradebookColumn,
  } from '#shared/class/marks/gradebook.ts';
  import { MARK_KINDS, type MarkKind } from '#shared/class/base/columns.ts';
  import { columnTitle, gradeItemTitle } from '#shared/class/marks/column-titles.ts';
  import type { DashboardView } from '#shared/wire/class-view.ts';
  import { FILE_TYPES, saveFile, datedName } from '#client/platform/browser/save-file.ts';
  import type { ClassModel } from '../../base/class-model.svelte.ts';
  import { hidden } from '../../base/hidden.svelte.ts';
  import StepsAside from '../../base/parts/StepsAside.svelte';
  import { m } from '#messages';
  import Choice from '#client/ui/parts/Choice.svelte';
  import Dialog from '#client/ui/parts/Dialog.svelte';
  import Icon from '#client/ui/parts/Icon.svelte';
  import { offeredProtocols } from '#client/protocol.ts';
  import { withIdentifier } from '#client/ui/words/identities.ts';
  import { markKindWords } from '#client/ui/words/marks.ts';
  import { refusalWords } from '#client/ui/words/refusals.ts';
  import { fetchDetailColumns } from './column-details.ts';
  import { canvasTitle, gradeFile, type GradeFileOptions, type Omission } from './grade-files.ts';
  import { columnDetail, columnWords } from '#client/ui/words/gradebook.ts';
  import SectionFilter from '../../people/sections/SectionFilter.svelte';
  import { sectionFileSuffix } from '../../people/sections/sections.ts';
  import { isMeetingRunning } from '../../meetings/running-meeting.ts';
  import RunningNotice from '../RunningNotice.svelte';
  import type { Stop } from '../whose-work/stop.ts';
  import UnclearDialog from '../whose-work/UnclearDialog.svelte';
  import Fault from '#client/ui/parts/Fault.svelte';
  import TickBox from '#client/ui/parts/TickBox.svelte';

  interface Props {
    model: ClassModel;
    view: DashboardView;
    book: Gradebook;
    /** The id of the column to start with, if it was opened from one. */
    only?: string | undefined;
    section: string | null;
    /** Fetches the gradebook again. Resolves to null if that fails. */
    refresh: () => Promise<Gradebook | null>;
    onclose: () => void;
  }
  let { model, view, book: shown, only, section = $bindable(), refresh, onclose }: Props = $props();

  const protocols = offeredProtocols();

  const FORMATS = [
    ['spreadsheet', m.book_spreadsheet],
    ['moodle', () => 'Moodle'],
    ['canvas', () => 'Canvas'],
  ] as const;
  const OMISSIONS = {
    unlisted: m.book_omit_unlisted,
    missing: m.book_omit_missing,
    shared: m.book_omit_shared,
    unsafe: m.book_omit_unsafe,
    blanked: m.book_omit_blanked,
    namesake: m.book_omit_namesake,
  } as const satisfies Record<Omission['why'], unknown>;

  let format = $state<GradeFileOptions['format']>('spreadsheet');
  /** Which mark to export. Changing it here doesn't change the mark that counts for the class, which students see. */
  let gradeBy = $state(untrack(() => shown.gradeBy));
  /** Null until the instructor has chosen. */
  let picked = $state.raw(untrack(() => (only === undefined ? null : [only])));
  let isDetailed = $state(untrack(() => only !== undefined));
  let wantsAverage = $state(false);
  let keepsBonus = $state(false);
  let hasPlainNames = $state(false);
  let hasEarlierTitle = $state(false);
  let isBusy = $state(false);
  let isSaved = $state(false);
  let hasEnded = $state(false);
  let stop = $state.raw<Stop | null>(null);
  let error = $state.raw<(() => string) | null>(null);

  onMount(() => void refresh());

  const book = $derived({ ...shown, gradeBy });
  const isSheet = $derived(format === 'spreadsheet');
  /** Moodle and Canvas add every imported column to the course's total, so the average goes instead of the marks, not beside them. */
  const isAverage = $derived(wantsAverage && !isSheet);
  const chosen = $derived.by(() => {
    if (isAverage) return [];
    const counted = countedColumns(book, book.gradeBy);
    return book.columns.filter(({ id }, i) => picked?.includes(id) ?? (isSheet || counted.includes(i)));
  });
  const ids = $derived(chosen.map(({ id }) => id));
  const single = $derived(chosen.length === 1 ? chosen[0] : undefined);
  const earlierTitle = $derived(single && earlierTitleOf(single));
  const options = $derived({
    format,
    code: view.code,
    columns: ids,
    withAverage: isAverage,
    keepsBonus,
    section,
    namesMark: !hasPlainNames,
    title: hasEarlierTitle ? earlierTitle : undefined,
  });
  const namedMark = $derived(hasPlainNames ? null : book.gradeBy);
  /** The preview needs no columns, because they don't affect which students are in the file. */
  const preview = $derived(gradeFile(book, { format, code: view.code, columns: [], section }));
  const hasBonus = $derived(
    isAverage
      ? book.rows.some((row) => (averageOf(book, row, gradeBy) ?? 0) > 100)
      : chosen.some((one) => book.rows.some(({ marks }) => (marks[book.columns.indexOf(one)]?.[gradeBy] ?? 0) > 100)),
  );
  const hasRoster = $derived(book.rows.some(({ key }) => key !== undefined));
  const canSave = $derived((chosen.length > 0 || isAverage) && preview.students > 0 && !isBusy);

  /** The name that this column had when earlier releases exported it alone, if that was different. */
  function earlierTitleOf(column: GradebookColumn): string | undefined {
    if (column.kind === 'homework') return columnDetail(column);
    return column.kind === 'meeting' && column.meeting === 1 ? `Three Armies ${view.code}` : undefined;
  }

  function fileStem(column: GradebookColumn | undefined): string {
    const what = isSheet ? 'grades' : format;
    if (column === undefined) return `three-armies-${view.code}-${isAverage ? 'average' : 'term'}-${what}`;
    if (column.kind === 'homework') return `assignment-${column.assignment}-${what}`;
    return `three-armies-${view.code}${column.id === 'meeting_1' ? '' : `-${column.id.replaceAll('_', '-')}`}-${what}`;
  }

  const fileName = (stem: string, mark: MarkKind | null): string =>
    datedName(`${stem}${sectionFileSuffix(section)}${mark === null ? '' : `-${mark}`}`, 'csv');

  /** Refreshes the gradebook after the meeting ends, because that may add its column or make the column count. */
  async function showEnded(): Promise<void> {
    isBusy = true;
    isSaved = false;
    await refresh();
    isBusy = false;
    hasEnded = true;
  }

  async function download(): Promise<void> {
    if (!canSave) return;
    isBusy = true;
    isSaved = false;
    error = null;
    stop = null;
    const column = isSheet && !isDetailed ? undefined : single;
    const asked = options;
    const mark = gradeBy;
    const name = fileName(fileStem(column), namedMark);
    const details =
      isSheet && column && column.kind !== 'upload'
        ? await fetchDetailColumns(protocols, model.request, view, column)
        : undefined;
    // A spreadsheet without details has the average too, to which every counted column contributes.
    const hasAverage = isAverage || (isSheet && details === undefined);
    const includes = (one: GradebookColumn): boolean =>
      asked.columns.includes(one.id) || (hasAverage && isCounted(one));
    const current = await refresh();
    isBusy = false;
    if (details?.ok === false) error = () => refusalWords(details);
    else if (current === null) error = m.book_export_failed;
    else if (current.columns.some((one) => one.unclear && includes(one)))
      stop = { kind: 'export', includes, resume: () => void download() };
    else {
      saveFile(name, gradeFile({ ...current, gradeBy: mark }, { ...asked, details }).text, FILE_TYPES.csv);
      isSaved = true;
    }
  }
</script>

<StepsAside when={stop !== null}>
  <Dialog title={m.grades_save()} {onclose}>
    {#if isMeetingRunning(view)}<RunningNotice {model} {view} onended={() => void showEnded()} />{/if}
    <p class="no-gap bold" role="status">{hasEnded ? m.book_ended() : ''}</p>
    <Choice
      legend={m.book_format()}
      options={FORMATS.map(([one, label]) => [one, label()])}
      value={format}
      onchange={(one: GradeFileOptions['format']) => {
        format = one;
        isSaved = false;
      }}
    />
    {#if !isSheet && !hasRoster}
      <p role="alert">{m.book_needs_roster()}</p>
    {:else if preview.students === 0 && preview.omissions.every(({ why }) => why === 'missing' || why === 'unlisted')}
      <p role="alert">{m.grades_moodle_needs()}</p>
    {:else}
      <Choice
        legend={m.book_export_mark()}
        options={MARK_KINDS.map((mark) => [mark, markKindWords(mark)])}
        value={gradeBy}
        onchange={(mark: MarkKind) => {
          gradeBy = mark;
          isSaved = false;
        }}
      />
      <SectionFilter {view} bind:section />
      {#if !isSheet}
        <Choice
          legend={m.book_export_what()}
          options={[
            [false, m.book_each_column()],
            [true, m.book_only_average(), m.book_only_average_words()],
          ]}
          value={wantsAverage}
          onchange={(on: boolean) => {
            wantsAverage = on;
            isSaved = false;
          }}
        />
      {/if}
      {#if !isAverage}
        <fieldset>
          <legend class="legend">{m.book_columns()}</legend>
          <div class="tick-columns">
            {#each book.columns as column (column.id)}
              <TickBox
                label={columnWords(column)}
                checked={ids.includes(column.id)}
                onchange={(on) => (picked = on ? [...ids, column.id] : ids.filter((id) => id !== column.id))}
              />
            {/each}
          </div>
          {#if book.columns.length > 2}
            <button class="button" onclick={() => (picked = ids.length > 0 ? [] : book.columns.map(({ id }) => id))}>
              {ids.length > 0 ? m.book_select_none() : m.book_select_all()}
            </button>
          {/if}
        </fieldset>
      {/if}
      {#if format === 'moodle' && hasBonus}
        <div>
          <TickBox label={m.book_keep_bonus()} bind:checked={keepsBonus} />
          <p class="small muted">{keepsBonus ? m.book_moodle_bonus() : m.book_moodle_capped()}</p>
        </div>
      {/if}
      {#if single && isSheet && single.kind !== 'upload'}
        <TickBox label={m.book_detailed()} bind:checked={isDetailed} />
      {/if}
      <details>
        <summary class="small">{m.book_naming()}</summary>
        {#if single && !isSheet && earlierTitle !== undefined}
          <TickBox
            class="breaks"
            label={m.book_earlier_title({ earlier: earlierTitle, title: columnTitle(view.code, single, namedMark) })}
            bind:checked={hasEarlierTitle}
          />
        {/if}
        <TickBox label={m.book_plain_names()} bind:checked={hasPlainNames} />
      </details>
      {#if !isSheet && (isAverage || chosen.length > 0) && options.title === undefined}
        {const title = $derived(
          chosen[0] ? columnTitle(view.code, chosen[0], namedMark) : gradeItemTitle(view.code, 'average', namedMark),
        )}
        <p class="small muted breaks">
          {format === 'canvas' ? m.book_canvas_names({ title: canvasTitle(title) }) : m.book_column_names({ title })}
        </p>
      {/if}
      {#each format === 'canvas' ? chosen : [] as column (column.id)}
        {const title = $derived(options.title ?? columnTitle(view.code, column, namedMark))}
        {#if canvasTitle(title) !== title}
          <p class="small breaks">{m.book_canvas_renamed({ name: columnWords(column), title: canvasTitle(title) })}</p>
        {/if}
      {/each}
      {#each Object.entries(OMISSIONS) as [why, words] (why)}
        {const names = $derived(
          preview.omissions.flatMap(({ row, why: its }) =>
            its === why ? [withIdentifier(row.name ?? m.room_nameless(), row)] : [],
          ),
        )}
        {const who = $derived(hidden.names ? m.lms_students({ count: names.length }) : names.join(m.list_comma()))}
        {#if names.length > 0}<p class="small fault-text breaks">{words({ names: who })}</p>{/if}
      {/each}
      {#if !isSheet}<p class="small">{format === 'moodle' ? m.book_moodle_blanks() : m.book_canvas_blanks()}</p>{/if}
      <Fault of={error} />
      <p class="line-2">
        <button class="button primary" aria-disabled={!canSave} onclick={() => void download()}>
          <Icon name="save" />{m.book_download()}
        </button>
        <span class="small" role="status">
          {isBusy ? m.keep_coming() : isSaved ? m.book_saved({ count: preview.students }) : ''}
        </span>
      </p>
      {#if preview.mapBy !== undefined}
        <p class="small muted">{m.grades_moodle_how({ column: preview.mapBy })}</p>
        <p class="small bold">{m.grades_moodle_mapping()}</p>
      {:else if format === 'canvas' && book.rows.every(({ canvasId }) => canvasId === undefined)}
        <p class="small muted">{m.grades_canvas_how()}</p>
      {/if}
    {/if}
  </Dialog>
</StepsAside>
{#if stop !== null}<UnclearDialog {model} {view} {stop} onclose={() => (stop = null)} />{/if}
