/** The table that `grade` writes. docs/grading.md describes the columns. */
import path from 'node:path';
import Papa from 'papaparse';
import { BYTE_ORDER_MARK, FORMULA } from '../../../shared/files/csv.ts';
import { AREAS } from '../../../shared/paxos/programs/check.ts';
import type { Role } from '../../../shared/paxos/programs/games.ts';
import type { Mark } from './grade-submission.ts';

/** A row shows the first of these that one of its roles has, so what needs attention comes first. */
const STATUSES = ['ungraded', 'unopened', 'unclear', 'timeout', 'error', 'missing', 'failed', 'passed'] as const;

export interface Row {
  readonly name: string;
  readonly marks: readonly Mark[];
}

export const statusOf = ({ marks }: Row): Mark['status'] =>
  STATUSES.find((status) => marks.some((mark) => mark.status === status)) ?? 'ungraded';

export function totalOf({ marks }: Row): number | null {
  if (marks.some(({ scores }) => scores === null)) return null;
  return marks.flatMap(({ scores }) => AREAS.filter((area) => scores?.[area] === 1)).length;
}

export const maximumOf = ({ marks }: Row): number => marks.length * AREAS.length;

function reasonOf({ marks }: Row): string {
  const [first] = marks;
  if (marks.every(({ reason }) => reason === first?.reason)) return first?.reason ?? '';
  return marks.flatMap(({ role, reason }) => (reason === '' ? [] : `${role}: ${reason}`)).join(' ');
}

/** Students choose these texts, and a control character must reach neither a terminal nor a cell. */
export const oneLine = (text: string): string => text.replaceAll(/\p{Cc}+/gu, ' ');

export const isGradesCsv = (text: string): boolean => /^\uFEFF?submission,total,/.test(text);

/** Paths are relative to `folder`, which holds the file. */
export function gradesCsv(rows: readonly Row[], roles: readonly Role[], seed: string, folder: string): string {
  const perRole = (names: readonly string[]): string[] =>
    roles.flatMap((role) => names.map((name) => `${role}_${name}`));
  const columns = [
    ...['submission', 'total', 'max', 'status', ...perRole(AREAS), 'rules', 'reason', 'remarks', 'seed'],
    ...perRole(['status', 'feedback', 'record']),
  ];
  const relative = (file: string | undefined): string => (file === undefined ? '' : path.relative(folder, file));
  const cellsOf = (row: Row): Record<string, string | number> => ({
    ...{ submission: oneLine(row.name), total: totalOf(row) ?? '', max: maximumOf(row), status: statusOf(row), seed },
    rules: row.marks.flatMap(({ rules = [] }) => rules).join(' '),
    reason: oneLine(reasonOf(row)),
    remarks: row.marks.flatMap(({ remarks = [] }) => remarks).join(' '),
    ...Object.fromEntries(
      row.marks.flatMap(({ role, status, scores, feedback, record }): [string, string | number][] => [
        ...AREAS.map((area): [string, string | number] => [`${role}_${area}`, scores?.[area] ?? '']),
        [`${role}_status`, status],
        [`${role}_feedback`, relative(feedback)],
        [`${role}_record`, relative(record)],
      ]),
    ),
  });
  // An LMS expects commas, whatever the language of the machine.
  return BYTE_ORDER_MARK + Papa.unparse({ fields: columns, data: rows.map(cellsOf) }, { escapeFormulae: FORMULA });
}
