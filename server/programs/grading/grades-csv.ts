/** The table that `grade` writes. docs/reference/lab-submissions.md describes the columns. */
import { FORMULA } from '../../../shared/files/csv.ts';
import { AREAS } from '../../../shared/protocols/paxos/programs/check.ts';
import type { Role } from '../../../shared/protocols/paxos/programs/games.ts';
import type { Mark } from './grade-submission.ts';
import type { Submission } from './layouts.ts';

/** A row shows the first of these that one of its roles has, so what needs attention comes first. */
const STATUSES = ['ungraded', 'unopened', 'unclear', 'timeout', 'error', 'missing', 'failed', 'passed'] as const;

export interface Result {
  readonly submission: Omit<Submission<unknown>, 'parts'>;
  readonly marks: readonly Mark[];
}

/** Each cell's text by its column's heading. */
export type Row = Readonly<Record<string, string>>;

export const statusOf = ({ marks }: Result): Mark['status'] =>
  STATUSES.find((status) => marks.some((mark) => mark.status === status)) ?? 'ungraded';

export function totalOf({ marks }: Result): number | null {
  if (marks.some(({ scores }) => scores === null)) return null;
  return marks.flatMap(({ scores }) => AREAS.filter((area) => scores?.[area] === 1)).length;
}

export const maximumOf = ({ marks }: Result): number => marks.length * AREAS.length;

const GROUP_NOTE = 'This looks like a group, and the download lists no members. Make sure that each has a row.';

export const reasonOf = ({ submission, marks }: Result): string =>
  [reasonIn(marks), submission.seemsGroup === true ? GROUP_NOTE : ''].filter(Boolean).join(' ');

function reasonIn(marks: readonly Mark[]): string {
  const [first] = marks;
  if (marks.every(({ reason }) => reason === first?.reason)) return first?.reason ?? '';
  return marks.flatMap(({ role, reason }) => (reason === '' ? [] : `${role}: ${reason}`)).join(' ');
}

/** Students choose these texts, and a control character must reach neither a terminal nor a cell. */
export const oneLine = (text: string): string => text.replaceAll(/\p{Cc}+/gu, ' ');

/** New columns go at the end, because scripts may count them. */
export function columnsFor(roles: readonly Role[]): string[] {
  const perRole = (names: readonly string[]): string[] =>
    roles.flatMap((role) => names.map((name) => `${role}_${name}`));
  return [
    ...['submission', 'total', 'max', 'status', ...perRole(AREAS), 'rules', 'reason', 'remarks', 'seed'],
    ...perRole(['status', 'feedback', 'record']),
    ...['name', 'id', 'email', 'late', 'edited', 'computed_total'],
  ];
}

/** One row for each student of the submission. `pathOf` gives the path of a file in the submission's feedback. */
export function rowsOf(result: Result, seed: string, pathOf: (file: string) => string): Row[] {
  const { submission, marks } = result;
  const total = totalOf(result) ?? '';
  const shared = {
    ...{ submission: submission.name, total, max: maximumOf(result), status: statusOf(result), seed },
    ...{ reason: reasonOf(result), late: submission.isLate ? 'late' : '', edited: '', computed_total: total },
    rules: marks.flatMap(({ rules = [] }) => rules).join(' '),
    remarks: marks.flatMap(({ remarks = [] }) => remarks).join(' '),
    ...Object.fromEntries(
      marks.flatMap(({ role, status, scores, feedback, record }): [string, string | number][] => [
        ...AREAS.map((area): [string, string | number] => [`${role}_${area}`, scores?.[area] ?? '']),
        [`${role}_status`, status],
        [`${role}_feedback`, feedback === undefined ? '' : pathOf(`${role}.txt`)],
        [`${role}_record`, record === undefined ? '' : pathOf(`${role}.jsonl`)],
      ]),
    ),
  };
  const cellOf = (value: string | number): string => oneLine(String(value)).replace(FORMULA, "'$&");
  return submission.students.map((student) =>
    Object.fromEntries(Object.entries({ ...shared, ...student }).map(([column, value]) => [column, cellOf(value)])),
  );
}
