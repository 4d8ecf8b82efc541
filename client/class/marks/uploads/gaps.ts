/** The students for whom a sheet has no number. Only the instructor knows whether they missed the work or were let off. */
import { grouped } from '#shared/class/base/collections.ts';
import type { Cell, GradebookRow } from '#shared/class/marks/gradebook.ts';
import { plainText } from '#shared/engine/room/typed-text.ts';
import { missingMarkKind } from './marks-sheet.ts';
import type { MarkMatch } from './match-marks.ts';

export type MissingMarkChoice = 'zero' | 'excused' | 'none';

/** The students who have the same text in place of a mark, or who have no row. */
export interface MissingMarks {
  readonly key: string;
  readonly kind: 'blank' | 'word' | 'unlisted';
  readonly written: string;
  readonly students: readonly GradebookRow[];
  readonly answer: MissingMarkChoice | undefined;
}

interface Entry {
  readonly student: GradebookRow;
  /** Null in a new column. */
  readonly cell: Cell | null;
  /** They have an earlier mark, which stays unless the sheet replaces it. */
  readonly keepsMark: boolean;
}

const UNLISTED = { key: 'unlisted', kind: 'unlisted', written: '' } as const;

export function missingMarksIn(
  entries: readonly Entry[],
  matches: readonly MarkMatch[],
  answers: Readonly<Record<string, MissingMarkChoice>>,
): readonly MissingMarks[] {
  const rowsOf = grouped(matches, ({ student }) => (student ? [student.record] : []));
  const found = entries.flatMap(({ student, cell, keepsMark }) => {
    const gap = gapOf(rowsOf.get(student.record) ?? []);
    // A blank or missing row never replaces an existing mark, override or excuse.
    const isSettled = keepsMark || cell?.state === 'overridden' || cell?.state === 'excused';
    return gap === null || (isSettled && gap.kind !== 'word') ? [] : [{ ...gap, student }];
  });
  const isUpdate = entries.some(({ cell }) => cell !== null);
  return [...grouped(found, ({ key }) => [key])]
    .map(([key, all]): MissingMarks => {
      const { kind, written } = all[0] ?? UNLISTED;
      // When a column is updated, students who aren't in the sheet are left unchanged by default.
      const answer = answers[key] ?? (isUpdate && kind === 'unlisted' ? 'none' : undefined);
      return { key, kind, written, students: all.map(({ student }) => student), answer };
    })
    .sort((a, b) => Number(a.kind === 'unlisted') - Number(b.kind === 'unlisted'));
}

/** Null if one of a student's rows has a mark, or something that may be a mistyped one. */
function gapOf(rows: readonly MarkMatch[]): Pick<MissingMarks, 'key' | 'kind' | 'written'> | null {
  if (rows.some((row) => missingMarkKind(row) === null)) return null;
  const row = rows.find((one) => missingMarkKind(one) === 'word') ?? rows[0];
  if (row === undefined) return UNLISTED;
  return {
    key: `"${plainText(row.written).toLowerCase()}"`,
    kind: missingMarkKind(row) ?? 'blank',
    written: row.written,
  };
}

/** Whether the answer for one of these gaps decides what becomes of the row. */
export function isAmongMissing({ student }: MarkMatch, gaps: readonly MissingMarks[]): boolean {
  return gaps.some(({ students }) => students.some(({ record }) => record === student?.record));
}
