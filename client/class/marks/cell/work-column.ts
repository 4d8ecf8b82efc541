import { meetingColumnId, type ColumnId } from '#shared/class/base/columns.ts';
import type { GradebookColumn } from '#shared/class/marks/gradebook.ts';

/** The id under which the server lists this column's work. A meeting's continuation is listed as the meeting. */
export function workColumnId(column: GradebookColumn): ColumnId {
  return column.kind === 'meeting' ? meetingColumnId(column.meeting) : column.id;
}
