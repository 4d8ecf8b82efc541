/** Runs `grade` as an instructor whose home folder holds the submissions. */
import { execFile } from 'node:child_process';
import { readFileSync } from 'node:fs';
import path from 'node:path';
import { promisify } from 'node:util';
import Papa from 'papaparse';
import { CLI } from '../server-process.ts';
import { LAB_ENV, PATIENT } from './cli.ts';

/** Grades the acceptors in the folder `in`, and returns each submission's row and feedback by its name. */
export async function gradedAt(home, options = [], variables = {}) {
  const env = { ...LAB_ENV, HOME: home, ...variables };
  const args = [...CLI, 'grade', 'acceptor', 'in', ...PATIENT, ...options];
  await promisify(execFile)(process.execPath, args, { cwd: home, env });
  const read = (file) => readFileSync(path.join(home, file), 'utf8');
  const rows = Papa.parse(read('grades.csv'), { header: true, skipEmptyLines: true }).data;
  const feedbackOf = ({ acceptor_feedback: file }) => (file === '' ? '' : read(file));
  return Object.fromEntries(rows.map((row) => [row.submission, { ...row, feedback: feedbackOf(row) }]));
}
