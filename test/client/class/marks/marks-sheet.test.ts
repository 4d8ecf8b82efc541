import Papa from 'papaparse';
import { describe, expect, test } from 'vitest';
import { readMarks } from '#client/class/marks/uploads/marks-sheet.ts';
import { matchMarks } from '#client/class/marks/uploads/match-marks.ts';
import { columnsFor, gradeRowsOf } from '#server/programs/grading/grades-csv.ts';
import { downloadLayoutOf } from '#server/programs/grading/layouts.ts';
import { roleNamed } from '../../../support/programs/roles.ts';

const STUDENTS = [
  ['mara', 'Mara van Holt', '009140', '4410'],
  ['zoe', 'Zoë O’Dell', '4410', '4411'],
  ['wei1', '王伟', '20240003', '4412'],
  ['wei2', '王伟', '20240004', '4413'],
].map(([record, name, id, canvasId]) => ({
  record,
  name,
  id,
  canvasId,
  email: `${record}@x.edu`,
  username: record,
  key: `id:${id}`,
  aliases: [],
}));

const outcome = (text, { students = STUDENTS, picked, ...chosen } = {}) =>
  matchMarks(readMarks(text, chosen).lines, students, picked)
    .map(({ problem, student, mark }) => problem ?? `${student.record} ${mark.percent ?? mark}`)
    .join(', ');

describe.each([[['acceptor']], [['acceptor', 'proposer']], [['raft']]])(
  'importing the CSV that the `grade` command writes for %j',
  (roleNames) => {
    const roles = roleNames.map(roleNamed);
    /** Each submission earns a fifth less than the one before. */
    function graded(names, submitters = null) {
      const entries = names.map((name) => ({ name, isFolder: !name.endsWith('.py') }));
      const data = downloadLayoutOf(entries, submitters).submissions.flatMap((submission, i) => {
        const scores = Object.fromEntries(Object.keys(roles[0].areas).map((area, at) => [area, Number(at >= i)]));
        const marks = roles.map((role) => ({ role, status: 'failed', reason: 'No, "never"; sorry', scores }));
        return gradeRowsOf({ submission, marks }, '1', String);
      });
      return Papa.unparse({ fields: columnsFor(roles), data });
    }

    test('Moodle’s participant number is not taken for a student’s id', () => {
      const names = ['Mara van Holt_4410', 'Zoe ODell_7', '王伟_20240003', 'Team A_9140'];
      expect(outcome(graded(names.map((name) => `${name}_assignsubmission_file`)))).toBe(
        'mara 100, zoe 80, ambiguous, stranger',
      );
    });

    test('a Canvas submission is matched by its Canvas ID, or else by the name in its file name', () => {
      const text = graded(['vanholtmara_4410_991_a.py', 'odellzoe_LATE_4411_992_a.py', '4413_993_a.py']);
      expect(outcome(text)).toBe('mara 100, zoe 80, wei2 60');
      expect(outcome(text.replace(/.*/, (head) => head.toUpperCase()))).toBe(outcome(text));
      const students = STUDENTS.map((one) => ({ ...one, canvasId: undefined }));
      expect(outcome(text, { students })).toBe('mara 100, zoe 80, stranger');
    });

    test('every member of a Gradescope group gets its mark', () => {
      const group = [
        { name: 'Wei Wang', id: '20240004', email: '' },
        { name: 'Z', id: '', email: 'ZOE@x.edu' },
      ];
      expect(outcome(graded(['submission_1'], new Map([['submission_1', group]])))).toBe('wei2 100, zoe 100');
    });

    test('a submission’s folder is matched by the student’s name or any identifier', () => {
      expect(outcome(graded(['20240003', '20240004', '4410', 'mara_van_holt', '=1+1']))).toBe(
        'wei1 100, wei2 80, zoe 60, mara 40, stranger',
      );
    });
  },
);

