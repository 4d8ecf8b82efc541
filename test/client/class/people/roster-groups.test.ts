import { expect, test } from 'vitest';
import { groupingOf } from '#client/class/people/roster/roster-groups.ts';
import { parseRoster } from '#client/class/people/roster/roster.ts';
import { sectionIn } from '#shared/class/people/roster/roster.ts';

const fileOf = (cells) => `Name,ID,Section\n${cells.map((cell, i) => `Ann Wu,${5001 + i},"${cell}"`).join('\n')}`;
const read = (text, ticked = [], roster = [], picks = []) =>
  groupingOf(
    parseRoster(text),
    { roster },
    { ticks: new Map(ticked.map((name) => [name, true])), picks: new Map(picks) },
  );
const LONG = ['A', 'B', 'C', 'D'].map((letter) => `${'Distributed Systems '.repeat(4)}${letter}`);

test.each([
  [['CS425 and Lab 1', 'CS425'], ['Lab 1'], ['Lab 1', null]],
  [['Lab A, Team 1', 'Lab A, Team 2', 'Lab A'], ['Lab A'], ['Lab A', 'Lab A', 'Lab A']],
  [
    ['A, B, and C', 'A und D', '一班、二班'],
    ['C', 'D', '二班'],
    ['C', 'D', '二班'],
  ],
  [
    ['Tue, 10:00', 'Team 1, Tue, 10:00', 'Tue'],
    ['Tue, 10:00', 'Tue'],
    ['Tue, 10:00', 'Tue, 10:00', 'Tue'],
  ],
  [['Logs and Locks 1 and Logs and Locks 2'], ['Logs and Locks 2'], ['Logs and Locks 2']],
  [[LONG.join(' and ')], [LONG[3]], [LONG[3]]],
])('with the group cells %j, the instructor must tick which groups are sections', (cells, ticked, sections) => {
  expect(read(fileOf(cells))).toMatchObject({ needsTicks: true, students: null });
  expect(read(fileOf(cells), ticked).students.map(sectionIn)).toEqual(sections);
});

test('a student’s only group becomes their section, unless the instructor left it unticked before', () => {
  expect(read(fileOf(['A', 'B (Tue, 10:00)', ''])).students.map(sectionIn)).toEqual(['A', 'B (Tue, 10:00)', null]);
  const { students } = read(fileOf(['CS425 and Lab 1']), ['Lab 1']);
  expect(read(fileOf(['CS425', 'Lab 1', 'Lab 2']), [], students).students.map(sectionIn)).toEqual([
    null,
    'Lab 1',
    'Lab 2',
  ]);
});

test('a student in two ticked groups needs a choice, which the next upload remembers', () => {
  const file = fileOf(['A and B', 'A']);
  const open = read(file, ['A', 'B']);
  expect(open.students).toBeNull();
  const { students } = read(file, ['A', 'B'], [], [[open.members[0].key, 'B']]);
  expect(students.map(sectionIn)).toEqual(['B', 'A']);
  expect(read(file, [], students).students).toEqual(students);
});

test.each(['Name,ID,Section\n', ''])(
  'a student with one row per enrolment gets all their groups, with the header %j',
  (head) => {
    const rows = 'Ada Holt,5001,Lecture\nAda Holt,5001,Lab A\nBo Lee,5002,Lab B\nBo Lee,5002,Lecture';
    expect(parseRoster(head + rows, { chosen: new Map([[2, 'section']]) })).toMatchObject({
      students: [
        { name: 'Ada Holt', id: '5001' },
        { name: 'Bo Lee', id: '5002' },
      ],
      groupCells: [
        ['Lab A', 'Lecture'],
        ['Lab B', 'Lecture'],
      ],
      remarks: [],
    });
  },
);

test('rows without identifiers are one student only if the instructor says so', () => {
  const file = 'Name,Groups\nAda Holt,"A; B"\nAda Holt,"C; D"';
  expect(parseRoster(file).groupCells).toEqual([['A; B'], ['C; D']]);
  expect(parseRoster(file, { byName: true }).groupCells).toEqual([['A; B', 'C; D']]);
});

test('overlong groups, conflicting emails and ambiguous rows each get a warning', () => {
  expect(parseRoster(fileOf(['x'.repeat(101)])).doubts).toMatchObject([{ what: 'long-group' }]);
  expect(parseRoster('Name,ID,Email\nAda,5001,a@x.edu\nAda,5001,b@x.edu')).toMatchObject({
    students: [{ email: null }],
    doubts: [{ what: 'disputed' }],
  });
  expect(parseRoster('Name,ID,Email\nAda,,a@x.edu\nAda,5001,a@x.edu\nAda,5002,a@x.edu').remarks).toMatchObject([
    { line: 2, what: 'unclear' },
  ]);
});

test('groups that differ only by case are one section, spelt as the class already spells it', () => {
  const { students } = read(fileOf(['Thu', 'thu', 'Tue']));
  expect(students.map(sectionIn)).toEqual(['Thu', 'Thu', 'Tue']);
  expect(read(fileOf(['THU', 'thu', 'tue']), [], students).students.map(sectionIn)).toEqual(['Thu', 'Thu', 'Tue']);
});
