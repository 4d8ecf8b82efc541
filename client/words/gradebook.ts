/** Names the gradebook's columns and the states of its cells. */
import type { Cell, GradebookColumn } from '../../shared/class/marks/gradebook.ts';
import { m } from '../i18n/generated/messages.js';
import { dayWords } from './dates.ts';
import { homeworkTitle } from './homework.ts';
import type { Sitting } from '../../shared/class/model/sections.ts';
import type { DeskView } from '../../shared/wire/class-view.ts';

export function columnWords(column: GradebookColumn): string {
  if ('uploaded' in column) return column.title;
  if ('assignment' in column) return m.term_homework({ number: column.assignment });
  const { meeting, part } = column;
  return part === 'continued' ? m.book_continued({ meeting }) : m.term_meeting({ meeting });
}

/** A meeting's day, a homework's title or an upload's weight. */
export function columnDetail(column: GradebookColumn): string {
  if ('uploaded' in column) return column.weight === 1 ? '' : m.upload_weighs({ weight: column.weight });
  if ('meeting' in column) return column.began === null ? '' : dayWords(column.began);
  return homeworkTitle({ ...column, ...column.what });
}

/** Adds the mark so far to the reason why it doesn't count. */
export function cellWordsInFull(cell: Cell, column: GradebookColumn): string {
  const words = cellWords(cell, column);
  return cell.state === 'pending' && cell.computed !== null && !column.sealed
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
      return 'meeting' in column ? m.grades_absent() : m.book_missing();
    case 'pending':
      if ('uploaded' in column) return m.upload_no_mark();
      if (column.sealed && computed !== null) return m.book_withheld({ mark: computed });
      if (adjustment.until !== undefined) return m.book_extended();
      return computed === null ? m.book_pending() : m.book_started();
    case 'excused':
      return m.book_excused();
    case 'damaged':
      return m.book_damaged();
    case 'incomplete':
      return m.book_incomplete();
    case 'unassigned':
      return m.book_unassigned();
    case 'ungraded':
      return m.book_ungraded();
  }
}

export function sittingWords({ meeting, section }: Sitting): string {
  return [m.term_meeting({ meeting }), section].filter(Boolean).join(' · ');
}

export function currentSittingWords({ sittings, meeting }: Pick<DeskView, 'sittings' | 'meeting'>): string {
  return sittingWords(sittings?.at(-1) ?? { meeting, section: null });
}
