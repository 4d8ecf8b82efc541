/** Sums up a meeting from the gradebook, so that the two tabs can't disagree. */
import { cellOf, type Cell, type Gradebook } from '#shared/class/marks/gradebook.ts';
import type { Sitting } from '#shared/class/base/sections.ts';
import { inSection } from '../../people/sections/sections.ts';
import { attendedMeeting, columnOf, joinedAfter } from '../attendance.ts';

export interface AttendanceCount {
  readonly count: number;
  readonly all: number;
}

const enrolled = ({ rows }: Gradebook): Gradebook['rows'] => rows.filter(({ dropped }) => !dropped);

/** A student who sat in with another section counts for their own. `here`: the records of those in its current sitting. */
export function sittingAttendance(
  book: Gradebook,
  { meeting, section }: Sitting,
  here: readonly string[] = [],
): AttendanceCount {
  const rows = inSection(enrolled(book), section).filter((row) => !joinedAfter(book, row, meeting));
  return { count: rows.filter(attendedMeeting(book, meeting, here)).length, all: rows.length };
}

/** Whether this section's absentees are spared the 0 that another section's get, as when its exit ticket was cut short. */
export function sparesAbsentees(book: Gradebook, { meeting, section }: Sitting): boolean {
  const index = columnOf(book, meeting);
  if (index === -1 || section === null) return false;
  const absent = enrolled(book).filter(({ marks }) => marks[index] === null);
  const states = (rows: Gradebook['rows']) => rows.map((row) => cellOf(book, row, index, book.gradeBy).state);
  const own = states(inSection(absent, section));
  return own.some((state) => state === 'ungraded' || state === 'pending') && states(absent).includes('missing');
}

export interface MeanUnderstanding {
  readonly mean: number;
  /** How many students it covers. After a ticket that was cut short, they are only the fastest. */
  readonly count: number;
}

/** The mean of those who have an understanding mark, so absences don't lower it. */
export function understandingAt(book: Gradebook, meeting: number): MeanUnderstanding | null {
  const index = columnOf(book, meeting);
  if (index === -1) return null;
  const marks = enrolled(book)
    .map((row): Cell => cellOf(book, row, index, 'understanding'))
    .flatMap(({ state, grade }) => (['marked', 'overridden', 'incomplete'].includes(state) ? (grade ?? []) : []));
  const count = marks.length;
  return count === 0 ? null : { mean: Math.round(marks.reduce((sum, mark) => sum + mark) / count), count };
}
