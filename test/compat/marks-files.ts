/** Exports all the marks of the class in `scenario-marks.ts`, as the dashboard's buttons do. */
import { readFileSync } from 'node:fs';
import path from 'node:path';
import type { DashboardView } from '#shared/wire/class-view.ts';
import type { RequestName, Requests } from '#shared/wire/schemas.ts';
import type { Answer } from '#shared/wire/wire.ts';
import { RETURN_VISIT, type Driver } from './driver.ts';
import type { ExportCode } from './exports.ts';
import { tokenOf } from './recording.ts';
import type { MarkedClass } from './scenario-marks-devices.ts';
import { DEADLINE } from './scenario-marks.ts';
import { MARKS_FOLDER } from './transcript.ts';

/** The marks are exported twice. */
export const DAYS = { 'before the deadline': RETURN_VISIT, 'after the deadline': DEADLINE + 86_400_000 };

export type Files = Record<string, string>;

/** It has `devices` from 0.11.0 on. */
interface StoredClass extends Partial<MarkedClass> {
  readonly code: string;
  /** Only in 0.12.0: the tokens of each student's worksheets and attempts, under keys such as `phone homework_15`. An attempt has a room. */
  readonly work?: Record<string, Record<string, { readonly token: string; readonly room?: string }>>;
  readonly files: Record<keyof typeof DAYS, Files>;
}

/** What `record-marks.ts` writes beside a stored class. */
export interface StoredMarks extends StoredClass {
  /** The classes of `scenario-marks-access.ts`, by their instructors' names. Only from 0.12.0 on. */
  readonly restricted?: Record<string, StoredClass>;
}

export const storedMarks = (commit: string) =>
  JSON.parse(readFileSync(path.join(MARKS_FOLDER, `${commit}.json`), 'utf8')) as StoredMarks;

export type Dashboard = Awaited<ReturnType<typeof dashboardAt>>;

export async function dashboardAt(driver: Driver, code: string, who = 'teacher') {
  const request = async <Name extends RequestName>(name: Name, payload: Requests[Name]) => {
    const answer = (await driver.perform({ who, request: name, payload })).answer as Answer<Name>;
    if (!answer.ok) throw new Error(`${name}: ${JSON.stringify(answer)}`);
    return answer as Extract<Answer<Name>, { ok: true }>;
  };
  const desk = (await request('enterClass', { code, token: tokenOf(who) })).class as DashboardView;
  return { request, desk };
}

export async function marksFiles(page: ExportCode, { request, desk }: Dashboard): Promise<Files> {
  const { gradebook } = await request('gradebook', {});
  const { code } = desk;
  const columns = gradebook.columns.map(({ id }) => id);
  const counted = page.countedColumns(gradebook, gradebook.gradeBy).map((i) => columns[i] ?? '');
  const files: Files = {};
  for (const gradeBy of ['understanding', 'participation'] as const)
    files[gradeBy] = page.gradeFile({ ...gradebook, gradeBy }, { format: 'spreadsheet', code, columns }).text;
  for (const format of ['moodle', 'canvas'] as const)
    files[format] = page.gradeFile(gradebook, { format, code, columns: counted, keepsBonus: true }).text;
  for (const column of gradebook.columns) {
    // An uploaded column has no breakdown.
    if ('uploaded' in column) continue;
    const details = await page.fetchDetailColumns(page.ALL_PROTOCOLS, request, desk, column);
    if (!details.ok) throw new Error(`${column.id}: ${details.code}`);
    files[column.id] = page.gradeFile(gradebook, { format: 'spreadsheet', code, columns: [column.id], details }).text;
  }
  const students = page.indexByAlias(gradebook.rows);
  for (const homework of desk.assignments) {
    if ('task' in homework) continue;
    const { attempts } = await request('results', { assignment: homework.assignment });
    files[`attempts_${homework.assignment}`] = page.attemptsCsv(homework, page.withStudents(attempts, students), true);
  }
  return files;
}
