/** A student's own row of the gradebook, as one of their devices may see it. */
import { cameAfter } from '../homework/assignees.ts';
import { hasBegun } from '../homework/attempts.ts';
import { sittingsAttended } from '../meetings/sittings.ts';
import { isOverridden, shownIdOf, type Device, type DeviceLookup } from '../people/devices/devices.ts';
import { rosterOf } from '../people/records/records.ts';
import type { Gradebook, GradebookColumn, GradebookRow } from './gradebook.ts';
import type { MarksState } from './types.ts';

/** `book` has only the row of `device.own`. The device may have given nothing but a name, so it gets no details from the roster. */
export function ownTermOf(
  lookup: DeviceLookup<MarksState>,
  book: Gradebook,
  device: Device,
  name: string | null,
): Gradebook {
  const { state } = lookup;
  const { own, hasProof } = device;
  const [row] = book.rows;
  if (row === undefined) return book;
  const isShown = (column: GradebookColumn): boolean => {
    if (column.kind === 'meeting') return true;
    if (column.kind === 'upload') return hasProof;
    const { assignment } = column;
    const isSecret = state.assignments[assignment - 1]?.records !== undefined && cameAfter(own, assignment);
    return !isSecret || own.pseudonyms.some((who) => hasBegun(state, assignment, who));
  };
  const cells = book.columns.flatMap((column, i) => {
    const marks = row.marks[i] ?? null;
    const isMissing = marks === null && !row.pending?.includes(column.id);
    const isWithheld = isMissing
      ? !mayShowMissing(lookup, device, column)
      : marks !== null && isOverridden(device, column.id);
    return isShown(column) ? [{ column, isWithheld, marks: isWithheld ? null : marks }] : [];
  });
  const ids = cells.map(({ column }) => column.id);
  const withheld = cells.filter(({ isWithheld }) => isWithheld).map(({ column }) => column.id);
  const adjusted = Object.entries(row.adjusted ?? {}).filter(([id]) => ids.includes(id) && !withheld.includes(id));
  const { pending = [], ungraded, damaged } = row;
  const unassigned = row.unassigned?.filter((id) => ids.includes(id) && !withheld.includes(id)) ?? [];
  const identity = { record: shownIdOf(device), name, id: null, email: null, username: null, aliases: [], merged: [] };
  const shown: GradebookRow = {
    ...identity,
    marks: cells.map(({ marks }) => marks),
    adjusted: Object.fromEntries(adjusted),
    pending: pending.filter((id) => ids.includes(id)),
    ...(unassigned.length > 0 && { unassigned }),
    ...(ungraded && { ungraded }),
    ...(damaged && { damaged }),
    ...(withheld.length > 0 && { withheld }),
  };
  const isPartial = withheld.length > 0 || (!hasProof && book.columns.some(({ kind }) => kind === 'upload'));
  return { ...book, columns: cells.map(({ column }) => column), rows: [shown], ...(isPartial && { partial: true }) };
}

/**
 * Whether a device may be shown a 0 for work that it hasn't done. Another device may have done it, or the instructor may have
 * replaced the 0. With a roster, all that began before the device came is withheld, or a 0 or an override would show that a
 * name is listed.
 */
function mayShowMissing(
  { state, register }: DeviceLookup<MarksState>,
  device: Device,
  column: GradebookColumn,
): boolean {
  const { own, record, hasProof } = device;
  if (hasProof) return true;
  if (own.isUnknown || own.pseudonyms.length < record.pseudonyms.length || isOverridden(device, column.id))
    return false;
  if (rosterOf(register).length === 0) return true;
  if (column.kind === 'homework') return !cameAfter(own, column.assignment);
  const attended = own.pseudonyms.flatMap((who) => sittingsAttended(state, who));
  return column.kind === 'meeting' && attended.some(({ meeting }) => meeting < column.meeting);
}
