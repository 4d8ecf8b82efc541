/**
 * Marks that were given elsewhere, such as the lab's. The log has their column's heading. Each mark is in its student's
 * record, so it follows a merge, returns when that is undone, and is deleted with the student.
 */
import { HIGHEST_BONUS, type UploadSettings } from '../evidence/mark-pair.ts';
import type { ColumnId } from '../base/columns.ts';
import type { RecordId } from '../base/people.ts';
import type { Authorship } from '../people/team.ts';
import type { UploadedPoints } from '../people/records/adjustments.ts';
import { withChange } from '../people/records/mark-history.ts';
import {
  adjustCells,
  recordOf,
  withRecords,
  type Register,
  type StoredRecord,
  type StudentRecord,
} from '../people/records/records.ts';

export interface UploadedMark {
  readonly record: RecordId;
  /**
   * A percentage. Null removes the student's mark. `excused` keeps it, like an excuse that is entered by hand. `rescaled`
   * keeps the student's points, and counts them on the sheet's scale.
   */
  readonly mark: number | 'excused' | 'rescaled' | null;
  readonly points?: UploadedPoints[ColumnId];
  /** The mark that the sender's preview showed as the current one. */
  readonly seen?: number | null;
}

export type Bonus = 'keep' | 'cap';

interface Sheet extends Pick<UploadSettings, 'outOf'> {
  readonly marks: readonly UploadedMark[];
  /** What becomes of a mark above 100. */
  readonly bonus?: Bonus;
}

export type UploadCommand =
  | (Sheet & { readonly type: 'add'; readonly title: string })
  /** The students who aren't listed keep their marks. */
  | (Sheet & { readonly type: 'update'; readonly column: ColumnId })
  | { readonly type: 'set'; readonly column: ColumnId; readonly changes: Partial<UploadSettings> }
  | { readonly type: 'drop'; readonly column: ColumnId };

/** Whether a student has been merged or deleted since the preview, or a colleague has uploaded another mark for them. */
export function isStaleUpload(register: Register, column: ColumnId, marks: readonly UploadedMark[]): boolean {
  return marks.some(({ record, mark, seen }) => {
    const student = recordOf(register, record);
    if (student?.id !== record) return true;
    return seen !== undefined && ![seen, mark].includes(student.uploaded[column] ?? null);
  });
}

export function percentOf(points: number, outOf: number): number {
  return Math.round(Number(((points * 10_000) / outOf).toPrecision(12))) / 100;
}

export function withBonus(percent: number, bonus?: Bonus): number {
  return Math.min(percent, bonus === 'keep' ? HIGHEST_BONUS : 100);
}

/** Infers the points of a mark stored without them: the roundest number that gives the mark, so that rounding errors don't grow. */
export function inferPoints(mark: number, outOf = 100): number {
  const exact = (mark * outOf) / 100;
  const candidates = [1, 2, 4, 10, 100].map((steps) => Math.round(exact * steps) / steps);
  return candidates.find((points) => percentOf(points, outOf) === mark) ?? Number(exact.toPrecision(12));
}

/** The points behind the marks that count. */
export function pointsOf({ parts }: StudentRecord): UploadedPoints {
  const holderOf = (column: ColumnId) => parts.find(({ uploaded }) => uploaded?.[column] !== undefined);
  return Object.fromEntries(
    parts.flatMap((part) => Object.entries(part.points ?? {}).filter(([column]) => holderOf(column) === part)),
  );
}

/**
 * A new mark goes to the student's own record. Those merged into it keep theirs, in case the merge is undone. `from` is
 * the column's scale before this sheet.
 */
export function withUpload(
  register: Register,
  column: ColumnId,
  from: number,
  { marks, outOf = from, bonus }: Sheet,
  author: Authorship,
): Register {
  const marked = (part: StoredRecord, mark: number | null, points?: number | null): StoredRecord => ({
    ...part,
    uploaded: mark === null ? without(part.uploaded, column) : { ...part.uploaded, [column]: mark },
    points: points === undefined ? without(part.points, column) : { ...part.points, [column]: points },
  });
  const rescaled = (part: StoredRecord): StoredRecord => {
    const mark = part.uploaded?.[column];
    if (mark === undefined || part.points?.[column] === null) return part;
    const points = part.points?.[column] ?? inferPoints(mark, from);
    return marked(part, withBonus(percentOf(points, outOf), bonus), points);
  };
  const partsAfter = ({ parts, uploaded }: StudentRecord, { mark, points }: UploadedMark): readonly StoredRecord[] => {
    if (mark === 'excused') return parts;
    if (mark === 'rescaled') return parts.map(rescaled);
    if (mark === null) return parts.map((part) => marked(part, null));
    const holder = uploaded[column] === mark ? parts.find((part) => part.uploaded?.[column] === mark) : parts[0];
    return parts.map((part) => (part === holder ? marked(part, mark, points) : part));
  };
  const parts = marks.flatMap((given) => {
    const student = recordOf(register, given.record);
    if (student === null) return [];
    const after = partsAfter(student, given);
    const [uploaded = null] = after.flatMap((part) => part.uploaded?.[column] ?? []);
    if (uploaded === (student.uploaded[column] ?? null)) return after;
    const history = withChange(student.parts[0].history, column, { ...author, uploaded });
    return after.map((part, i) => (i === 0 ? { ...part, history } : part));
  });
  const excuse = [{ column, changes: { excused: true } }] as const;
  return marks
    .flatMap(({ record, mark }) => (mark === 'excused' ? (recordOf(register, record) ?? []) : []))
    .reduce((now, student) => adjustCells(now, student, excuse, author), withRecords(register, parts));
}

export function withoutColumn(register: Register, column: ColumnId): Register {
  const parts = [...register.stored.values()].map((part) => ({
    ...part,
    uploaded: without(part.uploaded, column),
    points: without(part.points, column),
    adjustments: without(part.adjustments, column),
    history: without(part.history, column),
  }));
  return withRecords(register, parts);
}

function without<Cell>(cells: Readonly<Record<ColumnId, Cell>> | undefined, column: ColumnId): typeof cells {
  return cells && Object.fromEntries(Object.entries(cells).filter(([id]) => id !== column));
}
