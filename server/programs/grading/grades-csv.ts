/** The table that `grade` writes. docs/reference/lab-submissions.md describes the columns. */
import { escapeFormulas } from '#shared/files/csv.ts';
import { areasOf, type Role } from '#shared/learning/lab/role.ts';
import type { ProgramMark } from './grade-submission.ts';
import type { Submission } from './layouts.ts';

/** A row shows the first of these that one of its roles has, so what needs attention comes first. */
const STATUSES = ['ungraded', 'unopened', 'unclear', 'timeout', 'error', 'missing', 'failed', 'passed'] as const;

export interface GradeRecord {
  readonly submission: Omit<Submission<unknown>, 'parts'>;
  readonly marks: readonly ProgramMark[];
}

export type GradeRow = Readonly<Record<string, string>>;

export const statusOf = ({ marks }: GradeRecord): ProgramMark['status'] =>
  STATUSES.find((status) => marks.some((mark) => mark.status === status)) ?? 'ungraded';

export function totalScoreOf({ marks }: GradeRecord): number | null {
  if (marks.some(({ scores }) => scores === null)) return null;
  return marks.flatMap(({ role, scores }) => areasOf(role).filter((area) => scores?.[area] === 1)).length;
}

export const maxScoreOf = ({ marks }: GradeRecord): number => marks.flatMap(({ role }) => areasOf(role)).length;

const GROUP_NOTE = 'This looks like a group, and the download lists no members. Make sure that each has a row.';

export const reasonOf = ({ submission, marks }: GradeRecord): string =>
  [reasonIn(marks), submission.seemsGroup === true ? GROUP_NOTE : ''].filter(Boolean).join(' ');

function reasonIn(marks: readonly ProgramMark[]): string {
  const [first] = marks;
  if (marks.every(({ reason }) => reason === first?.reason)) return first?.reason ?? '';
  return marks.flatMap(({ role, reason }) => (reason === '' ? [] : `${role.name}: ${reason}`)).join(' ');
}

/** Students choose these texts, and a control character must reach neither a terminal nor a cell. */
export const oneLine = (text: string): string => text.replaceAll(/\p{Cc}+/gu, ' ');

export const scoreColumnsOf = (role: Role): string[] => areasOf(role).map((area) => `${role.name}_${area}`);

/** New columns go at the end, because scripts may count them. */
export function columnsFor(roles: readonly Role[]): string[] {
  const perRole = (names: readonly string[]): string[] =>
    roles.flatMap((role) => names.map((name) => `${role.name}_${name}`));
  return [
    'submission',
    'total',
    'max',
    'status',
    ...roles.flatMap(scoreColumnsOf),
    'rules',
    'reason',
    'remarks',
    'seed',
    ...perRole(['status', 'feedback', 'record']),
    'name',
    'id',
    'email',
    'late',
    'edited',
    'computed_total',
  ];
}

/** One row for each student of the submission. `pathOf` gives the path of a file in the submission's feedback. */
export function gradeRowsOf(result: GradeRecord, seed: string, pathOf: (file: string) => string): GradeRow[] {
  const { submission, marks } = result;
  const total = totalScoreOf(result) ?? '';
  const shared = {
    submission: submission.name,
    total,
    max: maxScoreOf(result),
    status: statusOf(result),
    seed,
    reason: reasonOf(result),
    late: submission.isLate ? 'late' : '',
    edited: '',
    computed_total: total,
    rules: marks.flatMap(({ rules = [] }) => rules).join(' '),
    remarks: marks.flatMap(({ remarks = [] }) => remarks).join(' '),
    ...Object.fromEntries(
      marks.flatMap(({ role, status, scores, feedback, record }): [string, string | number][] => [
        ...areasOf(role).map((area): [string, string | number] => [`${role.name}_${area}`, scores?.[area] ?? '']),
        [`${role.name}_status`, status],
        [`${role.name}_feedback`, feedback === undefined ? '' : pathOf(`${role.name}.txt`)],
        [`${role.name}_record`, record === undefined ? '' : pathOf(`${role.name}.jsonl`)],
      ]),
    ),
  };
  const cellOf = (value: string | number): string => escapeFormulas(oneLine(String(value)));
  return submission.students.map((student) =>
    Object.fromEntries(Object.entries({ ...shared, ...student }).map(([column, value]) => [column, cellOf(value)])),
  );
}
