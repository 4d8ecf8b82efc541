/** Submitty's lists, which write a dropped student as a section and may write a role as a number. */
import { expect, test } from 'vitest';
import { parseRoster } from '#client/class/people/roster/roster.ts';

const PEOPLE = ['awu,Ann,Wu', 'blee,Bo,Lee', 'cray,Cy,Ray', 'dma,Di,Ma', 'eng,Ed,Ng'];

/** `ends` has the last cells of each person's row. */
function read(headings: string, ends: readonly string[], options = {}) {
  const rows = ends.map((end, i) => `${PEOPLE[i]},${end}`);
  const { students, flagged } = parseRoster(
    [`User ID,Given Name,Family Name,${headings}`, ...rows].join('\n'),
    options,
  );
  return {
    students: students.map(({ name, section }) => [name, section].filter(Boolean).join(' §')).join(),
    flagged: flagged.map(({ status, entries, isLeftOut }) => [
      status,
      entries.map(({ name }) => name).join(),
      isLeftOut,
    ]),
  };
}

test.each(['NULL', 'null'])('a student in the registration section %s has dropped the course', (section) => {
  expect(read('Registration Section,Rotation Section,Group', ['1,NULL,Student', `${section},2,Student`])).toEqual({
    students: 'Ann Wu §1',
    flagged: [[`Registration Section: ${section}`, 'Bo Lee', true]],
  });
});

test('a dropped student whom the instructor keeps is in no section', () => {
  const leavesOut = new Map([['Registration Section: NULL', false]]);
  expect(read('Registration Section', ['1', 'NULL'], { leavesOut }).students).toBe('Ann Wu §1,Bo Lee');
});

test('dropped students are left out even if the sections are ignored', () => {
  expect(read('Registration Section', ['1', 'NULL'], { chosen: new Map([[3, 'none']]) }).students).toBe('Ann Wu');
});

test('staff in the section NULL are listed only as staff', () => {
  expect(read('Registration Section,Group', ['1,Student', 'NULL,Instructor']).flagged).toEqual([
    ['Group: Instructor', 'Bo Lee', true],
  ]);
});

test.each(['NULL', 'N/A', '-', 'None'])('under another heading, %s is no section and leaves nobody out', (cell) => {
  expect(read('Section', ['0', cell]).students).toBe('Ann Wu §0,Bo Lee');
});

test('the registration types staff and withdrawn are left out, and auditors stay', () => {
  expect(read('Registration Type', ['graded', 'audit', 'withdrawn', 'staff', 'staff'])).toEqual({
    students: 'Ann Wu,Bo Lee',
    flagged: [
      ['Registration Type: withdrawn', 'Cy Ray', true],
      ['Registration Type: staff', 'Di Ma,Ed Ng', true],
    ],
  });
});

test.each([
  ['Registration Section,Group', ['A,4', 'A,4', 'A,4', 'A,1', 'A,3'], 'Ann Wu §A,Bo Lee §A,Cy Ray §A'],
  ['Group', ['4', '4', '4', '1', '3'], 'Ann Wu,Bo Lee,Cy Ray'],
  ['Group', ['4.0', 'Student', '4', 'Instructor', '3.0'], 'Ann Wu,Bo Lee,Cy Ray'],
])('under %s, the groups 1 to 3 are staff, and no group is a section: %j', (headings, ends, students) => {
  expect(read(headings, ends)).toEqual({
    students,
    flagged: [
      [expect.stringMatching(/^Group: .*Instructor/), 'Di Ma', true],
      ['Group: 3 = Limited Access Grader (Mentor)', 'Ed Ng', true],
    ],
  });
});

test('where few are in group 4, the groups may be teams, so the others are only flagged', () => {
  const { students, flagged } = read('Registration Section,Group', ['A,1', 'A,2', 'A,3', 'A,4']);
  expect([students.split(',').length, flagged.length]).toEqual([4, 3]);
});

test('numbered teams stay sections in a list that isn’t plainly Submitty’s', () => {
  expect(read('Group', ['1', '2', '3', '4'])).toEqual({
    students: 'Ann Wu §1,Bo Lee §2,Cy Ray §3,Di Ma §4',
    flagged: [],
  });
  expect(parseRoster('Name,Group\nAnn Wu,4\nBo Lee,4\nCy Ray,1').flagged).toEqual([]);
});
