/** The gradebook's columns as the Marks tab shows them. Exports keep the gradebook's own order. */
import type { MarkKind } from '#shared/class/base/columns.ts';
import { cellOf, type Gradebook, type GradebookColumn } from '#shared/class/marks/gradebook.ts';
import { columnSpread } from '#shared/class/marks/spread.ts';
import { positionIn } from '#shared/class/meetings/meeting-list.ts';
import type { DashboardView } from '#shared/wire/class-view.ts';
import { columnWords } from '#client/ui/words/gradebook.ts';
import type { GridColumn } from '../../evidence/grids/row-order.ts';

type Term = Pick<DashboardView, 'meetings' | 'assignments'>;

export function gridColumnOf(book: Gradebook, column: GradebookColumn, kind: MarkKind): GridColumn {
  const index = book.columns.indexOf(column);
  return {
    id: column.id,
    name: columnWords(column),
    value: (row) => cellOf(book, row, index, kind).grade,
    spread: (rows) => columnSpread(book, index, kind, rows),
    isMeeting: column.kind === 'meeting',
  };
}

/** Each meeting is followed by its homework. Uploads have no date, so they come last. */
export function inTermOrder(columns: readonly GradebookColumn[], term: Term): readonly GradebookColumn[] {
  return columns.toSorted((a, b) => weekOf(a, term) - weekOf(b, term));
}

/** Homework that is filed under no meeting comes before the first one that began after its deadline. */
function weekOf(column: GradebookColumn, { meetings, assignments }: Term): number {
  if (column.kind === 'meeting') return column.meeting;
  if (column.kind === 'upload') return Number.MAX_SAFE_INTEGER;
  const filed = positionIn(meetings, assignments.find(({ assignment }) => assignment === column.assignment)?.meeting);
  if (filed > 0) return filed;
  const { until } = column;
  const later = meetings.findIndex(({ began }) => began !== null && until !== null && began > until);
  return later === -1 ? Number.MAX_SAFE_INTEGER : later;
}
