/** A second run of `grade` over files that people have edited. */
import { appendFileSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import Papa from 'papaparse';
import { expect, test } from 'vitest';
import { ungraded } from '#server/programs/grading/grade-submission.ts';
import { GradesWriter } from '#server/programs/grading/output.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';
import { paxosLab } from '#shared/protocols/paxos/programs/lab.ts';
import { PAXOS_AREAS, roleNamed } from '../../support/programs/roles.ts';

const GROUP = [
  { name: 'Mara', id: '00123', email: '' },
  { name: '李娜', id: '202400012345678', email: '' },
];
const read = (file) => readFileSync(file, 'utf8');
const rowsIn = (file) => Papa.parse(read(file), { header: true }).data;
const totalsIn = (file) => rowsIn(file).map(({ name, total }) => `${name} ${total}`);

/** Writes what a run with these totals would write. */
function grade(file, totals = { '007': 0, team: 1 }, roleName = 'acceptor') {
  const role = roleNamed(roleName);
  const output = new GradesWriter(file, paxosLab, [role], '1');
  const results = Object.entries(totals).map(([name, total]) => {
    const scores = Object.fromEntries(PAXOS_AREAS.map((area, i) => [area, i < total ? 1 : 0]));
    const students = name === 'team' ? GROUP : [{ name: '=Bo', id: '', email: '' }];
    const marks = [{ role, status: 'failed', scores, reason: `Has ${total}.`, feedback: `Has ${total}.\n` }];
    return { submission: { name, students, isLate: false }, marks };
  });
  output.save(results.map(({ submission }) => ({ submission, marks: [ungraded(role, 'Waiting.')] })));
  for (const result of results) output.saveFeedback(result);
  output.save(results);
  return output;
}

function graded() {
  const file = path.join(temporaryFolder(), 'grades.csv');
  grade(file);
  return file;
}

function edit(file, change, options = {}) {
  const rows = rowsIn(file);
  writeFileSync(file, Papa.unparse(change(rows) ?? rows, options));
}

test('regrading replaces unedited files without making backups', () => {
  const file = graded();
  expect(grade(file, { '007': 5, team: 2 }).backups).toEqual([]);
  expect(readdirSync(path.dirname(file))).toEqual(['grades-feedback', 'grades.csv']);
  expect(totalsIn(file)).toEqual(["'=Bo 5", 'Mara 2', '李娜 2']);
});

test.each([
  [' =1+1', "' =1+1"],
  ['Ed;=1+10;', "Ed;'=1+10;"],
  ['Lee; Bo', 'Lee; Bo'],
])('the name %j stays one cell of text, and its edits survive a second run', (name, cell) => {
  const file = path.join(temporaryFolder(), 'grades.csv');
  grade(file, { [name]: 1 });
  expect(read(file)).toContain(`\r\n"${cell}",1,`);
  edit(file, (rows) => rows.map((row) => ({ ...row, total: '4' })));
  grade(file, { [name]: 2 });
  expect(rowsIn(file)).toMatchObject([{ submission: cell, total: '4', computed_total: '2' }]);
});

test('a run that blanks earlier totals first makes a backup of the grades file', () => {
  const file = graded();
  const before = read(file);
  const output = new GradesWriter(file, paxosLab, [roleNamed('acceptor')], '1');
  const marks = [ungraded(roleNamed('acceptor'), 'Waiting.')];
  const bo = [{ name: '=Bo', id: '', email: '' }];
  output.save(
    Object.entries({ '007': bo, team: GROUP }).map(([name, students]) => ({ submission: { name, students }, marks })),
  );
  expect(output.backups.map(read)).toEqual([before]);
});

test.each([
  ['an unpacked archive', ['ann.zip', 'ann', ''], [['ann', 'ann', '']], ['4']],
  [
    'a new submission',
    ['submission_1', 'Ann', '7'],
    [
      ['submission_2', 'Ann', '8'],
      ['submission_3', 'Ann', '7'],
    ],
    ['', '4'],
  ],
  ['no namesake', ['submission_1', 'Ann', ''], [['submission_2', 'Ann', '']], ['', '4']],
  [
    'neither of two candidates',
    ['a', 'Ann', '7'],
    [
      ['b', 'Ann', '7'],
      ['c', 'Ann', '7'],
    ],
    ['', '', '4'],
  ],
])('when a submission is renamed, a total that the instructor typed moves to %s', (_, earlier, later, totals) => {
  const file = path.join(temporaryFolder(), 'grades.csv');
  const resultOf = ([submission, name, id]) => ({
    submission: { name: submission, students: [{ name, id, email: '' }] },
    marks: [ungraded(roleNamed('acceptor'), 'Waiting.')],
  });
  new GradesWriter(file, paxosLab, [roleNamed('acceptor')], '1').save([resultOf(earlier)]);
  edit(file, (rows) => void (rows[0].total = '4'));
  new GradesWriter(file, paxosLab, [roleNamed('acceptor')], '1').save(later.map(resultOf));
  expect(rowsIn(file).map(({ total }) => total)).toEqual(totals);
});

test.each([
  ['below', 1],
  ['above', 0],
])('a row that was copied %s its original for another member of the group leaves the original in place', (_, at) => {
  const file = graded();
  edit(file, (rows) => rows.toSpliced(at, 0, { ...rows[0], name: 'Cy', id: '9' }));
  for (const total of [3, 4]) {
    grade(file, { '007': total, team: 1 });
    expect(totalsIn(file)).toEqual([`'=Bo ${total}`, 'Mara 1', '李娜 1', 'Cy 0']);
  }
});

test('totals that the instructor typed survive any number of runs, until their rows are deleted', () => {
  const file = graded();
  edit(file, (rows) => {
    rows[0].total = '4';
    rows[2].total = '';
  });
  const typed = read(file);
  expect(grade(file).backups.map(read)).toEqual([typed]);
  for (const total of [4, 2]) expect(grade(file, { '007': total, team: 3 }).backups).toEqual([]);
  expect(totalsIn(file)).toEqual(["'=Bo 4", 'Mara 3', '李娜 ']);
  expect(rowsIn(file)[0]).toMatchObject({ edited: 'total', computed_total: '2', reason: 'Has 2.' });
  edit(file, (rows) => rows.slice(1));
  grade(file);
  expect(totalsIn(file)[0]).toBe("'=Bo 0");
});

test.each([
  ['semicolons', ';', '4,5', (text) => `\uFEFFsep=;\r\n${text}\r\n;;;\r\n`],
  ['tabs in UTF-16', '\t', '4.5', (text) => Buffer.from(`\uFEFFLab 3\n${text}`, 'utf16le')],
])(
  'a file that a spreadsheet saved with %s keeps its edits, and reformatting is not taken for an edit',
  (_, delimiter, total, encode) => {
    const file = graded();
    const [bo, mara, na] = rowsIn(file);
    const rows = [
      { Notes: 'Saw her; "fine",\nreally', ...na, id: '2.024E+14', total },
      { ...mara, id: '123' },
      { Notes: '-1', ...bo, submission: '7', name: '=Bo' },
      { submission: 'by email', name: 'Zoe', total: '3' },
    ];
    writeFileSync(file, encode(Papa.unparse(rows, { delimiter })));
    for (const total of [2, 5]) grade(file, { '007': total, team: total });
    expect(rowsIn(file).map((row) => [row.name, row.id, row.total, row.Notes])).toEqual([
      ["'=Bo", '', '5', '-1'],
      ['Mara', '00123', '5', ''],
      ['李娜', '202400012345678', '4.5', 'Saw her; "fine",\nreally'],
      ['Zoe', '', '3', ''],
    ]);
  },
);

test("a spreadsheet that was open during a run doesn't bring old totals back", () => {
  const file = graded();
  const stale = rowsIn(file);
  grade(file, { '007': 5, team: 5 });
  edit(file, () => [{ ...stale[0], total: '3' }, ...stale.slice(1)]);
  grade(file, { '007': 5, team: 5 });
  expect(totalsIn(file)).toEqual(["'=Bo 3", 'Mara 5', '李娜 5']);
});

test('a grades file from an earlier release is backed up, and keeps a total that is not the sum of its scores', () => {
  const file = path.join(temporaryFolder(), 'grades.csv');
  const header = `submission,total,max,status,${PAXOS_AREAS.map((area) => `acceptor_${area}`).join()}`;
  const earlier = `\uFEFF${header}\r\n007,1,5,failed,1,0,0,0,0\r\nteam,4,5,missing,0,0,0,0,0`;
  writeFileSync(file, earlier);
  expect(grade(file).backups.map(read)).toEqual([earlier]);
  expect(totalsIn(file)).toEqual(["'=Bo 0", 'Mara 4', '李娜 4']);
});

test.each([
  ['another encoding', (text) => Buffer.from(text.slice(1).replace('李娜', 'é'), 'latin1'), 'acceptor', 'CSV UTF-8'],
  ['a total for another role', (text) => text.replace('007,0', '007,4'), 'proposer', 'typed for the acceptor'],
])('a file with %s is refused and left alone', (_, change, role, words) => {
  const file = graded();
  writeFileSync(file, change(read(file)));
  const before = readFileSync(file);
  expect(() => grade(file, undefined, role)).toThrow(words);
  expect(readFileSync(file)).toEqual(before);
});

test('regrading backs up feedback files that were edited, and leaves added files alone', () => {
  const file = graded();
  const folder = path.join(path.dirname(file), 'grades-feedback/team');
  writeFileSync(path.join(folder, 'notes.md'), 'Mine');
  for (const note of ['First', 'Second']) {
    appendFileSync(path.join(folder, 'acceptor.txt'), note);
    expect(grade(file).backups.map(read)).toEqual([`Has 1.\n${note}`]);
  }
  expect(readdirSync(folder)).toEqual(['acceptor.backup (2).txt', 'acceptor.backup.txt', 'acceptor.txt', 'notes.md']);
});