test.each([
  ['7,5', 'zoe 37.5'],
  ['７．５', 'zoe 37.5'],
  ['0', 'zoe 0'],
  ['85,5 %', 'zoe 85.5'],
  ['2/3', 'zoe 66.67'],
  ['', 'blank'],
  ['-', 'blank'],
  ['21', 'zoe 105'],
  ['41', 'out-of-range'],
  ['−1', 'out-of-range'],
  ['201%', 'out-of-range'],
  ['B+', 'unreadable'],
  ['1/0', 'unreadable'],
  ...['7/5/2024', '2026-08-10', '10-Aug', 'Aug-10', '07. Mai', '10-sept', '8月10日', '46244'].map((one) => [
    one,
    'date',
  ]),
  ['=1+1', 'unreadable'],
])('the mark "%s" out of 20 gives %s', (written, expected) => {
  expect(outcome(`Email;Mark (out of 20)\nzoe@x.edu;${written}`)).toBe(expected);
});

test.each([
  ['no headings, and lost zeros', '9140\t75\n4410\t100', 100],
  ['usernames without headings', 'mara,75\nzoe,100', 100],
  ['a title and a total', 'Lab 1\n\nNo,Last name,First name,Lab /8\n1,van Holt,Mara,6\n2,ODell,Zoe,8\nAverage,,,7'],
  [
    'Canvas’s gradebook',
    'Student,ID,SIS Login ID,Lab (77)\n  Points Possible,,,4.00\n"van Holt, Mara",4410,,3\nZ,4411,,4',
  ],
  ['Gradescope’s scores', 'SID,Total Score,Max Points,Q1 (2 pts)\n009140,3.0,4.0,1\n4410,4.0,4.0,2'],
  ['Chinese headings', '学号，成绩（满分40）\n009140，30\n4410，40分'],
  ['unknown headings', 'Kürzel;Punkte\nmara;75,0\nzoe;100,0', 100],
])('marks are read from a sheet with %s', (_, text, outOf) => {
  expect(outcome(text, { outOf })).toBe('mara 75, zoe 100');
});

test('a row that matches a student doubtfully or ambiguously gives no mark until the instructor picks the student', () => {
  const text = 'name,id,mark /100\nZoe ODell,555555,1\nMara van Holt,4410,2\n王伟,,3\nNobody,777,4';
  expect(outcome(text)).toBe('mismatch, mismatch, ambiguous, stranger');
  expect(outcome(text, { studentColumn: 0, picked: new Map([[4, 'wei2']]) })).toBe('zoe 1, mara 2, wei2 3, stranger');
});

test('duplicates count once if they agree, and otherwise need a choice', () => {
  const text = 'login,mark /100\nzoe,70\nzoe,70\nzoe,\nmara,10\nMARA,20';
  expect(outcome(text)).toBe('zoe 70, repeated, blank, conflict, conflict');
  expect(outcome(text, { picked: new Map([[6, 'mara']]) })).toBe('zoe 70, repeated, blank, repeated, mara 20');
});

test.each([
  ['Canvas', 'Student,ID,SIS User ID,Lab (77)', ',,,Manual Posting\n  Points Possible,,,10\n"Student, Test",9,,9'],
  ['Canvas, hidden', 'Student,ID,SIS User ID,Lab /10', ',,,Manual Posting (scores hidden from students)\n,,,Muted'],
  ['Canvas, labelled', 'Student,ID,SIS User ID,Lab /10', 'Manual Posting (hidden),,,1\nRead Only,,,1'],
  ['Canvas, translated', 'Student,ID,SIS User ID,Lab (77)', ',,,手动发布\n,,,Publicación manual\n可能的分数,,,10'],
  ['Moodle', 'Name,Department,ID number,Lab /10', 'Range,,,0–10\nGroup average,,,6\nOverall average,,,7'],
  ['Blackboard', 'Name,Username,Student ID,Lab [Total Pts: 10 Score] |44', 'Wu_PreviewUser,wu_previewuser,,9'],
  ['Brightspace', 'Name,Username,OrgDefinedId,Lab /10', 'ZZDemo ZZStudent,#demo.77,#demo.77,9'],
])('the extra rows that %s adds are not read as students', (_, head, rows) => {
  expect(outcome(`${head}\n${rows}\nZoë O’Dell,,4410,7`)).toBe('zoe 70');
});

test('a mark with no student is kept as unmatched, and cells such as “absent” don’t stop detection of the mark column', () => {
  expect(outcome('login,Lab /10\n,5\nzoe,7\nmara,Missing\nwei1,缺交\nwei2,absent')).toBe(
    'stranger, zoe 70, unreadable, unreadable, unreadable',
  );
});

