/** Grades as files. LibreOffice opens them, where it is installed: a spreadsheet must find the same cells in them. */
import { execFileSync, spawnSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import Papa from 'papaparse';
import { describe, expect, test } from 'vitest';
import { canvasCsv, gradesCsv, moodleBy, moodleCsv } from '../../client/dashboard/results/grade-files.ts';
import { assignmentRows, classRows, withMarks, type GradeRow } from '../../client/dashboard/results/grade-rows.ts';
import { marksOf } from '../../shared/class/marks.ts';
import { CONCEPTS } from '../../shared/paxos/questions/concepts.ts';
import type { RosterEntry } from '../../shared/class/roster.ts';
import type { Result } from '../../shared/lessons/result.ts';
import type { LessonAssignmentView, AttemptView, StudentOfClass } from '../../shared/wire/class-view.ts';
import { listed } from '../support/listed.ts';
import { temporaryFolder } from '../support/temporary-folder.ts';

const ROSTER: readonly RosterEntry[] = [
  { name: '王小明', id: '0012', email: 'wang@x.edu', username: null },
  { name: 'Ann "Q", Smith', id: '0013', email: null, username: null },
  { name: 'Zoe', id: null, email: null, username: null },
];
const student = (id: string, name: string | null): StudentOfClass => ({
  ...{ student: id, name, place: null, is: 'here', awayFor: 0, listed: true },
});
const activity = { acted: true, broken: 1, lasted: 90_000 };
const ROWS = classRows(
  {
    roster: ROSTER,
    students: [student('s1', '王小明'), student('s2', '=1+1'), student('s3', 'ZOE'), student('s4', null)],
    asks: [],
  },
  [
    {
      round: 1,
      activity: [
        { ...activity, student: 's1' },
        { ...activity, student: 's2', acted: false },
      ],
    },
  ],
);
const CLASS_PARTS = ['part', 'answers', 'rules'] as const;
const said = (rows: readonly GradeRow[]) => rows.map(({ name, grade }) => [name, grade.grade, grade.standing]);
const cells = (csv: string) => Papa.parse<string[]>(csv.replace(/^\uFEFF/, '')).data;

test('each student has a row: of the roster or not, who did nothing and who never came', () => {
  expect(said(ROWS)).toEqual([
    ['=1+1', 0, 'idle'],
    ['王小明', 92, 'active'],
    ['Ann "Q", Smith', 0, 'absent'],
    ['Zoe', 0, 'unseated'],
    [null, 0, 'unseated'],
  ]);
});

test('an attempt at home counts for whoever wrote down their name, id or e-mail', () => {
  const result: Result = {
    ended: 0,
    lasted: 1000,
    outcome: 'consensus',
    goals: [true],
    broken: [],
    answers: [],
    acted: true,
  };
  const attempt = (person: string, name: string, its: Result | null): AttemptView => ({
    ...{ person, name, number: 1, role: 'P1', room: person, session: null, kept: true, begun: 0, result: its },
  });
  const rows = assignmentRows(ROSTER, { lesson: { questions: 0 } } as LessonAssignmentView, [
    attempt('p1', 'WANG@x.edu', null),
    attempt('p2', '0012', result),
    attempt('p3', 'Mallory', null),
  ]);
  expect(said(rows)).toEqual([
    ['王小明', 100, 'active'],
    ['Ann "Q", Smith', 0, 'absent'],
    ['Mallory', 0, 'open'],
    ['Zoe', 0, 'absent'],
  ]);
});

describe('for Moodle', () => {
  test('by whatever more students have; who has none is left out, and known', () => {
    const { by, without } = moodleBy(ROWS);
    expect([by, without.map(({ name }) => name)]).toEqual(['id', ['=1+1', 'Zoe', null]]);
    expect(moodleCsv(ROWS, 'Three Armies K7Q4MX')).toBe('ID number,Three Armies K7Q4MX\r\n0012,92\r\n0013,0');
  });

  test('by e-mail where as many have one', () => {
    const rows = ROWS.filter(({ email }) => email !== null);
    expect(moodleCsv(rows, 'Week 3')).toBe('Email address,Week 3\r\nwang@x.edu,92');
  });
});

describe('identifiers in the files', () => {
  const rowsOf = (...roster: readonly Partial<RosterEntry>[]) =>
    classRows(
      { roster: roster.map((entry) => ({ ...listed('Li')[0], ...entry }) as RosterEntry), students: [], asks: [] },
      [],
    );

  test('usernames go to Moodle as usernames, and to Canvas as login ids', () => {
    const rows = rowsOf({ username: 'li1' }, { username: 'li2', email: 'li@x.edu' });
    expect(moodleCsv(rows, 'Week 3')).toBe('Username,Week 3\r\nli1,0\r\nli2,0');
    expect(cells(canvasCsv(rows, 'Week 3')).slice(2)).toEqual([
      ['Li', '', '', 'li1', '', '0'],
      ['Li', '', '', 'li2', '', '0'],
    ]);
    expect(cells(gradesCsv(rows, CLASS_PARTS)).map((row) => row[14])).toEqual(['username', 'li1', 'li2']);
  });

  test('an address that two students share is not used for Moodle', () => {
    const rows = rowsOf({ id: '1', email: 'home@x.edu' }, { id: '2', email: 'HOME@x.edu' });
    expect(moodleCsv(rows, 'Week 3')).toBe('ID number,Week 3\r\n1,0\r\n2,0');
  });

  test('Canvas cannot mistake a student without identifiers for their namesake', () => {
    const names = cells(canvasCsv(rowsOf({ id: '1' }, {}), 'Week 3')).map(([name]) => name);
    expect(names.slice(2)).toEqual(['Li', 'Li (?)']);
  });

  test('namesakes get their own grades', () => {
    const roster = ['1', '2'].map((id) => ({ name: '王伟', id, email: null, username: null }));
    const students = [
      { ...student('s1', '王伟'), key: 'id:2' },
      { ...student('s2', '王伟 (2)'), key: 'id:1' },
    ];
    const games = [
      {
        round: 1,
        activity: [
          { ...activity, student: 's1' },
          { ...activity, student: 's2', broken: 0 },
        ],
      },
    ];
    expect(moodleCsv(classRows({ roster, students, asks: [] }, games), 'A')).toBe('ID number,A\r\n1,100\r\n2,92');
  });
});

test('for Canvas: its own columns, and the points that are possible', () => {
  expect(cells(canvasCsv(ROWS, 'Week 3 (12)'))).toEqual([
    ['Student', 'ID', 'SIS User ID', 'SIS Login ID', 'Section', 'Week 3 12'],
    ['    Points Possible', '', '', '', '', '100'],
    ["'=1+1", '', '', '', '', '0'],
    ['王小明', '', '0012', 'wang@x.edu', '', '92'],
    ['Ann "Q", Smith', '', '0013', '0013', '', '0'],
    ['Zoe', '', '', '', '', '0'],
  ]);
});

test('as a table: how each grade came about', () => {
  const byConcept = { choosing: { asked: 4, right: 3, wrong: 1, helped: 0 } };
  const marks = {
    s1: { ...marksOf(), understanding: 67, participation: 50, byConcept, weakest: ['choosing'] },
  } as const;
  const marked = withMarks(ROWS, { marks, legacy: true, sessions: [] }, 'understanding');
  const [head = [], ...rows] = cells(gradesCsv(marked, CLASS_PARTS));
  expect(head.slice(13, 16)).toEqual(['seconds', 'participation', 'understanding']);
  expect(Object.fromEntries(head.map((column, i) => [column, rows[1]?.[i]]))).toEqual({
    ...{ name: '王小明', id: '0012', email: 'wang@x.edu', grade: '92', state: 'active', seconds: '90' },
    ...Object.fromEntries(CONCEPTS.map((concept) => [concept, ''])),
    ...{ participation: '50', understanding: '67', weakest: 'choosing', choosing: '75' },
    ...{ part_points: '67', rounds_acted: '1', rounds: '1', answers_points: '0', answers_right: '0', answers: '0' },
    ...{ rules_points: '25', rules_broken: '1' },
  });
});

const office = spawnSync('soffice', ['--version']).status === 0;

describe.skipIf(!office)(
  `a spreadsheet finds the same cells${office ? '' : ' (skipped: soffice is not installed)'}`,
  () => {
    test('in all three', () => {
      const folder = temporaryFolder();
      const files = {
        'moodle.csv': moodleCsv(ROWS, 'Three Armies'),
        'canvas.csv': canvasCsv(ROWS, 'Three Armies'),
        'grades.csv': gradesCsv(ROWS, CLASS_PARTS),
      };
      for (const [name, text] of Object.entries(files)) writeFileSync(path.join(folder, name), text);
      // In UTF-8, and every column as text: an id may begin with zeros.
      const columns = Array.from({ length: 20 }, (_, i) => `${i + 1}/2`).join('/');
      execFileSync(
        'soffice',
        [
          ...['--headless', `-env:UserInstallation=file://${folder}/profile`, `--infilter=CSV:44,34,76,1,${columns}`],
          ...['--convert-to', 'csv:Text - txt - csv (StarCalc):44,34,76,1', '--outdir', `${folder}/out`],
          ...Object.keys(files).map((name) => path.join(folder, name)),
        ],
        { stdio: 'ignore' },
      );
      for (const [name, text] of Object.entries(files)) {
        const opened = readFileSync(path.join(folder, 'out', name), 'utf8').trimEnd();
        expect(cells(opened), name).toEqual(cells(text));
      }
    });
  },
);
