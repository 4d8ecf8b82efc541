/** Homework for some of the students: who sees it, who can begin it, and what it means for everybody else's marks. */
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { newToken } from '#server/system/random-ids.ts';
import { PROTOCOLS } from '#shared/protocols/registry.ts';
import { fetchDetailColumns } from '#client/class/marks/exports/column-details.ts';
import { gradeFile } from '#client/class/marks/exports/grade-files.ts';
import { averageOf } from '#shared/class/marks/gradebook.ts';
import { oneOfficer } from '#shared/protocols/paxos/lessons/ladder/one-officer.ts';
import { accepted, DAY, entry, TermClass } from '../../../../support/term-class.ts';

const TASK = { kind: 'questions', concepts: ['promising'], count: 3 } as const;
const RIGHT = [true, true, true];

let term: TermClass;
beforeEach(async () => {
  term = await TermClass.open();
});
afterEach(() => term.close());

async function assignTo(names: readonly string[], until: number | null = null): Promise<void> {
  const records = await Promise.all(names.map((name) => term.recordOf(name)));
  await term.teach({ type: 'assign', task: TASK, title: null, until, records });
}

const homeworkOf = async (token: string) => (await term.enter(token)).homework;

test('of the students in a class, only the chosen see targeted homework and can begin it, also after a restart', async () => {
  const ann = await term.attend('Ann');
  const bo = await term.attend('Bo');
  await assignTo(['Ann']);
  const records = [await term.recordOf('Ann')];
  await term.teach({ type: 'assign', lesson: oneOfficer.id, own: false, title: null, until: null, records });
  await term.restart();
  expect(await homeworkOf(ann)).toHaveLength(2);
  expect(await homeworkOf(bo)).toEqual([]);
  expect(accepted(await term.phone.request('ownTerm', {})).gradebook.columns).toEqual([]);

  const cardFor = async (as: string) =>
    accepted(await term.phone.request('assignment', { code: term.code, assignment: 1, as })).assignment;
  expect(await cardFor(ann)).not.toHaveProperty('notAssigned');
  expect(await cardFor(ann)).not.toHaveProperty('records');
  expect(await cardFor(bo)).toMatchObject({ notAssigned: true });
  const before = await term.records();
  expect(await term.begin(1, { as: bo })).toMatchObject({ code: 'not-assigned' });
  const attempt = { code: term.code, assignment: 2, role: oneOfficer.seats[0], token: bo };
  expect(await term.phone.request('attempt', attempt)).toMatchObject({ code: 'not-assigned' });
  expect(await term.records()).toEqual(before);

  await term.homework(1, { name: 'Ann' }, [true, true]);
  expect((await homeworkOf(ann))[0]).not.toHaveProperty('finished');
  await term.homework(1, { as: ann }, [true]);
  expect((await homeworkOf(ann))[0]).toMatchObject({ finished: true });
});

test('unfinished homework stays out of the average until it is finished or closed', async () => {
  await term.assign();
  await term.homework(1, { name: 'Ann' }, [true, true]);
  await term.homework(1, { name: 'Bo' }, RIGHT);
  const averages = async () => {
    const book = await term.book();
    return book.rows.map((row) => averageOf(book, row, 'understanding'));
  };
  expect(await averages()).toEqual([null, 100]);
  await term.teach({ type: 'set-assignment', assignment: 1, open: false, until: null });
  expect(await averages()).toEqual([67, 100]);
});

test('students are told that a practice homework is left out of the average, until the instructor counts it', async () => {
  const ann = await term.attend('Ann');
  await term.teach({ type: 'assign', task: TASK, title: null, until: null, leftOut: true });
  await term.homework(1, { as: ann }, RIGHT);
  const card = accepted(await term.phone.request('assignment', { code: term.code, assignment: 1 })).assignment;
  for (const one of [card, (await homeworkOf(ann))[0], (await term.book()).columns[0]])
    expect(one).toMatchObject({ leftOut: true });
  await term.teach({ type: 'count-column', column: 'homework_1', on: true });
  expect((await homeworkOf(ann))[0]).not.toHaveProperty('leftOut');
});

