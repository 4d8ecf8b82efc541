<script lang="ts">
  import { MARK_KINDS, type MarkKind } from '#shared/class/base/columns.ts';
  import {
    cellOf,
    homeworkStatusOf,
    isFlagged,
    columnTraits,
    type Gradebook,
    type WorkColumn,
    type GradebookRow,
  } from '#shared/class/marks/gradebook.ts';
  import { columnSpread } from '#shared/class/marks/spread.ts';
  import { m } from '#messages';
  import Fault from '#client/ui/parts/Fault.svelte';
  import { cellWords, columnWords } from '#client/ui/words/gradebook.ts';
  import { markKindWords, markingSchemeWords } from '#client/ui/words/marks.ts';
  import { sentenceGap, sentences } from '#client/ui/words/text.ts';
  import type { DashboardProps } from '../../base/class-model.svelte.ts';
  import { LiveQuery } from '../../base/fetched.svelte.ts';
  import OwnResults from '../results/OwnResults.svelte';
  import StudentsView from '../students/StudentsView.svelte';
  import ItemResults from '../cell/ItemResults.svelte';
  import MarkCell from './MarkCell.svelte';

  /** The table of students for one meeting or homework: its two marks, and where each student stood at the end of its week. */
  interface Props extends DashboardProps {
    book: Gradebook;
    column: WorkColumn;
    rows: readonly GradebookRow[];
    cohort: readonly GradebookRow[];
    oncell: (row: GradebookRow) => void;
  }
  let { model, view, book, column, rows, cohort, oncell }: Props = $props();

  const { scope } = $derived(columnTraits(column));
  /** Both are refetched whenever the gradebook is, so they stay in step with it. */
  const fetched = new LiveQuery(
    () => model.request('marks', { scope }),
    () => book,
  );
  const standings = new LiveQuery(
    () => model.request('standings', { scope }),
    () => book,
  );
  let picked = $state<string | null>(null);

  const index = $derived(book.columns.indexOf(column));
  const everyone = $derived(Object.values(fetched.answer?.marks ?? {}));
  const homework = $derived(column.kind === 'homework' ? column.what : undefined);
  const isMastery = $derived(everyone.some(({ mastered }) => mastered !== undefined));
  const columns = $derived(
    MARK_KINDS.map((kind) => ({
      id: kind,
      name: markKindWords(kind),
      value: (row: GradebookRow) => cellOf(book, row, index, kind).grade,
      total: meanWords(kind),
      cell: kind === 'understanding' ? understanding : participation,
    })),
  );

  function meanWords(kind: MarkKind): string {
    const { count, mean } = columnSpread(book, index, kind, cohort);
    return mean === null ? '' : m.spread_mean({ count, mean });
  }

  const markWords = (row: GradebookRow, kind: MarkKind): string =>
    m.assign_about({ what: markKindWords(kind), title: cellWords(cellOf(book, row, index, kind), column) });

  function understandingRule(): string {
    if (isMastery) return m.assign_rule_mastery();
    const some = everyone.find(({ graded }) => graded !== undefined);
    if (some) return sentences([homework === undefined ? m.book_ticket_rule() : '', markingSchemeWords(some)]);
    if (homework === undefined) return m.marks_understanding_rule();
    if ('lesson' in homework) return sentences([m.marks_understanding_rule(), m.marks_first_attempt()]);
    if (homework.task.kind === 'course') return m.assign_rule_course();
    if (homework.task.kind === 'puzzles') return m.assign_rule_puzzles();
    return sentences([m.marks_understanding_rule(), m.assign_rule_questions()]);
  }
</script>

{#snippet mark(row: GradebookRow, kind: MarkKind)}
  <MarkCell
    cell={cellOf(book, row, index, kind)}
    {column}
    progress={column.kind === 'homework' ? homeworkStatusOf(book, row, index) : null}
    isFlagged={isFlagged(book, row, index)}
    onclick={() => oncell(row)}
  />
{/snippet}
{#snippet understanding(row: GradebookRow)}{@render mark(row, 'understanding')}{/snippet}
{#snippet participation(row: GradebookRow)}{@render mark(row, 'participation')}{/snippet}

<Fault of={fetched.refusal ?? standings.refusal} />
{#if fetched.answer?.own}
  <OwnResults ticket={{ own: fetched.answer.own, fixed: true }} {scope} {model} />
{/if}
{#if column.kind === 'homework' && 'task' in column.what && column.what.task.kind === 'course'}
  <ItemResults {model} {book} {rows} assignment={column.assignment} items={column.what.task.items} />
{/if}
<StudentsView
  {model}
  {view}
  label={m.assign_about({ what: m.grades_heading(), title: columnWords(column) })}
  countLabel={m.students_needed_work({ week: standings.answer?.week ?? 0 })}
  {rows}
  {cohort}
  standings={standings.answer?.standings ?? {}}
  {scope}
  {columns}
  remarkOn={(row: GradebookRow) => MARK_KINDS.map((kind) => markWords(row, kind)).join(' · ')}
  picked={cohort.find(({ record }) => record === picked) ?? null}
  onpick={(record: string | null) => (picked = record)}
>
  {#snippet above(row: GradebookRow)}
    <p>
      <button class="bare-button text-button" aria-haspopup="dialog" onclick={() => oncell(row)}>
        {MARK_KINDS.map((kind) => markWords(row, kind)).join(' · ')}
      </button>
    </p>
  {/snippet}
</StudentsView>
<p class="readable small muted">
  {#if fetched.answer?.legacy === true && columnTraits(column).part !== 'continued'}
    {m.marks_legacy()}
  {:else if everyone.length > 0}
    <b>{m.marks_understanding_label()}</b>{sentenceGap()}{understandingRule()}{sentenceGap()}<b>
      {m.marks_participation_label()}
    </b>{sentenceGap()}{homework === undefined
      ? m.marks_participation_rule()
      : isMastery
        ? m.marks_participation_mastery()
        : m.marks_participation_homework()}
  {/if}
</p>