test('a username that looks like a total is still a student’s', () => {
  const students = [{ ...STUDENTS[0], username: 'sum2' }];
  expect(outcome('login,mark /100\nsum2,70\nSum,70', { students })).toBe('mara 70');
});

test('a row with an unquoted decimal comma (7,5) is flagged as shifted, and not read as 7', () => {
  expect(outcome('login,mark /100,comment\nzoe,7,5,\nmara,"7,5",\nwei1,7,5,Good')).toBe('shifted, mara 7.5, shifted');
});

test('with several possible columns of marks, none is guessed and the instructor’s choice is used', () => {
  expect(readMarks('login,Lab 1,Lab 2\nzoe,7,8').markColumn).toBe(-1);
  expect(outcome('login,Lab 1,Lab 2\nzoe,7,8', { markColumn: 2, outOf: 10 })).toBe('zoe 80');
});

test.each([
  'CS425 marks',
  'Lab 3 marks',
  '实验1分数',
  '实验3 分布式共识 (991)',
  'Lab 12/10',
  'Lab 1 / 2',
  'Fall/2026',
  'Week 5 points',
  'Quiz 2 out of 5',
  'Lab (max 3 attempts)',
  'Lab (10%)',
  'Percentile',
  '测验 (30分钟)',
  'Mark',
  'Lab (5 pts) /20',
])('the heading "%s" gives no maximum, so the instructor must enter one', (heading) => {
  const text = `login,${heading}\nzoe,45\nmara,EX`;
  expect(outcome(text)).toBe('no-scale, mara excused');
  expect(outcome(text, { outOf: 60 })).toBe('zoe 75, mara excused');
});

test.each([
  'login,Lab 1,Lab 1 - Max Points\nzoe,45,60',
  'login,Total Score,Total Max\nzoe,45,60',
  'login;Bewertung;Bestwertung\nzoe;45,00;60,00',
  'login,Grade,Maximum Grade\nzoe,45,60.00',
  'login,Lab 1 Points Grade <Numeric MaxPoints:60 Weight:10>\nzoe,45',
  'login,Lab 1 [Total Pts: 60 Score] |4410\nzoe,45',
  'login,实验3 分布式共识 (991)\nPoints Possible,60\nzoe,45',
  'login,Lab (5 pts) (991)\nzoe,45\nPoints Possible,60',
  'login,Grade/60.00\nzoe,45',
  'login,Lab 2 (out of 60)\nzoe,45',
  'login,实验1（60分）\nzoe,45',
])('the maximum mark is detected in %j', (text) => {
  expect([readMarks(text).stated, outcome(text)]).toEqual([60, 'zoe 75']);
});

test('a maximum applies only to its own column and its own row', () => {
  const two = 'login,Lab 1,Lab 1 - Max Points,Lab 2,Lab 2 - Max Points\nzoe,45,60,5,10';
  expect([1, 3].map((markColumn) => outcome(two, { markColumn }))).toEqual(['zoe 75', 'zoe 50']);
  expect(outcome('login,Total,Max,Q1\nzoe,45,60,5', { markColumn: 3 })).toBe('no-scale');
  expect(outcome('login,Total,Max\nzoe,45,60\nmara,5,10\nwei1,5,')).toBe('zoe 75, mara 50, no-scale');
  expect(outcome('login,Percent,Max\nzoe,75,60')).toBe('zoe 75');
  expect(outcome('login,Percent\nzoe,0.75')).toBe('no-scale');
});

test.each([
  ['IDs with decimals', 'Ref,Total /10\n20240003.0,5\n20240004.0,7'],
  ['a label before the headings', '# Field order: student_id,user_id,Total /10\n20240003,ww,5\n20240004,w2,7'],
  [
    'GitHub’s numbers, which may equal a classmate’s ID',
    'identifier,github_id,name,Total /10\nwei1@x.edu,4410,ww,5\n20240004,9140,,7',
  ],
])('a sheet with %s gives each namesake their own mark', (_, text) => {
  expect(outcome(text)).toBe('wei1 50, wei2 70');
});

test('a mark reaches a student whose ID was stored with a spreadsheet’s decimals', () => {
  const students = [{ ...STUDENTS[0], id: '9140.000' }];
  expect(outcome('ID,Total /10\n9140.000,5', { students })).toBe('mara 50');
});
