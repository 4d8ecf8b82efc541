<script lang="ts">
  import type { MarkKind } from '#shared/class/base/columns.ts';
  import {
    averageOf,
    cellOf,
    columnTraits,
    countedColumns,
    homeworkStatusOf,
    isFlagged,
    type Gradebook,
    type GradebookColumn,
    type GradebookRow,
  } from '#shared/class/marks/gradebook.ts';
  import { m } from '#messages';
  import { columnDetail } from '#client/ui/words/gradebook.ts';
  import { markKindWords } from '#client/ui/words/marks.ts';
  import type { DashboardAddress } from '../../base/dashboard-address.ts';
  import type { Cohort, GridColumn } from '../../evidence/grids/row-order.ts';
  import MarksGrid from '../MarksGrid.svelte';
  import { gridColumnOf } from './grid-columns.ts';
  import MarkBar from './MarkBar.svelte';
  import MarkCell from './MarkCell.svelte';

  /** The term's table: each student's average, and their mark in every column. */
  interface Props {
    book: Gradebook;
    /** The book's columns, in the order to show. */
    columns: readonly GradebookColumn[];
    rows: readonly GradebookRow[];
    cohort: Cohort;
    kind: MarkKind;
    /** The id of the column whose meeting is still running. */
    running: string | undefined;
    address: DashboardAddress;
    oncell: (row: GradebookRow, column: GradebookColumn) => void;
  }
  let { book, columns, rows, cohort, kind, running, address, oncell }: Props = $props();

  /** The marks whose averages are shown: the one that counts, and the one being viewed if it differs. */
  const averaged = $derived([...new Set([book.gradeBy, kind])]);
  const indexed = $derived(columns.map((column) => ({ column, index: book.columns.indexOf(column) })));
  const headings = $derived([...averaged.map(averageHeading), ...columns.map(columnHeading)]);

  function averageHeading(mark: MarkKind): GridColumn {
    const averages = new Map(book.rows.map((row) => [row, averageOf(book, row, mark)]));
    return {
      id: mark,
      name: mark === book.gradeBy ? m.term_average() : markKindWords(mark),
      detail: m.book_average_of({ count: countedColumns(book, mark).length }),
      value: (row) => averages.get(row) ?? null,
    };
  }

  function columnHeading(column: GradebookColumn): GridColumn {
    return {
      ...gridColumnOf(book, column, kind),
      // There is no room for both a meeting's topic and its day.
      detail: (column.kind === 'meeting' && column.topic) || columnDetail(column),
      status: columnTraits(column).isLeftOut ? m.book_left_out() : column.id === running ? m.book_still_running() : '',
      open: () => (address.column = column.id),
    };
  }
</script>

<MarksGrid
  label={m.term_gradebook_table()}
  {rows}
  {cohort}
  columns={headings}
  onstudent={({ record }: GradebookRow) => address.showStudents({ student: record })}
>
  {#snippet cells(row: GradebookRow)}
    {#each averaged as mark, i (mark)}
      {const average = $derived(headings[i]?.value(row) ?? null)}
      <td>
        <div>
          {#if average === null}–{:else}<MarkBar mark={average} isAverage />{/if}
        </div>
      </td>
    {/each}
    {#each indexed as { column, index } (column.id)}
      <MarkCell
        cell={cellOf(book, row, index, kind)}
        {column}
        progress={column.kind === 'homework' ? homeworkStatusOf(book, row, index) : null}
        isFlagged={isFlagged(book, row, index)}
        onclick={() => oncell(row, column)}
      />
    {/each}
  {/snippet}
</MarksGrid>
