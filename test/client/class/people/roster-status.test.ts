import { expect, test } from 'vitest';
import { leaversOn } from '#client/class/people/roster/roster-leavers.ts';
import { parseRoster } from '#client/class/people/roster/roster.ts';

const names = (entries) => entries.map(({ name }) => name);

function read(text: string, options = {}) {
  const { students, flagged } = parseRoster(text, options);
  return {
    students: names(students),
    flagged: flagged.map(({ status, entries, isLeftOut }) => [status, names(entries).join(), isLeftOut]),
  };
}

const table = (heading: string, ann: string, bo: string): string =>
  `Name,ID,${heading}\nAnn Wu,7001,${ann}\nBo Lee,7002,${bo}\nCy Ray,7003,${ann}`;

test.each([
  ['Status', 'Enrolled', 'Withdrawn'],
  ['Status', 'Active', 'Not current'],
  ['Status', 'Enrolled', 'Wait-listed'],
  ['enrollment_state', 'active', 'inactive'],
  ['Registration Status', '**Web Registered**', 'Drop/Delete'],
  ['RSTS_CODE', 'RW', 'DD'],
  ['STDNT_ENRL_STATUS', 'E', 'W'],
  ['Status Note', '', 'Withdrawn'],
  ['Availability', 'Yes', 'No'],
  ['Is Active', 'TRUE', 'FALSE'],
  ['suspended', '0', '1'],
  ['选课状态', '已选', '已退课'],
  ['学籍状态', '在读', '休学'],
  ['是否退课', '否', '是'],
  ['备注', '班长', '休学'],
  ['Comments', 'Sits in front', 'dropped 9/12'],
  ['Status', 'Enrolled - Non-Degree', 'Dropped - Non-Payment'],
  ['Status', 'Registered Not for Credit', 'Not Registered'],
  ['Status', 'Active, no photo', 'No longer enrolled'],
  ['Status', 'Re-enrolled', 'Un-enrolled'],
  ['Status (as of 12 Sep)', 'Enrolled', 'Registration cancelled'],
  ['Status as of 9/12', 'Enrolled', 'Removed by instructor'],
  ['Status', 'Enrolled', 'Withdrawn at student request'],
  ['Standing', 'Enrolled', 'Withdrawn - Medical'],
  ['修读状态', '非重修', '已退选'],
  ['学籍状态', '非全日制在读', '不在籍'],
  ['选课状态', '不及格重修', '未选中'],
  ...[
    'STATUS_CD',
    'Status Desc',
    'Status Flag',
    'StatusName',
    'Status in Course',
    'Status - Fall 2026',
    'Status (2026)',
    'Student Course Registration Status',
  ].map((heading) => [heading, 'RE', 'DD']),
  ...[
    'Dropped after deadline',
    'Withdrawn - Student Request',
    'Late Drop Petition Approved',
    'Drop/Cancel',
    'Removed from course',
    'Administratively Removed',
    'Inactive - Graduated',
    'Not enrolled in this course',
    '申请退课已通过',
  ].map((status) => ['Status', 'Enrolled', status]),
  ['Current Status', 'Active', 'Inactive'],
  ['Academic Status', 'Good standing', 'Inactive'],
  ['Participant Status', '', 'Not enrolled'],
])('in the column %s, a student with %j stays and one with %j is left out', (heading, ann, bo) => {
  const { students, flagged } = read(table(heading, ann, bo));
  expect(students).toEqual(['Ann Wu', 'Cy Ray']);
  expect(flagged).toEqual([[expect.stringContaining(heading), 'Bo Lee', true]]);
});

test.each([
  'Audit',
  'invited',
  'XQ',
  '旁听',
  '休学后复学',
  'Withdrawal not approved',
  '',
  'Drop pending',
  'Withdrawal requested',
  'Withdrawal cancelled',
  'Drop-in',
  'Moved from waitlist',
  'Waiting for payment',
  'Hold removed',
  'Not confirmed',
  'Not yet registered',
  'Not enrolled in lab',
  'Drop petition not approved',
  'Withdrawn - request pending',
  'Withdraw request',
  '申请退课未通过',
  '退课申请中',
  '退学警告',
  '取消退课',
  '取消考试资格',
  '转学生',
  '未注册',
])('the status %j is flagged, but the student stays on the roster', (status) => {
  expect(read(table('Status', 'Enrolled', status))).toEqual({
    students: ['Ann Wu', 'Bo Lee', 'Cy Ray'],
    flagged: [[`Status: ${status || '—'}`, 'Bo Lee', false]],
  });
});

test.each([
  ['State', 'Ohio', 'Iowa'],
  ['Grade', 'E', 'D'],
  ['Enrolled', '2026-09-01', '2026-09-02'],
  ['Marital status', 'Single', 'Married'],
  ['Status Report (1234)', 'A', 'D'],
  ['Status (1234)', 'A', 'D'],
  ['Status Update [Total Pts: 10 Letter] |61', 'B', 'W'],
  ['Status Report Points Grade <Numeric MaxPoints:10>', '10', ''],
  ['是否重修', '是', '否'],
])('the column %s is not read as an enrolment status', (heading, ann, bo) => {
  expect(read(table(heading, ann, bo)).flagged).toEqual([]);
});

test.each([
  'Ann Wu,Enrolled\nBo Lee,Dropped\nCy Ray,Enrolled',
  'Name, Status\nAnn Wu, Enrolled\nBo Lee, Dropped\nCy Ray, Enrolled',
  '7001 Ann Wu Enrolled\n7002 Bo Lee Dropped\n7003 Cy Ray Enrolled',
  'Ann Wu\nBo Lee (dropped)\nCy Ray',
  table('Drop Date', '', '2026-09-12'),
])('the student who dropped is detected and left out in %j', (text) => {
  expect(read(text)).toEqual({ students: ['Ann Wu', 'Cy Ray'], flagged: [[expect.any(String), 'Bo Lee', true]] });
});

test.each([
  ['Notes', '', 'lowest quiz dropped'],
  ['Quiz 2', '8', 'Dropped'],
  ['Status Report (1234)', '', 'Withdrawn'],
  ['Financial Aid Status', 'Active', 'Cancelled'],
  ['Two-factor', 'Enabled', 'Disabled'],
  ['是否注册', '是', '否'],
])(
  'in the column %s, beside %j, the ambiguous value %j flags the student without removing them',
  (heading, ann, bo) => {
    expect(read(table(heading, ann, bo)).flagged).toEqual([[`${heading}: ${bo}`, 'Bo Lee', false]]);
  },
);

test('the instructor can keep those who left, and leave out hidden rows', () => {
  const text = table('Status', 'Enrolled', 'Dropped');
  expect(read(text, { hidden: [4] }).students).toEqual(['Ann Wu', 'Cy Ray']);
  const leavesOut = new Map([
    ['Status: Dropped', false],
    [null, true],
  ]);
  expect(read(text, { hidden: [4], leavesOut }).students).toEqual(['Ann Wu', 'Bo Lee']);
});

test('a student who dropped one section for another stays, in the new one', () => {
  const before = parseRoster('Name,ID\nAnn Wu,7001\nBo Lee,7002\nBo Lee,7003').students;
  const list = parseRoster(
    'Name,ID,Section,Status\nAnn Wu,7001,A,Dropped\nAnn Wu,7001,B,Enrolled\nBo Lee,7003,A,Dropped',
  );
  expect(list.students).toMatchObject([{ name: 'Ann Wu', section: 'B' }]);
  expect(leaversOn(before, list)).toEqual([before[2]]);
});
