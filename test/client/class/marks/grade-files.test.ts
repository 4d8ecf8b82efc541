/** Grades as files. LibreOffice opens them, where it is installed: a spreadsheet must find the same cells in them. */
import { execFileSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import Papa from 'papaparse';
import { describe, expect, test } from 'vitest';
import { fetchDetailColumns } from '#client/class/marks/exports/column-details.ts';
import { gradeFile, type GradeFileOptions } from '#client/class/marks/exports/grade-files.ts';
import type { ColumnRole } from '#client/class/people/roster/roster-columns.ts';
import { parseRoster } from '#client/class/people/roster/roster.ts';
import type { Gradebook, GradebookRow } from '#shared/class/marks/gradebook.ts';
import { marksOf } from '#shared/class/evidence/work-marks.ts';
import { CONCEPTS } from '#shared/protocols/paxos/questions/concepts.ts';
import { PROTOCOLS } from '#shared/protocols/registry.ts';
import { isInstalled } from '../../../../tools/programs.ts';
import { temporaryFolder } from '../../../support/temporary-folder.ts';
import { dashboardView } from '../../support/dashboard.ts';
import { bookOf, homework, meeting, row, TERM } from '../../support/gradebook.ts';

const fileOf = (format: GradeFileOptions['format'], book: Gradebook, rest: Partial<GradeFileOptions> = {}) =>
  gradeFile(book, { format, code: 'C', columns: book.columns.map(({ id }) => id), ...rest });
const cells = (csv: string) => Papa.parse<string[]>(csv.replace(/^\uFEFF/, '')).data;
const records = (csv: string) => Papa.parse<Record<string, string>>(csv.slice(1), { header: true }).data;

/** The students' lines, and who is left out and why. */
function exported(format: 'moodle' | 'canvas', ...rows: readonly GradebookRow[]) {
  const { text, omissions } = fileOf(format, bookOf(rows));
  const lines = text.split('\r\n').slice(format === 'canvas' ? 2 : 1);
  return { lines, omitted: omissions.map(({ row: { name }, why }) => `${name}: ${why}`) };
}

const NO_DETAILS = { columns: [], cellsOf: () => ({}) };

test.each([
  ['spreadsheet', {}],
  ['spreadsheet', { details: { ...NO_DETAILS, standings: NO_DETAILS } }],
  ['moodle', {}],
  ['canvas', {}],
])('rows keep the roster’s order: %s %o', (format, rest) => {
  const names = ['Zoe', '王本', 'Ann', 'Mia'];
  const book = bookOf(names.map((name, i) => row(name, { id: `id-${i}` })));
  const ids = fileOf(format, book, rest).text.match(/id-\d/g);
  expect([...new Set(ids)]).toEqual(['id-0', 'id-1', 'id-2', 'id-3']);
});

describe('for Moodle', () => {
  test('overrides count, missed work is 0, and excused, ungraded or pending work is blank', () => {
    expect(fileOf('moodle', TERM).text.split('\r\n')).toEqual([
      'ID number,Three Armies C meeting 1,Three Armies C meeting 2,Three Armies C meeting 3,Three Armies C homework 1',
      '0014,0,0,,',
      '0012,90,,,80',
    ]);
  });

  test('only the chosen columns are exported, and a custom heading is used only when there is a single column', () => {
    const one = { columns: ['homework_1'] };
    expect(fileOf('moodle', TERM, one).text).toBe('ID number,Three Armies C homework 1\r\n0014,\r\n0012,80');
    expect(cells(fileOf('moodle', TERM, { ...one, title: '18 questions' }).text)[0]?.[1]).toBe('18 questions');
    expect(fileOf('moodle', TERM, { title: '18 questions' }).text).not.toContain('questions');
  });

  test('the identifier is the one that works for the most students, and the email address in a tie', () => {
    const by = (...rows: GradebookRow[]) => fileOf('moodle', bookOf(rows)).mapBy;
    expect(by(row('A', { id: '1', email: 'a@x.edu' }))).toBe('Email address');
    expect(by(row('A', { username: 'a' }), row('B', { username: 'b', email: 'b@x.edu' }))).toBe('Username');
    expect(by(row('A', { id: '1', email: 'home@x.edu' }), row('B', { id: '2', email: 'HOME@x.edu' }))).toBe(
      'ID number',
    );
    expect(by(row('A', { id: '1', email: '+a@x.edu' }))).toBe('ID number');
  });

  test('a student whom Moodle could not identify is left out, with the reason', () => {
    const emails = { A: 'a@x.edu', B: '+b@x.edu', C: null, D: 'home@x.edu', E: 'HOME@x.edu' };
    const rows = Object.entries(emails).map(([name, email]) => row(name, { email }));
    expect(exported('moodle', ...rows, row('F', { key: undefined }))).toEqual({
      lines: ['a@x.edu,50'],
      omitted: ['B: unsafe', 'C: missing', 'D: shared', 'E: shared', 'F: unlisted'],
    });
  });
});

describe('for Canvas', () => {
  test('the file has a Points Possible row, only students on the roster, and EX for excused work', () => {
    expect(cells(fileOf('canvas', TERM, { columns: ['meeting_2'], title: 'Week 3 (12)' }).text)).toEqual([
      ['Student', 'ID', 'SIS User ID', 'SIS Login ID', 'Section', 'Week 3 12'],
      ['    Points Possible', '', '', '', '', '100'],
      ['Zoe', '', '0014', '0014', '', '0'],
      ['Ann', '', '0012', '0012', '', 'EX'],
    ]);
  });

  test('namesakes are exported with their imported identifiers, and marked “(?)” if they have no Canvas ID', () => {
    const rows = [
      { canvasId: '7', section: 'A' },
      { canvasId: '8', section: '=B' },
      { username: 'li1', email: 'li@x.edu' },
      {},
    ];
    expect(exported('canvas', ...rows.map((rest) => row('Li', rest)))).toEqual({
      lines: ['Li,7,,,A,50', 'Li,8,,,,50', 'Li (?),,,li1,,50', 'Li (?),,,,,50'],
      omitted: ['Li: namesake', 'Li: namesake'],
    });
  });

  test.each([
    ['Li Na', 'Li Na'],
    ['Li Na', 'LI NA'],
    ['Li Na', 'Na, Li'],
    ['Li Na', 'Na Li'],
    ['José Paz', 'Jose Paz'],
    ['李娜', '李 娜'],
    ['李娜', '娜, 李'],
  ])('%s and %s are marked as namesakes when Canvas has no ID to tell them apart', (one, other) => {
    const { text, omissions } = fileOf('canvas', bookOf([row(one, { email: 'a@x.edu' }), row(other, { id: '2' })]));
    const names = cells(text).map(([name]) => name);
    expect(names.slice(2).toSorted()).toEqual([`${one} (?)`, `${other} (?)`].toSorted());
    expect(omissions.map(({ why }) => why)).toEqual(['namesake', 'namesake']);
  });

  test.each(['Li Na', 'Li Na (2)'])(
    'a student is marked as a namesake of %s, even though that student isn’t exported',
    (name) => {
      const rows = [row('Li Na', { email: 'a@x.edu' }), row(name, { key: undefined })];
      expect(exported('canvas', ...rows).lines).toEqual(['Li Na (?),,,a@x.edu,,50']);
    },
  );

  test('a Canvas ID that is shared, or is not a number, does not tell namesakes apart', () => {
    const rows = ['7', '7', '12-B'].map((canvasId) => row('Li', { canvasId }));
    expect(exported('canvas', ...rows).lines).toEqual(rows.map(() => 'Li (?),,,,,50'));
  });

  test.each(['Points Possible', 'Mr Points Possible Jr', '=1+1', 'Ed;=1+10;'])(
    'the unsafe name %j is left blank, and its row is omitted if it has no Canvas ID',
    (name) => {
      expect(exported('canvas', row(name))).toEqual({ lines: [], omitted: [`${name}: unsafe`] });
      expect(exported('canvas', row(name, { canvasId: '7' }))).toEqual({
        lines: [',7,,,,50'],
        omitted: [`${name}: blanked`],
      });
    },
  );

  test('an identifier that is shared or begins like a formula is left blank, with a warning', () => {
    const rows = [
      row('A', { id: '1', email: '+a@x.edu' }),
      ...['B', 'C'].map((id) => row(id, { id, email: 'home@x.edu' })),
    ];
    expect(exported('canvas', ...rows)).toEqual({
      lines: ['A,,1,,,50', 'B,,B,,,50', 'C,,C,,,50'],
      omitted: ['A: blanked', 'B: blanked', 'C: blanked'],
    });
  });
});

describe('after the role of a roster’s column is changed', () => {
  const CANVAS = 'Student,ID,SIS User ID,SIS Login ID,Section\n"Lee, Bo",4410,20240041,blee,Lab A';
  const MOODLE = 'First name,Last name,ID number,Email address\nBo,Lee,20240041,bo@x.edu';
  const rowsOf = (text: string, column: number, role: ColumnRole) =>
    parseRoster(text, { chosen: new Map([[column, role]]) }).students.map((entry) => row(entry.name, entry));

  test.each([
    [1, 'id', 'Bo Lee,4410,,blee,Lab A,50'],
    [1, 'username', 'Bo Lee,4410,20240041,20240041,Lab A,50'],
    [1, 'email', 'Bo Lee,4410,20240041,blee,Lab A,50'],
    [1, 'none', 'Bo Lee,,20240041,blee,Lab A,50'],
    [2, 'canvasId', 'Bo Lee,4410,20240041,blee,Lab A,50'],
    [3, 'canvasId', 'Bo Lee,4410,20240041,blee,Lab A,50'],
    [3, 'email', 'Bo Lee,4410,20240041,blee,Lab A,50'],
  ] as const)(
    'the Canvas export’s ID column holds only Canvas IDs, with roster column %i set to %s',
    (column, role, line) => {
      expect(exported('canvas', ...rowsOf(CANVAS, column, role)).lines).toEqual([line]);
    },
  );

  test('the column of Canvas IDs can be chosen as the students’ IDs', () => {
    expect(rowsOf(CANVAS, 1, 'id')).toMatchObject([{ id: '4410' }]);
  });

  test.each([
    [MOODLE, 3, 'username', 'Email address,bo@x.edu'],
    [MOODLE, 3, 'id', 'Email address,bo@x.edu'],
    [MOODLE.replace('bo@x.edu', ''), 2, 'username', 'ID number,20240041'],
    [MOODLE.replace('bo@x.edu', ''), 2, 'canvasId', 'ID number,20240041'],
  ] as const)(
    'the Moodle export keeps an identifier under the heading that it was imported with: %#',
    (text, column, role, first) => {
      const file = fileOf('moodle', bookOf(rowsOf(text, column, role)));
      expect(String(cells(file.text).map(([cell]) => cell))).toBe(first);
    },
  );
});

describe('as a spreadsheet', () => {
  test('sections follow all other columns but the standings, in a class that has any', async () => {
    const plain = bookOf([row('A'), row('B')]);
    const divided = bookOf([row('A', { section: 'Lab A' }), row('B')]);
    const [head = [], ...lines] = cells(fileOf('spreadsheet', divided).text);
    expect(head).toEqual([...(cells(fileOf('spreadsheet', plain).text)[0] ?? []), 'section']);
    expect(lines.map((line) => line.at(-1))).toEqual(['Lab A', '']);
    const [one = {}] = await detailed(divided, { marks: { marks: {}, counted: {}, sessions: [] } });
    expect(Object.entries(one).findLast(([name]) => !name.endsWith('_standing'))).toEqual(['section', 'Lab A']);
  });

  test('the term’s export lists every student with the average, both marks, statuses and notes', () => {
    expect(records(fileOf('spreadsheet', TERM).text)).toMatchObject([
      { name: 'Zoe', meeting_1: '0', meeting_1_understanding: '', meeting_1_status: 'missing' },
      {
        name: 'Ann',
        id: '0012',
        grade: '85',
        meeting_1: '90',
        meeting_1_participation: '100',
        meeting_1_status: 'overridden',
        meeting_1_computed: '33',
        meeting_1_note: "'=Regraded",
        meeting_2: '',
        meeting_2_status: 'excused',
        meeting_3_status: 'ungraded',
      },
      { name: 'Bob', grade: '0', meeting_1: '0', meeting_1_status: 'incomplete', homework_1: '' },
      { name: 'Cy', homework_1_understanding: '', homework_1_status: 'pending' },
    ]);
  });

  async function detailed(book: Gradebook, answers: Record<string, object>, dashboard = dashboardView()) {
    const request = (name: string) => Promise.resolve({ ok: true, standings: {}, ...answers[name] });
    const details = await fetchDetailColumns(PROTOCOLS, request, dashboard, book.columns[0]);
    return records(fileOf('spreadsheet', book, { columns: [book.columns[0]?.id], details }).text);
  }

  test('under today’s scheme, a meeting’s breakdown has the exit ticket’s figures and the week’s, and no other points', async () => {
    const byConcept = { choosing: { asked: 9, right: 8, wrong: 1, helped: 0, routine: 7 } };
    const graded = { size: 5, answered: 4, right: 3 };
    const s1 = { ...marksOf(PROTOCOLS), activities: { done: 1, offered: 1 }, byConcept, graded, understanding: 53 };
    const [zoe, ann] = await detailed(TERM, {
      marks: { scheme: 2, marks: { s1 }, counted: { 'r-Ann': 's1' }, sessions: [] },
      standings: {
        standings: { 'r-Ann': { choosing: { right: 9, missed: 1 }, chosen: { right: 2, missed: 0 } } },
        attempts: { 'r-Ann': { choosing: { right: 1, asked: 2 } } },
      },
    });
    const blanks = { part_points: '', rounds: '', rounds_acted: '', rules_points: '', rules_broken: '', chosen: '' };
    expect(ann).toMatchObject({ ...blanks, answers_points: '53', answers_right: '3', answers: '5', choosing: '50' });
    expect(zoe).toMatchObject({ ...blanks, answers_points: '', answers_right: '', answers: '', choosing: '' });
  });

  test('a meeting’s export has the gradebook’s marks, scores by concept, and the old marking scheme’s points', async () => {
    const byConcept = { choosing: { asked: 4, right: 3, wrong: 1, helped: 0 } };
    const marks = {
      s1: { ...marksOf(PROTOCOLS), activities: { done: 1, offered: 1 }, byConcept, weakest: ['choosing'] },
    };
    const answers = {
      marks: { marks, counted: { 'r-Ann': 's1' }, sessions: ['a', 'unreadable'] },
      standings: { standings: { 'r-Ann': { choosing: { standing: 'needs-work', right: 3, missed: 2 } } } },
      deeds: { games: { a: [{ student: 's1', acted: true, broken: 1, lasted: 90_000 }], unreadable: null } },
    };
    const [zoe, ann] = await detailed(TERM, answers, dashboardView({ played: [{ session: 'a', round: 1 }] }));
    expect(ann).toEqual({
      name: 'Ann',
      id: '0012',
      email: '',
      grade: '90',
      state: 'active',
      seconds: '90',
      ...Object.fromEntries(CONCEPTS.map((concept) => [concept, ''])),
      ...Object.fromEntries(CONCEPTS.map((concept) => [`${concept}_standing`, 'not-met'])),
      choosing_standing: 'needs-work',
      participation: '100',
      understanding: '90',
      weakest: 'choosing',
      choosing: '75',
      part_points: '67',
      rounds_acted: '1',
      rounds: '1',
      answers_points: '0',
      answers_right: '0',
      answers: '0',
      rules_points: '25',
      rules_broken: '1',
      status: 'overridden',
      computed: '33',
      note: "'=Regraded",
    });
    expect(zoe).toMatchObject({ grade: '0', state: 'absent', status: 'missing', choosing_standing: '' });
    expect(Object.keys(ann).slice(-CONCEPTS.length - 1, -CONCEPTS.length + 1)).toEqual(['note', 'majorities_standing']);
  });

  test('a homework’s export combines the attempts that a student made under different pseudonyms', async () => {
    const result = { lasted: 1000, goals: [true], broken: [], answers: [], acted: true };
    const attempts = [null, result, null].map((its, i) => ({ person: `p${i + 1}`, result: its }));
    const aliases = (...all: string[]) => ({ aliases: all.map((who) => ({ who, name: who })) });
    const book = bookOf([row('A', aliases('p1', 'p2')), row('B', aliases('p3')), row('C')], [homework(1)]);
    const dashboard = dashboardView({ assignments: [{ assignment: 1, lesson: { questions: 0 } }] });
    const sheet = await detailed(book, { marks: { marks: {}, counted: {} }, results: { attempts } }, dashboard);
    expect(sheet.map((one) => `${one['state']} ${one['goals_points']}`)).toEqual(['active 100', 'open 0', 'absent 0']);
  });
});

describe.runIf(isInstalled('LibreOffice'))('opening the exports in LibreOffice', () => {
  test('the Moodle, Canvas and spreadsheet files keep every cell unchanged', () => {
    const folder = temporaryFolder();
    const names = ['王小明', 'Ann "Q", Smith', '=1+1'];
    const book = bookOf(
      names.map((name, i) => row(name, { id: `001${i}` })),
      [meeting(1)],
    );
    const formats = ['moodle', 'canvas', 'spreadsheet'] as const;
    const files = Object.fromEntries(formats.map((format) => [`${format}.csv`, fileOf(format, book).text]));
    for (const [name, text] of Object.entries(files)) writeFileSync(path.join(folder, name), text);
    // In UTF-8, and every column as text: an id may begin with zeros.
    const columns = Array.from({ length: 20 }, (_, i) => `${i + 1}/2`).join('/');
    execFileSync(
      'soffice',
      [
        '--headless',
        `-env:UserInstallation=file://${folder}/profile`,
        `--infilter=CSV:44,34,76,1,${columns}`,
        '--convert-to',
        'csv:Text - txt - csv (StarCalc):44,34,76,1',
        '--outdir',
        `${folder}/out`,
        ...Object.keys(files).map((name) => path.join(folder, name)),
      ],
      { stdio: 'ignore' },
    );
    for (const [name, text] of Object.entries(files)) {
      const opened = readFileSync(path.join(folder, 'out', name), 'utf8').trimEnd();
      expect(cells(opened), name).toEqual(cells(text));
    }
  });
});
