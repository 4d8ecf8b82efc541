/** A student's own row of the gradebook, as one of their devices may see it. */
import type { ClassState } from '../model/class.ts';
import { hasBegun, isChoiceHidden } from '../state/assignments.ts';
import { isOverridden, type Device } from '../students/devices.ts';
import type { Gradebook, GradebookColumn, GradebookRow } from './gradebook.ts';

/** `book` has only the row of `device.own`. The device may have given nothing but a name, so it gets no details from the roster. */
export function ownTermOf(state: ClassState, book: Gradebook, device: Device, name: string | null): Gradebook {
  const { own, record, hasProof, claimed } = device;
  const [row] = book.rows;
  if (row === undefined) return book;
  const isShown = (column: GradebookColumn): boolean => {
    if (column.kind === 'meeting') return true;
    if (column.kind === 'upload') return hasProof;
    const { assignment } = column;
    const isSecret = state.assignments[assignment - 1]?.records !== undefined && isChoiceHidden(own, assignment);
    return !isSecret || own.pseudonyms.some((who) => hasBegun(state, assignment, who));
  };
  // Where this device has done nothing, another may have, so a 0 could be wrong.
  const isOneOfSeveral = claimed !== null || own.pseudonyms.length < record.pseudonyms.length;
  const cells = book.columns.flatMap((column, i) => {
    const marks = row.marks[i] ?? null;
    const isWithheld =
      isOverridden(device, column.id) || (isOneOfSeveral && marks === null && !row.pending?.includes(column.id));
    return isShown(column) ? [{ column, isWithheld, marks: isWithheld ? null : marks }] : [];
  });
  const ids = cells.map(({ column }) => column.id);
  const withheld = cells.filter(({ isWithheld }) => isWithheld).map(({ column }) => column.id);
  const adjusted = Object.entries(row.adjusted ?? {}).filter(([id]) => ids.includes(id) && !withheld.includes(id));
  const { pending = [], unassigned, ungraded, damaged } = row;
  const identity = { record: own.id, name, id: null, email: null, username: null, aliases: [], merged: [] };
  const shown: GradebookRow = {
    ...identity,
    marks: cells.map(({ marks }) => marks),
    adjusted: Object.fromEntries(adjusted),
    pending: pending.filter((id) => ids.includes(id)),
    ...(unassigned && { unassigned }),
    ...(ungraded && { ungraded }),
    ...(damaged && { damaged }),
    ...(withheld.length > 0 && { withheld }),
  };
  const isPartial = withheld.length > 0 || (!hasProof && book.columns.some(({ kind }) => kind === 'upload'));
  return { ...book, columns: cells.map(({ column }) => column), rows: [shown], ...(isPartial && { partial: true }) };
}
