/**
 * The gradebook of a term: a row for each record, and a column for each meeting, homework and upload. Every table and
 * export reads it through `cellOf`, so they cannot disagree.
 */
import type { Lesson } from '../../learning/lessons/lesson.ts';
import type { Scope } from '../base/activities.ts';
import type { Task } from '../homework/homework.ts';
import type { MarkPair, UploadSettings } from '../evidence/mark-pair.ts';
import { MARK_KINDS, meetingColumnId, type ColumnId, type MarkKind } from '../base/columns.ts';
import type { Adjustment, UploadedPoints } from '../people/records/adjustments.ts';
import type { RecordView } from '../people/records/records.ts';
import type { SectionDeadline } from '../base/sections.ts';

interface Column {
  readonly id: ColumnId;
  readonly leftOut?: true;
  /** Nobody has a mark in it, so it doesn't count. */
  readonly unmarked?: true;
  /** Its marks are withheld from students. The instructor's gradebook has this only until the class's and the sections' deadlines. */
  readonly sealed?: true;
  /** The list of students who may be somebody else concerns it, so it is neither sent nor exported. */
  readonly unclear?: true;
}

export interface MeetingColumn extends Column {
  readonly kind: 'meeting';
  readonly meeting: number;
  /** Only shown on the page. Exports omit it, because other systems match columns by their headings. */
  readonly topic?: string;
  /** When the meeting began, in milliseconds since 1970. Null if no step of its agenda was taken. */
  readonly began: number | null;
  /** `legacy`: an earlier release gave a single grade. `continued`: the work done in that meeting since. */
  readonly part?: 'legacy' | 'continued';
  /** The meeting has had no exit ticket, so it gives no understanding mark. */
  readonly ungraded?: true;
}

export interface HomeworkColumn extends Column {
  readonly kind: 'homework';
  readonly assignment: number;
  readonly title: string | null;
  readonly what: { readonly task: Task } | { readonly lesson: Pick<Lesson, 'title'> };
  /** The deadline for everyone without an extension, in milliseconds since 1970. */
  readonly until: number | null;
  readonly deadlines?: readonly SectionDeadline[];
  /** Students may still do the homework. */
  readonly open?: true;
}

export interface UploadedColumn extends Column, UploadSettings {
  readonly kind: 'upload';
  /** The column's marks were uploaded. */
  readonly uploaded: true;
}

/** A column whose marks are computed from students' work, rather than uploaded. */
export type WorkColumn = MeetingColumn | HomeworkColumn;
export type GradebookColumn = WorkColumn | UploadedColumn;

export interface ColumnTraits {
  /** Where its evidence is stored. Null if it has none. */
  readonly scope: Scope | null;
  readonly weight: number;
  /** One mark stands for both understanding and participation. */
  readonly hasOneMark: boolean;
  readonly isUngraded: boolean;
  /** It doesn't count towards the average, and no work is expected that would change this. */
  readonly isLeftOut: boolean;
  /** The column's date, and its rank among undated columns. Null if it has no position in the term's order. */
  readonly order: { readonly date: number | null; readonly rank: number } | null;
  readonly part?: MeetingColumn['part'];
}

export function columnTraits(column: WorkColumn): ColumnTraits & { readonly scope: Scope };
export function columnTraits(column: GradebookColumn): ColumnTraits;
export function columnTraits(column: GradebookColumn): ColumnTraits {
  const { leftOut = false, unmarked = false } = column;
  const usual = { weight: 1, hasOneMark: false, isUngraded: false, isLeftOut: leftOut || unmarked };
  switch (column.kind) {
    case 'meeting': {
      const { meeting, began, part, ungraded = false } = column;
      return { ...usual, scope: { meeting }, order: { date: began, rank: meeting }, isUngraded: ungraded, part };
    }
    case 'homework': {
      const { assignment, until, open } = column;
      const isLeftOut = leftOut || (unmarked && !open);
      return { ...usual, scope: { assignment }, order: { date: until, rank: assignment + 0.5 }, isLeftOut };
    }
    case 'upload':
      return { ...usual, scope: null, order: null, weight: column.weight, hasOneMark: true };
  }
}

export interface GradebookRow extends RecordView {
  /** By column, with the instructor's overrides. Null if the student was absent or never began the homework. */
  readonly marks: readonly (MarkPair | null)[];
  /** The cells that the instructor has adjusted, each with the marks that the server computed. */
  readonly adjusted?: Readonly<
    Record<ColumnId, { readonly adjustment: Adjustment; readonly computed: MarkPair | null }>
  >;
  /** The columns whose work is unfinished and not yet due. */
  readonly pending?: readonly ColumnId[];
  /** The meetings whose exit ticket counts only for other students. */
  readonly ungraded?: readonly ColumnId[];
  /** The homework that only other students were given, and what had ended before this one joined. */
  readonly unassigned?: readonly ColumnId[];
  /** The numbers of the meetings that the student came to, in a sitting that gave them no marks. */
  readonly attended?: readonly number[];
  readonly points?: UploadedPoints;
  /** The cells with two tries. */
  readonly conflicts?: Readonly<Record<ColumnId, Conflict>>;
}

export interface Conflict {
  /** Nobody has chosen among all its entries yet, so it is on the list of students who may be somebody else. */
  readonly flagged?: true;
  /** The earliest first. */
  readonly entries: readonly ConflictEntry[];
}

/** One pseudonym's work in a cell. */
export interface ConflictEntry {
  readonly who: string;
  /** The name under which it was done. */
  readonly name: string | null;
  /** When its try began, in milliseconds since 1970. */
  readonly at?: number;
  /** How many questions and tasks it has done, and of how many. */
  readonly done?: number;
  readonly size?: number;
  /** What this work earns by itself. */
  readonly marks: MarkPair | null;
  readonly counts?: true;
}

