import type { Gradebook, GradebookRow } from '#shared/class/marks/gradebook.ts';
import type { Sitting } from '#shared/class/base/sections.ts';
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
  return ({ record, attended = [], adjusted, marks }) => {
    // An override gives an absent student marks, but doesn't make them present.
    const earned = id === undefined ? null : adjusted?.[id] ? adjusted[id].computed : marks[index];
    return earned !== null || attended.includes(meeting) || here.includes(record);
  };
}

/** Whether the meeting had ended when the student joined the class. */
export function joinedAfter(book: Gradebook, { unassigned }: GradebookRow, meeting: number): boolean {
  return unassigned?.includes(book.columns[columnOf(book, meeting)]?.id ?? '') ?? false;
}

export const recordsPresentAt = (view: DashboardView, meeting: number): readonly string[] =>
  meeting === view.meeting && !isUnstarted(view) ? view.students.map(({ record }) => record) : [];

/** `count`: the meetings that a student attended. `all`: those, plus any others that their section has held. */
export function studentAttendance(
  view: DashboardView,
  book: Gradebook,
  row: GradebookRow,
): { count: number; all: number } {
  const held = sittingsSoFar(view).filter((one) => one.held);
  const came = held.filter(({ meeting }) => attendedMeeting(book, meeting, recordsPresentAt(view, meeting))(row));
  const own = held.filter((one) => !isGuest(one, row.section ?? null) && !joinedAfter(book, row, one.meeting));
  const count = (some: readonly Sitting[]): number => new Set(some.map(({ meeting }) => meeting)).size;
  return { count: count(came), all: count([...came, ...own]) };
}
