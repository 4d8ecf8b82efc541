/** docs/reference/exports.md describes every column of every CSV export. */
import { readFileSync } from 'node:fs';
import path from 'node:path';
import { expect, test, vi } from 'vitest';
import { PROTOCOLS } from '#shared/protocols/registry.ts';
import { fetchDetailColumns } from '#client/class/marks/exports/column-details.ts';
import { gradeFile } from '#client/class/marks/exports/grade-files.ts';
import { attemptsCsv } from '#client/class/marks/exports/attempts-csv.ts';
import { actRowsCsv } from '#client/class/meetings/games/acts-csv.ts';
import type { LessonAssignmentView } from '#shared/wire/class-view.ts';
import { BYTE_ORDER_MARK } from '#shared/files/csv.ts';
import { dashboardView } from '../../support/dashboard.ts';
import { bookOf, homework, meeting, row } from '../../support/gradebook.ts';

const docs = readFileSync(path.join(import.meta.dirname, '../../../../docs/reference/exports.md'), 'utf8');
/** The columns of each table that explains an export. */
const tables = docs
  .split('| Column | Description |\n')
  .slice(1)
  .map((table) => {
    const rows = table.slice(0, table.indexOf('\n\n')).split('\n').slice(1);
    return rows.flatMap((row) => [...(row.split('|')[1] ?? '').matchAll(/`(\w+)`/g)].map(([, column]) => column));
  });

const book = bookOf([row('Ann', { section: 'Lab A' })], [meeting(1), homework(1)]);
const sheet = (column: string, details?: object) =>
  gradeFile(book, { format: 'spreadsheet', code: 'C', columns: [column], details }).text.split('\r')[0];
const request = () => Promise.resolve({ ok: true, standings: {}, marks: {}, counted: {}, sessions: [], attempts: [] });
const dashboard = dashboardView({ assignments: [{ assignment: 1, lesson: { questions: 1 } }] });
const detailed = await Promise.all(
  book.columns.map(async (one) => sheet(one.id, await fetchDetailColumns(PROTOCOLS, request, dashboard, one))),
);

test.each([
  ['attempts', attemptsCsv({} as LessonAssignmentView, [], true)],
  ['acts', actRowsCsv(PROTOCOLS, [], new Map())],
  ['term', sheet('meeting_1')],
  ['meeting or homework', detailed.join(',')],
])('every column of the exported %s is explained, and no other', (_, csv) => {
  // The manual gives one concept's standing as an example.
  const columns = [...new Set(csv.replaceAll(/\w+_standing/g, 'majorities_standing').match(/\w+/g))].sort();
  // The roster's identifiers are exported only if it has them.
  const isExported = (column = '') => columns.includes(column) || !['id', 'email', 'username'].includes(column);
  expect(tables.map((table) => table.filter(isExported).sort())).toContainEqual(columns);
});

test.each(['Spreadsheet', 'Moodle', 'Canvas'])('the manual gives the byte order mark and separator of: %s', (name) => {
  vi.spyOn(navigator, 'language', 'get').mockReturnValueOnce('de');
  const { text } = gradeFile(book, { format: name.toLowerCase(), code: 'C', columns: ['meeting_1'] });
  vi.restoreAllMocks();
  const [, , mark, separator] = new RegExp(`^\\| [^|]*${name}.*`, 'm').exec(docs)?.[0].split(/ ?\| ?/) ?? [];
  expect(mark).toBe(text.startsWith(BYTE_ORDER_MARK) ? 'Yes' : 'No');
  expect(separator?.includes('semicolon')).toBe(text.includes(';'));
});
