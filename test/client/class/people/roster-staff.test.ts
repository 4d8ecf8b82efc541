import { expect, test } from 'vitest';
import { parseRoster } from '#client/class/people/roster/roster.ts';

const names = (entries) => entries.map(({ name }) => name).join();

function read(text: string, options = {}) {
  const { students, flagged } = parseRoster(text, options);
  return {
    students: names(students),
    flagged: flagged.map(({ entries, isLeftOut }) => [names(entries), isLeftOut]),
  };
}

const table = (heading: string, ann: string, bo: string): string =>
  `Name;ID;${heading}\nAnn Wu;7001;${ann}\nBo Lee;7002;${bo}\nCy Ray;7003;${ann}`;

const EVERYBODY = 'Ann Wu,Bo Lee,Cy Ray';
const WITHOUT_BO = { students: 'Ann Wu,Cy Ray', flagged: [['Bo Lee', true]] };

test.each([
  ...[
    'Instructor',
    'TA',
    'Head TA',
    'Teaching Assistant - Level 2',
    'Non-editing teacher',
    'Graduate Student Instructor',
    'Teacher, Manager',
    'Staff',
    'Tutor',
    'Reader',
    'Observer',
    'Course Builder',
  ].map((role) => ['Role', 'Student', role]),
  ['Role', '', 'TA'],
  ['Roles', 'Learner', 'Instructor'],
  ['role1', 'student', 'editingteacher'],
  ['Type', 'StudentEnrollment', 'TaEnrollment'],
  ['Course Role', 'S', 'P'],
  ['Group', 'Student', 'Full Access Grader (Grad TA)'],
  ['permission', '0', '10'],
  ['permission', '0.0', '5.0'],
  ['course_assistant', 'false', 'true'],
  ['角色', '学生', '助教'],
  ['身份', '本科生', '任课教师'],
  ['身分', '學生', '老師'],
  ['是否助教', '否', '是'],
])('in the column %s, a student with %j stays and a person with %j is left out', (heading, ann, bo) => {
  expect(read(table(heading, ann, bo))).toEqual(WITHOUT_BO);
});

test.each([
  'Ann Wu,Student\nBo Lee,TA\nCy Ray,Student',
  'Name, Role\nAnn Wu, Student\nBo Lee, TA\nCy Ray, Student',
  'Ann Wu\nBo Lee (Instructor)\nCy Ray',
])('the member of staff is left out in %j', (text) => {
  const { students, flagged } = read(text);
  expect([students, flagged]).toEqual(['Ann Wu,Cy Ray', [[expect.stringContaining('Bo Lee'), true]]]);
});

test.each([
  ...[
    'Student, Teacher',
    'Student, Instructor',
    'Student assistant',
    'Former TA',
    'Peer mentor',
    'Guest',
    '学生助教',
  ].map((role) => ['Role', 'Student', role]),
  ['Role', '', 'Manager'],
  ['Occupation', 'Student', 'Teacher'],
  ['备注', '', '助教'],
])('in the column %s, beside %j, the role %j flags the student without removing them', (heading, ann, bo) => {
  expect(read(table(heading, ann, bo))).toEqual({ students: EVERYBODY, flagged: [['Bo Lee', false]] });
});

test.each([
  ['Role', 'Developer', 'Designer'],
  ['Role', 'Student', 'Team leader'],
  ['Team role', 'Recorder', 'Instructor'],
  ['TA', 'Kim Ta', 'Al Marker'],
  ['TA', '0', '1'],
  ['Middle name', 'Mae', 'Ta'],
  ['身份', '学生', '班长'],
])('in the column %s, neither %j nor %j is staff', (heading, ann, bo) => {
  expect(read(table(heading, ann, bo))).toEqual({ students: EVERYBODY, flagged: [] });
});

test.each([
  ['Group', 'TB', 'TA'],
  ['Groups', 'Students', 'Tutors'],
  ['Section', 'Students A', 'Staff'],
])('in the column %s, %j and %j stay sections', (heading, ann, bo) => {
  expect(parseRoster(table(heading, ann, bo)).students.map(({ section }) => section)).toEqual([ann, bo, ann]);
});

test('Submitty’s sections are not its groups, which are roles', () => {
  const { students } = parseRoster('Given Name,Family Name,Registration Section,Group\nAnn,Wu,2,Student');
  expect(students).toMatchObject([{ name: 'Ann Wu', section: '2' }]);
});

test('somebody who has a student’s row as well as an assistant’s stays', () => {
  expect(read('Name,ID,Role\nBo Lee,7002,TA\nBo Lee,7002,Student').students).toBe('Bo Lee');
});

test('the instructor can keep the staff, or say that another column has the roles', () => {
  expect(read(table('Role', 'Student', 'TA'), { leavesOut: new Map([['Role: TA', false]]) }).students).toBe(EVERYBODY);
  expect(read(table('Tehtävä', 'Student', 'TA'), { chosen: new Map([[2, 'status']]) })).toEqual(WITHOUT_BO);
});