export interface Gradebook {
  readonly columns: readonly GradebookColumn[];
  readonly rows: readonly GradebookRow[];
  readonly gradeBy: MarkKind;
  /** Milliseconds until the next deadline changes what is pending. Null if there is none. */
  readonly staleIn: number | null;
  /** Only for a student who isn't verified: uploaded marks are left out, so an average of the rest would mislead. */
  readonly partial?: true;
}

export type GradeCellState =
  | 'marked'
  | 'overridden'
  | 'excused'
  | 'damaged'
  | 'incomplete'
  | 'missing'
  | 'pending'
  | 'ungraded'
  | 'unassigned';

export interface Cell {
  readonly state: GradeCellState;
  /** What is averaged and exported. Null is a blank. */
  readonly grade: number | null;
  readonly computed: number | null;
  readonly adjustment: Adjustment;
}

export function cellOf({ columns }: Gradebook, row: GradebookRow, index: number, kind: MarkKind): Cell {
  const column = columns[index];
  if (column === undefined) throw new RangeError(`The gradebook has no column ${index}`);
  const { adjustment = {}, computed: marks = row.marks[index] ?? null } = row.adjusted?.[column.id] ?? {};
  const isUngraded =
    kind === 'understanding' && (columnTraits(column).isUngraded || row.ungraded?.includes(column.id) === true);
  const computed = isUngraded ? null : (marks?.[kind] ?? null);
  const cell = (state: GradeCellState, grade: number | null): Cell => ({ state, grade, computed, adjustment });
  const override = adjustment[kind];
  if (adjustment.excused) return cell('excused', null);
  if (override !== undefined) return cell('overridden', override);
  if (row.damaged) return cell('damaged', null);
  if (row.unassigned?.includes(column.id)) return cell('unassigned', null);
  if (isUngraded) return cell('ungraded', null);
  if (row.pending?.includes(column.id)) return cell('pending', null);
  if (marks === null) return cell('missing', 0);
  if (kind === 'participation' && marks.allExcused) return cell('excused', null);
  return kind === 'understanding' && 'incomplete' in marks ? cell('incomplete', 0) : cell('marked', computed);
}

/** A meeting's continuation has the meeting's conflict. */
export function conflictAt({ conflicts }: GradebookRow, column: GradebookColumn): Conflict | undefined {
  if (column.kind !== 'meeting') return conflicts?.[column.id];
  return column.part === 'legacy' ? undefined : conflicts?.[meetingColumnId(column.meeting)];
}

export function isFlagged({ columns }: Gradebook, row: GradebookRow, index: number): boolean {
  const column = columns[index];
  return column !== undefined && conflictAt(row, column)?.flagged === true;
}

export const isCounted = ({ leftOut, unmarked }: GradebookColumn): boolean => !leftOut && !unmarked;

/** A mark or an average below this calls for attention. */
export const LOW_MARK = 50;

/** Whether the student's average is below 50, or their last two dated marks that count are both 0. */
export function isFallingBehind(book: Gradebook, row: GradebookRow): boolean {
  const { columns, gradeBy } = book;
  const grades = columns
    .flatMap((column, i) => {
      const date = columnTraits(column).order?.date ?? null;
      const { grade } = cellOf(book, row, i, gradeBy);
      return grade === null || date === null || !isCounted(column) ? [] : { date, grade };
    })
    .toSorted((a, b) => b.date - a.date);
  return (averageOf(book, row, gradeBy) ?? 100) < LOW_MARK || (grades[0]?.grade === 0 && grades[1]?.grade === 0);
}

/** The columns in which the student has 0 for not coming, or for doing too little to be marked. */
export function missedColumns(book: Gradebook, row: GradebookRow): readonly GradebookColumn[] {
  return book.columns.filter(
    (column, i) => isCounted(column) && ['missing', 'incomplete'].includes(cellOf(book, row, i, book.gradeBy).state),
  );
}

export function countedColumns(book: Gradebook, kind: MarkKind): readonly number[] {
  return book.columns.flatMap((column, i) => {
    const isBlank = (row: GradebookRow): boolean => cellOf(book, row, i, kind).grade === null;
    return !isCounted(column) || (columnTraits(column).isUngraded && book.rows.every(isBlank)) ? [] : [i];
  });
}

/** Only an uploaded column can have a weight other than 1, and a blank doesn't count. */
export function weightedTotalOf(book: Gradebook, row: GradebookRow, kind: MarkKind): { sum: number; weights: number } {
  let sum = 0;
  let weights = 0;
  for (const [i, column] of book.columns.entries()) {
    const { grade } = cellOf(book, row, i, kind);
    if (grade === null || !isCounted(column)) continue;
    const { weight } = columnTraits(column);
    sum += weight * grade;
    weights += weight;
  }
  return { sum, weights };
}

/** Null if nothing counts. */
export function averageOf(book: Gradebook, row: GradebookRow, kind: MarkKind): number | null {
  const { sum, weights } = weightedTotalOf(book, row, kind);
  return weights === 0 ? null : Math.round(sum / weights);
}

export type HomeworkStatus = 'done' | 'begun' | 'not-begun' | 'excused';

/** How far a student has got with the homework in this column. Null if they weren't given it. A mark that was entered by hand ends it. */
export function homeworkStatusOf(book: Gradebook, row: GradebookRow, index: number): HomeworkStatus | null {
  const { state, computed, adjustment } = cellOf(book, row, index, 'participation');
  if (computed === 100 || MARK_KINDS.some((kind) => adjustment[kind] !== undefined)) return 'done';
  if (state === 'excused') return 'excused';
  if (state === 'unassigned' || state === 'damaged') return null;
  return computed === null ? 'not-begun' : 'begun';
}
