/**
 * Marks that were given elsewhere, such as the lab's. The log has their column's heading. Each mark is in its student's
 * record, so it follows a merge, returns when that is undone, and is deleted with the student.
 */
import type { ColumnId, UploadSettings } from '../model/marks.ts';
import type { RecordId } from '../model/people.ts';
import type { Authorship } from '../model/team.ts';
import { withChange } from './mark-history.ts';
import { adjusted, recordOf, withRecords, type Register, type StoredRecord } from './records.ts';

export interface UploadedMark {
  readonly record: RecordId;
  /** From 0 to 100. Null removes the student's mark. An excuse leaves it, like one that is entered by hand. */
  readonly mark: number | 'excused' | null;
  /** The mark that the sender's preview showed as the current one. */
  readonly seen?: number | null;
}

interface Sheet extends Pick<UploadSettings, 'outOf'> {
  readonly marks: readonly UploadedMark[];
}

export type UploadCommand =
  | (Sheet & { readonly type: 'add'; readonly title: string })
  /** The students who aren't listed keep their marks. */
  | (Sheet & { readonly type: 'update'; readonly column: ColumnId })
  | { readonly type: 'set'; readonly column: ColumnId; readonly changes: Partial<UploadSettings> }
  | { readonly type: 'drop'; readonly column: ColumnId };

/** Whether a student has been merged or deleted since the preview, or a colleague has uploaded another mark for them. */
export function isStale(register: Register, column: ColumnId, marks: readonly UploadedMark[]): boolean {
  return marks.some(({ record, mark, seen }) => {
    const student = recordOf(register, record);
    if (student?.id !== record) return true;
    return seen !== undefined && ![seen, mark].includes(student.uploaded[column] ?? null);
  });
}

/** A new mark goes to the student's own record. Those merged into it keep theirs, in case the merge is undone. */
export function withUpload(
  register: Register,
  column: ColumnId,
  marks: readonly UploadedMark[],
  author: Authorship,
): Register {
  const parts = marks.flatMap(({ record, mark }): StoredRecord[] => {
    const student = recordOf(register, record);
    if (student === null || mark === 'excused' || (student.uploaded[column] ?? null) === mark) return [];
    const [first, ...merged] = student.parts;
    const own = { ...first, history: withChange(first.history, column, { ...author, uploaded: mark }) };
    return mark === null
      ? [own, ...merged].map((part) => ({ ...part, uploaded: without(part.uploaded, column) }))
      : [{ ...own, uploaded: { ...own.uploaded, [column]: mark } }];
  });
  const excuse = [{ column, changes: { excused: true } }] as const;
  return marks
    .flatMap(({ record, mark }) => (mark === 'excused' ? (recordOf(register, record) ?? []) : []))
    .reduce((now, student) => adjusted(now, student, excuse, author), withRecords(register, parts));
}

export function withoutColumn(register: Register, column: ColumnId): Register {
  const parts = [...register.stored.values()].map((part) => ({
    ...part,
    uploaded: without(part.uploaded, column),
    adjustments: without(part.adjustments, column),
    history: without(part.history, column),
  }));
  return withRecords(register, parts);
}

function without<Cell>(cells: Readonly<Record<ColumnId, Cell>> | undefined, column: ColumnId): typeof cells {
  return cells && Object.fromEntries(Object.entries(cells).filter(([id]) => id !== column));
}
