<script lang="ts">
  import {
    cellOf,
    isFlagged,
    columnTraits,
    type Gradebook,
    type WorkColumn,
    type GradebookRow,
  } from '#shared/class/marks/gradebook.ts';
  import { MARK_KINDS } from '#shared/class/base/columns.ts';
  import { allConcepts, type Concept } from '#shared/learning/questions/concepts.ts';
  import type { ClassModel } from '../../base/class-model.svelte.ts';
  import { m } from '#messages';
  import { conceptColumns } from '../../evidence/grids/concept-columns.ts';
  import ConceptCells from '../../evidence/grids/ConceptCells.svelte';
  import OwnResults from '../results/OwnResults.svelte';
  import { offeredProtocols } from '#client/protocol.ts';
  import { markKindWords, markingSchemeWords } from '#client/ui/words/marks.ts';
  import { countedMarksOf } from '../exports/column-details.ts';
  import { LiveQuery } from '../../base/fetched.svelte.ts';
  import MarkCell from './MarkCell.svelte';
  import MarksGrid from '../MarksGrid.svelte';
  import { columnWords } from '#client/ui/words/gradebook.ts';
  import type { Cohort, GridColumn } from '../../evidence/grids/row-order.ts';
  import ItemResults from './ItemResults.svelte';
  import { sentenceGap, sentences } from '#client/ui/words/text.ts';
  import Fault from '#client/ui/parts/Fault.svelte';

  interface Props {
    model: Pick<ClassModel, 'request' | 'teach' | 'view' | 'may'>;
    book: Gradebook;
    column: WorkColumn;
    rows: readonly GradebookRow[];
    cohort: Cohort;
    oncell: (row: GradebookRow, column: WorkColumn) => void;
    onconcept: (row: GradebookRow, concept: Concept) => void;
    onstudent: (row: GradebookRow) => void;
  }
  let { model, book, column, rows, cohort, oncell, onconcept, onstudent }: Props = $props();

  const protocols = offeredProtocols();

  /** The results by concept are refetched whenever the gradebook is, so the two stay in step. */
  const fetched = new LiveQuery(
    () => model.request('marks', { scope: columnTraits(column).scope }),
    () => book,
  );

  const standings = new LiveQuery(
    () => model.request('standings', { scope: columnTraits(column).scope }),
    () => book,
  );
  const standingsOf = ({ record }: GradebookRow) => standings.answer?.standings[record];

  const index = $derived(book.columns.indexOf(column));
  const diagnosis = (row: GradebookRow) => (fetched.answer === null ? undefined : countedMarksOf(fetched.answer, row));
  const everyone = $derived(book.rows.flatMap((row) => diagnosis(row) ?? []));
  const concepts = $derived(
    allConcepts(protocols).filter((concept) =>
      everyone.some(({ byConcept, weakest }) => concept in byConcept || weakest.includes(concept)),
    ),
  );
  const homework = $derived(column.kind === 'homework' ? column.what : undefined);

  const isMastery = $derived(everyone.some(({ mastered }) => mastered !== undefined));

  const columns = $derived([
    ...MARK_KINDS.map((kind): GridColumn => ({
      id: kind,
      name: markKindWords(kind),
      value: (row) => cellOf(book, row, index, kind).grade,
    })),
    ...conceptColumns(concepts, standingsOf),
  ]);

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

<Fault of={fetched.refusal ?? standings.refusal} />
{#if fetched.answer?.own}
  <OwnResults ticket={{ own: fetched.answer.own, fixed: true }} scope={columnTraits(column).scope} {model} />
{/if}
{#if column.kind === 'homework' && 'task' in column.what && column.what.task.kind === 'course'}
  <ItemResults {model} {book} {rows} assignment={column.assignment} items={column.what.task.items} />
{/if}
<MarksGrid
  label={m.assign_about({ what: m.grades_heading(), title: columnWords(column) })}
  {rows}
  {cohort}
  {columns}
  {onstudent}
>
  {#snippet cells(row: GradebookRow)}
    {#each MARK_KINDS as kind (kind)}
      <MarkCell
        cell={cellOf(book, row, index, kind)}
        {column}
        isFlagged={isFlagged(book, row, index)}
        onclick={() => oncell(row, column)}
      />
    {/each}
    <ConceptCells
      name={row.name ?? ''}
      standings={standingsOf(row)}
      marks={diagnosis(row)}
      {concepts}
      onpress={(concept: Concept) => onconcept(row, concept)}
    />
  {/snippet}
</MarksGrid>
{#if concepts.length > 0}<p class="readable small muted">{m.marks_cells()}</p>{/if}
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