test('students who were not given the homework are neither missing nor zero, in the gradebook or in any export', async () => {
  await term.upload([entry('Ann', '1'), entry('Bo', '2'), entry('Cy', '3')]);
  await term.assign();
  await assignTo(['Ann', 'Cy'], term.now + DAY);
  for (const name of ['Ann', 'Bo', 'Cy']) await term.homework(1, { name }, RIGHT);
  await term.homework(2, { name: 'Ann' }, RIGHT);
  term.now += 2 * DAY;
  expect(await term.table()).toEqual([
    ['Ann', 100, 100],
    ['Bo', 100, 'unassigned'],
    ['Cy', 100, 'missing'],
  ]);
  const book = await term.book();
  expect(book.rows.map((row) => averageOf(book, row, 'understanding'))).toEqual([100, 100, 50]);

  vi.stubGlobal('navigator', { language: 'en' });
  const request = term.instructor.request.bind(term.instructor);
  const details = accepted(await fetchDetailColumns(PROTOCOLS, request, await term.desk(), book.columns[1]));
  const lineOfBo = (options: object) =>
    gradeFile(book, { format: 'spreadsheet', code: term.code, columns: ['homework_2'], ...options })
      .text.split('\r\n')
      .find((line) => /^(Bo|2),/.test(line));
  expect(lineOfBo({})).toBe('Bo,2,,,100,,,,unassigned,,');
  expect(lineOfBo({ details })).toMatch(/^Bo,2,,,unassigned,+unassigned,,(,[a-z-]+)+$/);
  expect(lineOfBo({ format: 'moodle' })).toBe('2,');
  expect(lineOfBo({ format: 'canvas' })).toBe('Bo,,2,2,,EX');
});

test('targeted homework follows a merge of records, and stays with whoever has begun it when the merge is undone', async () => {
  const robert = await term.attend('Robert');
  await term.attend('Bob');
  await assignTo(['Bob']);
  const from = await term.recordOf('Bob');
  const into = await term.recordOf('Robert');
  await term.records({ type: 'merge', from, into });
  expect(await homeworkOf(robert)).toHaveLength(1);
  await term.records({ type: 'unmerge', record: from });
  expect(await homeworkOf(robert)).toEqual([]);

  await term.records({ type: 'merge', from, into });
  await term.homework(1, { as: robert }, RIGHT);
  await term.records({ type: 'unmerge', record: from });
  expect(await term.table()).toEqual([
    ['Robert', 100],
    ['Bob', 'pending'],
  ]);
});

test('targeted homework follows a roster entry whose corrected name matches a student who has already joined', async () => {
  await term.upload([entry('Robret Lee', '1')]);
  const robert = await term.attend('Robert Lee');
  await assignTo(['Robret Lee']);
  await term.upload([entry('Robert Lee', '1')]);
  expect(await homeworkOf(robert)).toHaveLength(1);
  expect(await term.records()).toMatchObject([{ name: 'Robert Lee', id: '1', merged: [] }]);
});

test('deleting the last chosen student does not hand the homework to the whole class', async () => {
  await term.attend('Ann');
  const bo = await term.attend('Bo');
  const record = await term.recordOf('Ann');
  await assignTo(['Ann']);
  await term.records({ type: 'delete', record });
  expect(await homeworkOf(bo)).toEqual([]);

  const assign = (records: string[]) =>
    term.instructor.teach({ type: 'assign', task: TASK, title: null, until: null, records }, newToken());
  expect(await assign([record])).toMatchObject({ code: 'unknown-student' });
  expect(await assign([])).toMatchObject({ code: 'bad-request' });
});

test('the wrap-up lists the students who missed a concept, and its key points slide ends the exit ticket’s extra time', async () => {
  const ann = await term.attend('Ann');
  const bo = await term.attend('Bo');
  await term.step('ticket');
  await term.ticket(ann, [false]);
  await term.ticket(bo, [true, true, true, true, true]);
  await term.step('end');
  const { diagnosis } = accepted(await term.instructor.request('marks', { scope: { meeting: 1 } }));
  expect(diagnosis).toMatchObject([{ students: 2, missedBy: [await term.recordOf('Ann')] }]);
  expect((await term.desk()).ticket).toMatchObject({ finished: 1, finishing: 1 });
  expect((await term.enter(ann)).quiz).toMatchObject({ answered: 1 });
  await term.teach({ type: 'slide', slide: 1 });
  expect((await term.enter(ann)).quiz).toBeNull();
});

test('the homework page is told when a meeting is under way, and doesn’t mark the student present', async () => {
  const as = await term.attend('Ann');
  await term.assign();
  await term.restart();
  await term.nextMeeting();
  const isOn = async () =>
    accepted(await term.phone.request('assignment', { code: term.code, assignment: 1, as })).assignment.meetingOn;
  expect(await isOn()).toBeUndefined();
  await term.step('ticket');
  expect(await isOn()).toBe(true);
  expect((await term.desk()).absent).toMatchObject([{ name: 'Ann' }]);
  await term.step('end');
  expect(await isOn()).toBeUndefined();
  await term.step('ticket');
  term.now += DAY;
  expect(await isOn()).toBeUndefined();
});

test('the homework page is told when the instructor has opened the next meeting', async () => {
  await term.assign();
  await term.step('ticket');
  await term.teach({ type: 'next-meeting', from: 1, recess: true });
  const isOn = async () =>
    accepted(await term.phone.request('assignment', { code: term.code, assignment: 1 })).assignment.meetingOn;
  expect(await isOn()).toBeUndefined();
  await term.hold(2, null);
  expect(await isOn()).toBe(true);
});
