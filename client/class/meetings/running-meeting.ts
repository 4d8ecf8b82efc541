/** Handles a meeting that hasn't ended and so has no final marks, as when time runs out during its exit ticket. */
import { cellOf, type Gradebook, type GradebookRow } from '#shared/class/marks/gradebook.ts';
import { TICKET_GRACE_MS } from '#shared/class/meetings/agenda/agenda.ts';
import { isGuest } from '#shared/class/meetings/sittings.ts';
import { currentTraits } from '#shared/class/meetings/agenda/step-traits.ts';
import type { DashboardView } from '#shared/wire/class-view.ts';
import { isUnstarted } from './meeting-list.ts';

/** Whether students can still earn marks in the current sitting. At the wrap-up, some may be finishing their tickets. */
export function isMeetingRunning(view: DashboardView): boolean {
  const { agenda, ticket } = view;
  if (!currentTraits(agenda).isWrapUp) return !isUnstarted(view) || ticket.finished + ticket.finishing > 0;
  return agenda.slide === 0 && ticket.finishing > 0 && (agenda.elapsed ?? 0) < TICKET_GRACE_MS;
}

/** The index of the running meeting's column. -1 if no meeting is running, or nobody has been marked in it. */
export function runningColumn({ columns }: Gradebook, view: DashboardView): number {
  if (!isMeetingRunning(view)) return -1;
  return columns.findIndex((one) => one.kind === 'meeting' && one.meeting === view.meeting && one.part !== 'legacy');
}

/** The gradebook for display: a 0 is shown as pending while the student can still earn more. */
export function withoutEarlyZeros(book: Gradebook, view: DashboardView): Gradebook {
  const index = runningColumn(book, view);
  const column = book.columns[index];
  if (column === undefined) return book;
  const sitting = view.sittings?.at(-1) ?? { section: null };
  const present = new Set(view.students.map(({ record }) => record));
  const mayCome = ({ section }: GradebookRow): boolean =>
    !currentTraits(view.agenda).isWrapUp && !isGuest(sitting, section ?? null);
  const mayRise = (row: GradebookRow): boolean => {
    const { grade, state } = cellOf(book, row, index, book.gradeBy);
    // A finished ticket's mark is final.
    return grade === 0 && !(book.gradeBy === 'understanding' && state === 'marked');
  };
  const rows = book.rows.map((row) =>
    (present.has(row.record) || mayCome(row)) && mayRise(row)
      ? { ...row, pending: [...(row.pending ?? []), column.id] }
      : row,
  );
  return { ...book, rows };
}
