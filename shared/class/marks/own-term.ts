/** A student's own row of the gradebook, as they may see it. */
import { changeAdjustment } from '../people/records/adjustments.ts';
import { isVerified, type StudentRecord } from '../people/records/records.ts';
import { isCounted, type Gradebook, type GradebookRow } from './gradebook.ts';

/** `book` has only this student's row. Anybody can be the first to type a name, so notes and uploads need a verified student. */
export function ownTermOf(book: Gradebook, record: StudentRecord, name: string | null): Gradebook {
  const [row] = book.rows;
  if (row === undefined) return book;
  const verified = isVerified(record);
  const columns = book.columns.filter(({ kind }) => verified || kind !== 'upload');
  const isShown = (id: string): boolean => columns.some((column) => column.id === id);
  const adjusted = Object.entries(row.adjusted ?? {}).flatMap(([id, { adjustment, computed }]) => {
    const shown = verified ? adjustment : changeAdjustment(adjustment, { note: null });
    return isShown(id) && Object.keys(shown).length > 0 ? [[id, { adjustment: shown, computed }] as const] : [];
  });
  const { pending = [], ungraded, damaged } = row;
  const unassigned = row.unassigned?.filter(isShown) ?? [];
  const identity = { record: record.id, name, id: null, email: null, username: null, aliases: [], merged: [] };
  const shown: GradebookRow = {
    ...identity,
    marks: columns.map((column) => row.marks[book.columns.indexOf(column)] ?? null),
    adjusted: Object.fromEntries(adjusted),
    pending: pending.filter(isShown),
    ...(unassigned.length > 0 && { unassigned }),
    ...(ungraded && { ungraded }),
    ...(damaged && { damaged }),
  };
  const isPartial = book.columns.some((column) => !isShown(column.id) && isCounted(column));
  return { ...book, columns, rows: [shown], ...(isPartial && { partial: true }) };
}
