import type { ColumnId } from '#shared/class/base/columns.ts';
import type { Cell, GradebookColumn } from '#shared/class/marks/gradebook.ts';
import { m } from '#messages';
import { dayWords } from './dates.ts';
import { homeworkTitle } from './homework.ts';
import type { Sitting } from '#shared/class/base/sections.ts';
import type { DashboardView } from '#shared/wire/class-view.ts';

/** `detail`: a meeting's topic and day, a homework's title or an upload's weight. `missing` and `pending` name its empty cells. */
function wordsOf(column: GradebookColumn): Readonly<Record<'name' | 'detail' | 'missing' | 'pending', () => string>> {
  switch (column.kind) {
    case 'meeting':
      return {
        name: () => (column.part === 'continued' ? m.book_continued : m.term_meeting)(column),
        detail: () => [column.topic, column.began !== null && dayWords(column.began)].filter(Boolean).join(' · '),
        missing: m.grades_absent,
        pending: m.upload_no_mark,
      };
    case 'homework':
      return {
        name: () => m.term_homework({ number: column.assignment }),
        detail: () => homeworkTitle({ ...column, ...column.what }),
        missing: m.book_missing,
        pending: m.book_not_begun,
      };
    case 'upload':
      return {
        name: () => column.title,
        detail: () => (column.weight === 1 ? '' : m.upload_weighs(column)),
        missing: m.book_missing,
        pending: m.upload_no_mark,
      };
  }
}

export const columnWords = (column: GradebookColumn): string => wordsOf(column).name();
export const columnDetail = (column: GradebookColumn): string => wordsOf(column).detail();

/** A column's name, where the gradebook isn't at hand. */
export function columnIdWords(id: ColumnId, { marking }: Pick<DashboardView, 'marking'>): string {
  const [kind, number, part] = id.split('_');
  if (kind === 'upload') return marking.uploads?.find((one) => one.id === id)?.title ?? id;
  if (kind === 'homework') return m.term_homework({ number: Number(number) });
  return (part === undefined ? m.term_meeting : m.book_continued)({ meeting: Number(number) });
}

/** Like `cellWords`, but unfinished homework also shows the mark so far. */
export function cellWordsInFull(cell: Cell, column: GradebookColumn): string {
  const words = cellWords(cell, column);
  return cell.state === 'pending' && cell.computed !== null && !column.sealed && column.kind === 'homework'
    ? m.book_so_far({ words, mark: cell.computed })
    : words;
}

/** The mark, or else the reason why there is none. */
export function cellWords({ state, grade, computed, adjustment }: Cell, column: GradebookColumn): string {
  switch (state) {
    case 'marked':
    case 'overridden':
      return String(grade);
    case 'missing':
      return wordsOf(column).missing();
    case 'pending':
      if (column.sealed && computed !== null) return m.book_withheld({ mark: computed });
      if (adjustment.until !== undefined) return m.book_extended();
      if (computed === null) return wordsOf(column).pending();
      return column.kind === 'homework' ? m.book_begun() : m.book_started({ mark: computed });
    case 'excused':
      return m.book_excused();
    case 'damaged':
      return m.book_damaged();
    case 'incomplete':
      return m.book_incomplete();
    case 'unassigned':
      return m.book_unassigned();
    case 'ungraded':
      return m.upload_no_mark();
  }
}

export function sittingWords({ meeting, section }: Sitting): string {
  return [m.term_meeting({ meeting }), section].filter(Boolean).join(' · ');
}

export function currentSittingWords({ sittings, meeting }: Pick<DashboardView, 'sittings' | 'meeting'>): string {
  return sittingWords(sittings?.at(-1) ?? { meeting, section: null });
}
