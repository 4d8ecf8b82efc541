/** What a sheet of marks, or a corrected scale, would do to each student. The preview and the request both come from it. */
import {
  cellOf,
  type Cell,
  type Gradebook,
  type GradebookRow,
  type UploadedColumn,
} from '#shared/class/marks/gradebook.ts';
import { HIGHEST_BONUS } from '#shared/class/evidence/mark-pair.ts';
import {
  percentOf,
  inferPoints,
  withBonus,
  type Bonus,
  type UploadedMark,
} from '#shared/class/marks/uploaded-marks.ts';
import { missingMarksIn, type MissingMarks, type MissingMarkChoice } from './gaps.ts';
import { isUsableMark, type ParsedScore } from './marks-sheet.ts';
import type { MarkMatch } from './match-marks.ts';

/** What becomes of the marks that a sheet lacks: they keep their points or their percentages, or they are removed. */
export type EarlierMarksChoice = 'points' | 'percent' | 'remove';

export interface UploadChoices {
  bonus?: Bonus | undefined;
  earlier?: EarlierMarksChoice | undefined;
  /** The instructor's answers, by gap key. */
  gaps?: Readonly<Record<string, MissingMarkChoice>>;
}

export interface UploadChange {
  readonly student: GradebookRow;
  /** The student's cell as it is now. Null in a new column. */
  readonly cell: Cell | null;
  /** True if the student gets a mark or an excuse, from their row or from the answer for their gap. */
  readonly isGiven: boolean;
  /** Null if the mark isn't recomputed. */
  readonly score: ParsedScore | null;
  readonly after: number | 'excused' | null;
}

export interface MarksUploadPreview {
  /** One for each student. */
  readonly changes: readonly UploadChange[];
  readonly gaps: readonly MissingMarks[];
  /** The counts of marks above the maximum, of those that are too high for a bonus, and of earlier marks that the sheet lacks. */
  readonly bonuses: number;
  readonly tooHigh: number;
  readonly earlier: number;
  /** Some of those earlier marks are on another scale. */
  readonly hasTwoScales: boolean;
  /** The fields of the upload request. Null while the instructor still has a question to answer. */
  readonly sheet: { readonly marks: readonly UploadedMark[]; readonly outOf: number; readonly bonus?: Bonus } | null;
}

export function previewUpload(
  book: Gradebook,
  column: UploadedColumn | undefined,
  matches: readonly MarkMatch[],
  outOf: number,
  { bonus, earlier, gaps: filled = {} }: UploadChoices,
): MarksUploadPreview {
  const given = new Map(
    matches.flatMap(({ student, problem, mark }) =>
      student && !problem && isUsableMark(mark) ? [[student.record, mark]] : [],
    ),
  );
  const isNewScale = column !== undefined && outOf !== (column.outOf ?? 100);
  const entries = book.rows.map((student) => {
    const cell = column ? cellOf(book, student, book.columns.indexOf(column), book.gradeBy) : null;
    const before = cell?.computed ?? null;
    const stored = student.points?.[column?.id ?? ''];
    const points = before === null || stored === null ? null : (stored ?? inferPoints(before, column?.outOf));
    return { student, cell, before, points, keepsMark: before !== null && earlier !== 'remove' };
  });
  const gaps = missingMarksIn(entries, matches, filled);
  const fillings = new Map(gaps.flatMap(({ students, answer }) => students.map((one) => [one, answer] as const)));
  const rows = entries.map((entry) => {
    const filling = fillings.get(entry.student);
    return { ...entry, mark: given.get(entry.student.record) ?? (filling === 'none' ? undefined : filling) };
  });

  const outcomeOf = ({ before, points, mark }: (typeof rows)[number]): Outcome => {
    if (mark === 'excused') return { score: null, after: mark, sent: { mark } };
    if (mark === 'zero') return { score: null, after: 0, sent: { mark: 0, points: null } };
    if (mark !== undefined) {
      const after = withBonus(mark.percent, bonus ?? 'keep');
      return { score: mark, after, sent: { mark: after, points: mark.isAbsolute ? null : mark.points } };
    }
    if (earlier === 'remove') return { score: null, after: null, sent: { mark: null } };
    if (!isNewScale) return { score: null, after: before };
    // Students without a mark are listed too, so that a colleague's upload on the old scale is noticed.
    if (earlier !== 'points' || points === null)
      return { score: null, after: before, sent: { mark: before, points: null } };
    const score = { points, outOf, percent: percentOf(points, outOf), isAbsolute: false };
    return { score, after: bonus === 'cap' ? withBonus(score.percent) : score.percent, sent: { mark: 'rescaled' } };
  };

  const changes = rows.map((row) => ({ ...row, ...outcomeOf(row), isGiven: row.mark !== undefined }));
  const above = (limit: number): number => changes.filter(({ score }) => score && score.percent > limit).length;
  const bonuses = above(100);
  const tooHigh = above(HIGHEST_BONUS);
  // Removing an earlier mark can leave a gap that is then filled. It still counts here, so the question about earlier marks stays.
  const kept = changes.filter(
    ({ student, isGiven, before }) =>
      before !== null && (!isGiven || (earlier === 'remove' && !given.has(student.record))),
  );
  const hasTwoScales = isNewScale && kept.some(({ points }) => points !== null);
  const isOpen =
    tooHigh > 0 ||
    gaps.some(({ answer }) => answer === undefined) ||
    (bonuses > 0 && bonus === undefined) ||
    (hasTwoScales && earlier === undefined);
  const marks = changes.flatMap(({ student, sent, before }) =>
    sent ? { record: student.record, ...sent, seen: before } : [],
  );
  const sheet = isOpen ? null : { marks, outOf, ...(bonus && { bonus }) };
  return { changes, gaps, bonuses, tooHigh, earlier: kept.length, hasTwoScales, sheet };
}

interface Outcome extends Pick<UploadChange, 'score' | 'after'> {
  readonly sent?: Pick<UploadedMark, 'mark' | 'points'>;
}
