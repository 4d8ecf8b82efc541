import { cellOf, type Gradebook, type GradebookRow } from '#shared/class/marks/gradebook.ts';
import { grouped } from '#shared/class/base/collections.ts';
import { isGuest } from '#shared/class/meetings/sittings.ts';
import type { DashboardView } from '#shared/wire/class-view.ts';
import { isUnstarted } from '../meetings/meeting-list.ts';
import { sittingsSoFar } from '../meetings/term.ts';

export const columnOf = ({ columns }: Gradebook, meeting: number): number =>
  columns.findLastIndex((column) => column.kind === 'meeting' && column.meeting === meeting);

export function attendedMeeting(
  book: Gradebook,
  meeting: number,
  here: readonly string[],
): (row: GradebookRow) => boolean {
  const index = columnOf(book, meeting);
  const id = book.columns[index]?.id;
  return (row) => {
    const { record, attended = [], adjusted, marks } = row;
    // An override gives an absent student marks, but doesn't make them present.
    const earned = id === undefined ? null : adjusted?.[id] ? adjusted[id].computed : marks[index];
    // Somebody who opened the class's page only after all that counted is marked absent, and so didn't come.
    const isAbsent = id !== undefined && cellOf(book, row, index, 'participation').state === 'missing';
    return earned !== null || (!isAbsent && (attended.includes(meeting) || here.includes(record)));
  };
}

/** Whether the meeting had ended when the student joined the class. */
export function joinedAfter(book: Gradebook, { unassigned }: GradebookRow, meeting: number): boolean {
  return unassigned?.includes(book.columns[columnOf(book, meeting)]?.id ?? '') ?? false;
}

export const recordsPresentAt = (view: DashboardView, meeting: number): readonly string[] =>
  meeting === view.meeting && !isUnstarted(view) ? view.students.map(({ record }) => record) : [];

export interface Attendance {
  readonly meeting: number;
  readonly came: boolean;
}

/** For a student: the meetings that they attended, and any others that their section has held, in order. */
export function attendanceIn(view: DashboardView, book: Gradebook): (row: GradebookRow) => readonly Attendance[] {
  const held = sittingsSoFar(view).filter((one) => one.held);
  const meetings = [...grouped(held, ({ meeting }) => [meeting])]
    .sort(([a], [b]) => a - b)
    .map(([meeting, sittings]) => ({
      meeting,
      sittings,
      hasCome: attendedMeeting(book, meeting, recordsPresentAt(view, meeting)),
    }));
  return (row) =>
    meetings.flatMap(({ meeting, sittings, hasCome }) => {
      const came = hasCome(row);
      const wasExpected =
        sittings.some((one) => !isGuest(one, row.section ?? null)) && !joinedAfter(book, row, meeting);
      return came || wasExpected ? { meeting, came } : [];
    });
}
