<script lang="ts">
  import {
    cellOf,
    columnTraits,
    type Gradebook,
    type GradebookColumn,
    type GradebookRow,
  } from '#shared/class/marks/gradebook.ts';
  import { MARK_KINDS } from '#shared/class/base/columns.ts';
  import type { StudentMarksView } from '#shared/wire/marks-view.ts';
  import { m } from '#messages';
  import { cellWordsInFull } from '#client/ui/words/gradebook.ts';
  import { markKindWords } from '#client/ui/words/marks.ts';
  import { sumsOfCell } from '../cell-sums.ts';
  import { cellLines } from '../sum-words.ts';

  /** A student's marks in one column, each with its sum. The one that counts towards the average comes first. */
  interface Props {
    book: Gradebook;
    row: GradebookRow;
    column: GradebookColumn;
    /** Null until it has been fetched, and for uploaded marks. */
    work: StudentMarksView | null;
  }
  let { book, row, column, work }: Props = $props();

  const { hasOneMark, part } = $derived(columnTraits(column));
  const kinds = $derived([book.gradeBy, ...MARK_KINDS.filter((kind) => !hasOneMark && kind !== book.gradeBy)]);
  /** An earlier release's single grade stands for both marks, so its sum is shown once. */
  const isOneSum = $derived(work?.earlierSum !== undefined && part !== 'continued');
</script>

<dl class="stack-2 breaks">
  {#each kinds as kind (kind)}
    {const cell = $derived(cellOf(book, row, book.columns.indexOf(column), kind))}
    {const counts = $derived(kind === book.gradeBy)}
    {const sums = $derived(work === null || (isOneSum && !counts) ? [] : sumsOfCell(cell, column, kind, work))}
    <div>
      <dt class={{ muted: !counts }}>{hasOneMark ? m.upload_mark() : markKindWords(kind)}</dt>
      <dd class={['mark', counts ? 'heading-5' : 'bold']}>{cellWordsInFull(cell, column)}</dd>
      {#each cellLines(cell, sums) as line, i (i)}
        <dd class={['small readable', { muted: !counts }]}>{line}</dd>
      {/each}
    </div>
  {/each}
</dl>

<style>
  dt,
  .mark {
    display: inline;
  }
  dt {
    margin-right: var(--s-1);
  }
</style>
