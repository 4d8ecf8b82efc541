/** Sums up a meeting from the gradebook, so that the two tabs can't disagree. */
import { cellOf, type Gradebook } from '#shared/class/marks/gradebook.ts';
import { columnSpread, type Spread } from '#shared/class/marks/spread.ts';
import { grouped } from '#shared/class/base/collections.ts';
import type { Sitting } from '#shared/class/base/sections.ts';
import type { DashboardView } from '#shared/wire/class-view.ts';
import { nextMeetingOf } from '../../meetings/term.ts';
import { inSection } from '../../people/sections/sections.ts';
import { attendanceIn, attendedMeeting, columnOf, joinedAfter } from '../attendance.ts';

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

/** By meeting, counted as the Students tab does. A meeting that is on for the reader's sections has no count yet. */
export function termAttendance(view: DashboardView, book: Gradebook): ReadonlyMap<number, AttendanceCount> {
  const { meeting: next, isLive } = nextMeetingOf(view);
  const visits = enrolled(book).flatMap(attendanceIn(view, book));
  const byMeeting = grouped(visits, ({ meeting }) => (isLive && meeting === next ? [] : [meeting]));
  return new Map(
    [...byMeeting].map(([meeting, all]) => [
      meeting,
      { count: all.filter(({ came }) => came).length, all: all.length },
    ]),
  );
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

/** The spread of a meeting's understanding marks. Null if nobody has one. */
export function ticketSpread(book: Gradebook, { meeting, section }: Sitting): Spread | null {
  const index = columnOf(book, meeting);
  const spread = index === -1 ? null : columnSpread(book, index, 'understanding', inSection(book.rows, section));
  return spread?.count === 0 ? null : spread;
}
