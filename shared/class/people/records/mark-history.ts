/** Who has changed a student's marks, and when. The history is part of the student's record, and is deleted with it. */
import type { ColumnId } from '../../base/columns.ts';
import type { Authorship } from '../team.ts';
import { ADJUSTMENT_FIELDS, type Adjustment, type AdjustmentChanges } from './adjustments.ts';

const MAX_CHANGES = 20;

/** What release 0.12.0 and earlier did to a student's devices. `settle`: looked at a flagged cell without choosing a try. */
type EarlierAction = 'settle' | 'approve' | 'move-work' | 'discard-work';

/** Has the fields that were changed. A note's text is left out, so that deleting the note deletes it. */
export interface MarkChange extends Authorship, Omit<AdjustmentChanges, 'note'> {
  readonly note?: true | null;
  /** The mark that an upload gave. Null if it removed the mark. */
  readonly uploaded?: number | null;
  /** What was done to the work behind the computed mark. */
  readonly action?: 'restart' | 'correct-key' | 'merge' | 'separate' | 'excuse' | 'unexcuse' | 'choose' | EarlierAction;
}

/** The column key for a change that can affect any of a student's marks. */
export const EVERY_COLUMN = 'all';

/** Oldest first. */
export type MarkHistory = Readonly<Record<ColumnId, readonly MarkChange[]>>;

export function changeBetween(before: Adjustment, after: Adjustment, author: Authorship): MarkChange | null {
  const fields = ADJUSTMENT_FIELDS.filter((field) => before[field] !== after[field]);
  const shown = { ...after, note: after.note === undefined ? null : true };
  return fields.length === 0
    ? null
    : { ...author, ...Object.fromEntries(fields.map((one) => [one, shown[one] ?? null])) };
}

export function withChange(history: MarkHistory | undefined, column: ColumnId, change: MarkChange): MarkHistory {
  return { ...history, [column]: [...(history?.[column] ?? []), change].slice(-MAX_CHANGES) };
}
