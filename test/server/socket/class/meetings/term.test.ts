/** Meetings' dates, the homework that follows a meeting, and the Meetings tab's summary of both. */
import { expect, onTestFinished, test, vi } from 'vitest';
import { sittingAttendance, sparesAbsentees, ticketSpread } from '#client/class/marks/results/results.ts';
import {
  homeworkProgressOf,
  endCommand,
  homeworkAfter,
  sittingStatusOf,
  usualDeadline,
} from '#client/class/meetings/term.ts';
import { deadlineInAWeek } from '#client/class/base/dates.ts';
import { SHORTEST_ACTIVITY_MS } from '#shared/class/meetings/participation/counting.ts';
import { isFallingBehind } from '#shared/class/marks/gradebook.ts';
import { splitMaterial } from '#shared/class/material/pieces.ts';
import { NO_CLASS } from '#shared/class/whole/class.ts';
import { CLASS_DEFAULTS, withEvent } from '../../../../support/class-state.ts';
import { loadClass, saveClass } from '../../../../support/class-material.ts';
import { accepted, DAY, entry, STEPS, TermClass } from '../../../../support/term-class.ts';

// The page's messages need a browser, and the summaries use none.
vi.mock('#messages', () => ({ m: {} }));

const steps = STEPS.map((step) => ({ ...step, id: step.kind }));
const task = { kind: 'questions', concepts: ['promising'], count: 3 };
const draft = (title, meeting) => ({ title, until: null, task, meeting });
const day = (week) => (1001 + 7 * week) * DAY;

async function threeWeeks() {
  const term = await TermClass.open();
  onTestFinished(() => term.close());
  await term.teach({ type: 'set-topic', meeting: 1, topic: 'one' });
  for (const id of ['two', 'three']) await term.teach({ type: 'add-meeting', id, topic: id, protocol: 'paxos', steps });
  const keys = [1, 'two', 'three'];
  await term.teach({ type: 'set-dates', dates: keys.map((meeting, i) => ({ meeting, section: null, at: day(i) })) });
  await term.teach({ type: 'assign', ...draft('A', 1) });
  await term.teach({ type: 'save-draft', homework: draft('B', 'two') });
  await term.teach({ type: 'save-draft', homework: draft('C', 'three') });
  return term;
}

/** Each row's topic, week and homework. */
const rowsOf = (view) =>
  view.meetings.map(({ key, topic, dates = [] }) =>
    [
      topic,
      ...dates.map(({ at }) => (at - day(0)) / 7 / DAY),
      ...homeworkAfter(view, key).map(({ title }) => title),
    ].join(' '),
  );

test.each([
  [{ type: 'move-meeting', meeting: 'three', before: 'two' }, ['one 0 A', 'three 1 C', 'two 2 B']],
  [{ type: 'swap-meeting', meeting: 'three', current: 1 }, ['three 0 C', 'two 1 B', 'one 2 A']],
  [{ type: 'remove-meeting', meeting: 'two' }, ['one 0 A', 'three 2 C']],
  [{ type: 'next-meeting', from: 1 }, ['one 0 A', 'two 1 B', 'three 2 C']],
  [{ type: 'move-assignment', assignment: 1, meeting: 'three' }, ['one 0', 'two 1 B', 'three 2 A C']],
  [{ type: 'set-dates', dates: [{ meeting: 'two', section: null, at: null }] }, ['one 0 A', 'two B', 'three 2 C']],
  [{ type: 'save-draft', homework: draft('D'), replaces: 1 }, ['one 0 A', 'two 1 D', 'three 2 C']],
  [{ type: 'assign', ...draft('D'), draft: 2 }, ['one 0 A', 'two 1 B', 'three 2 D']],
])('homework stays with its meeting, and the dates stay in order, after %j', async (command, rows) => {
  const term = await threeWeeks();
  await term.teach(command);
  await term.restart();
  expect(rowsOf(await term.desk())).toEqual(rows);
});

test('removing a meeting removes its drafts, and leaves its assigned homework and every other draft', async () => {
  const term = await threeWeeks();
  await term.teach({ type: 'save-draft', homework: draft('Second', 'two') });
  await term.teach({ type: 'save-draft', homework: draft('Loose') });
  await term.teach({ type: 'assign', ...draft('Assigned', 'two') });
  await term.teach({ type: 'remove-meeting', meeting: 'two' });
  await term.restart();
  const view = await term.desk();
  expect(rowsOf(view)).toEqual(['one 0 A', 'three 2 C']);
  expect(homeworkAfter(view, null).map(({ title }) => title)).toEqual(['Assigned', 'Loose']);
});

test('a meeting that an earlier release removed keeps its drafts', () => {
  const saved = withEvent(NO_CLASS, { type: 'draft-saved', id: 1, homework: draft('B', 'two') });
  const removed = { type: 'meeting-removed', meeting: 'two' };
  const state = { ...saved, settings: CLASS_DEFAULTS };
  expect(withEvent(state, removed).drafts).toHaveLength(1);
  expect(withEvent(state, { ...removed, withDrafts: true }).drafts).toEqual([]);
});

test('a scheduled date does not start its meeting, is not sent to students, and survives renaming its section', async () => {
  const term = await threeWeeks();
  await term.teach({ type: 'add-section', section: 'Mon' });
  await term.teach({ type: 'set-dates', dates: [{ meeting: 'two', section: 'Mon', at: day(9) }] });
  await term.teach({ type: 'rename-section', section: 'Mon', to: 'Tue' });
  term.now = day(10);
  await term.restart();
  const { meeting, meetings, assignments } = await term.desk();
  expect([meeting, assignments.length, meetings[1].dates.at(-1)]).toEqual([1, 1, { section: 'Tue', at: day(9) }]);
  expect(JSON.stringify(await term.enter(await term.attend('Ann')))).not.toContain(String(day(9)));
});

test('dates for an unknown meeting, or too many, are refused whole', async () => {
  const term = await threeWeeks();
  const refusal = async (dates) => (await term.instructor.teach({ type: 'set-dates', dates })).code;
  expect(await refusal([1, 'gone'].map((meeting) => ({ meeting, section: null, at: 0 })))).toBe('unknown-meeting');
  expect(await refusal(Array.from({ length: 498 }, (_, i) => ({ meeting: 1, section: `S${i}`, at: 0 })))).toBe(
    'too-many-dates',
  );
  expect(rowsOf(await term.desk())).toEqual(['one 0 A', 'two 1 B', 'three 2 C']);
});

test('an exported class file keeps the dates and each meeting’s homework', async () => {
  const term = await threeWeeks();
  const { owner } = await loadClass(term.origin, await saveClass(term.origin, term.instructor));
  accepted(await owner.enterClass(owner.token));
  expect(rowsOf(owner.desk)).toEqual(['one 0 A', 'two 1 B', 'three 2 C']);
});

/** Noon in Los Angeles, which is Tuesday in the zone of the tests. */
const MONDAY = { section: null, at: Date.parse('2027-01-11T12:00-08:00'), day: '2027-01-11' };
const datesOf = async (term) => (await term.desk()).meetings.map(({ dates }) => dates);

test('a meeting’s calendar day survives a restart, changes to other dates, and export and import', async () => {
  const term = await threeWeeks();
  await term.teach({ type: 'set-dates', dates: [{ meeting: 'two', ...MONDAY }] });
  await term.teach({ type: 'set-dates', dates: [{ meeting: 1, section: null, at: null }] });
  await term.restart();
  expect(await datesOf(term)).toEqual([undefined, [MONDAY], [{ section: null, at: day(2) }]]);

  const file = await saveClass(term.origin, term.instructor);
  expect(file).not.toContain('"day"');
  const { owner } = await loadClass(term.origin, file);
  accepted(await owner.enterClass(owner.token));
  expect(owner.desk.meetings[1].dates).toMatchObject([{ day: MONDAY.day }]);
});

test.each([
  ['2027-01-12', MONDAY.at, true],
  ['2028-02-29', Date.parse('2028-02-29T23:59-12:00'), true],
  ['2100-03-01', Date.parse('2100-03-01T00:00+14:00'), true],
  ['2100-03-01', Date.parse('2100-02-28T23:59+14:00'), false],
  ['2027-01-11', MONDAY.at + DAY, false],
  ['2027-02-29', Date.parse('2027-03-01'), false],
  ['11 Jan 2027', MONDAY.at, false],
])('a meeting date with the calendar day %s and the timestamp %i is accepted: %s', async (named, at, isTaken) => {
  const term = await threeWeeks();
  const date = { section: null, at, day: named };
  const meetings = [{ topic: null, protocol: 'paxos', steps, dates: [date] }];
  for (const command of [
    { type: 'set-dates', dates: [{ meeting: 1, ...date }] },
    { type: 'add-material', material: { lessons: [], homework: [], meetings } },
  ])
    expect((await term.instructor.teach(command)).code).toBe(isTaken ? undefined : 'bad-request');
});

test.each([1, 500, 700, 100_000])(
  'homework stays linked to its meeting when material is imported in parts of size %i',
  async (size) => {
    const term = await threeWeeks();
    const { material } = accepted(await term.instructor.request('material', { part: 0 }));
    const copy = await TermClass.open();
    onTestFinished(() => copy.close());
    await copy.teach({ type: 'set-topic', meeting: 1, topic: 'own' });
    const [first, ...rest] = material.meetings;
    await copy.teach({ type: 'set-dates', dates: first.dates.map((date) => ({ ...date, meeting: 1 })) });
    // Material in one part is added after the class's own meetings. Several parts are for filling a new class.
    const parts = splitMaterial(material, size);
    const isWhole = parts.some((one) => one.meetings.length === 3 && one.homework.length === 3);
    const sent = isWhole
      ? parts
      : parts.map((one) => ({ ...one, meetings: one.meetings.filter((its) => rest.includes(its)) }));
    for (const part of sent) await copy.teach({ type: 'add-material', material: part });
    expect(rowsOf(await copy.desk())).toEqual([
      ...(isWhole ? ['own 0', 'one 0 A'] : ['own 0 A']),
      'two 1 B',
      'three 2 C',
    ]);
  },
);

test('the term overview shows two sections’ status, attendance and homework progress as their meetings are held', async () => {
  const term = await threeWeeks();
  const sections = { Ann: 'Mon', Bo: 'Mon', Cy: 'Mon', Di: 'Thu' };
  await term.upload(Object.entries(sections).map(([name, section]) => ({ ...entry(name), section })));
  const standings = async () => {
    const view = await term.desk();
    return [1, 2].map((meeting) => ['Mon', 'Thu'].map((section) => sittingStatusOf(view, { meeting, section })).join());
  };
  expect(await standings()).toEqual(['due,due', 'later,later']);

  await term.hold(1, 'Mon');
  const ann = await term.attend('Ann');
  const bo = await term.attend('Bo');
  await term.step('ticket');
  expect(await standings()).toEqual(['live,due', 'due,later']);
  await term.ticket(ann, [true, true, true, true, true]);
  await term.ticket(bo, [false, false, false, false, false]);
  await term.hold(2, 'Thu');
  await term.teach({ type: 'go', from: 0, to: 1 });
  expect(await standings()).toEqual(['held,skipped', 'due,live']);

  await term.homework(1, { name: 'Ann' }, [true, true, true]);
  await term.homework(1, { name: 'Bo' }, [true]);
  const book = await term.book();
  expect(sittingAttendance(book, { meeting: 1, section: 'Mon' })).toEqual({ count: 2, all: 3 });
  expect(ticketSpread(book, { meeting: 1, section: null })).toMatchObject({ mean: 50, count: 2 });
  expect(homeworkProgressOf(book, (await term.desk()).assignments[0])).toEqual({ count: 1, all: 4, begun: 2 });
  await term.teach({ type: 'set-assignment', assignment: 1, open: false, until: null });
  expect(homeworkProgressOf(await term.book(), (await term.desk()).assignments[0])).toEqual({
    count: 1,
    all: 4,
    begun: 2,
  });
});

test('ending a sitting without naming the next section uses up no prepared meeting, and makes nobody absent', async () => {
  const term = await threeWeeks();
  await term.upload(['Mon', 'Thu'].map((section) => ({ ...entry(`${section} student`), section })));
  await term.hold(1, 'Mon');
  const token = await term.attend('Mon student');
  await term.step('ticket');
  await term.ticket(token, [true, true, true, true, true]);
  for (let resent = 0; resent < 2; resent += 1) await term.teach({ type: 'hold-meeting', from: 1, meeting: 1 });
  const { meetings, sittings } = await term.desk();
  expect(meetings.map(({ number }) => number)).toEqual([1, null, null]);
  expect(sittings).toMatchObject([
    { section: 'Mon', held: true },
    { meeting: 1, unconfirmed: 'prepared' },
  ]);
  expect((await term.table()).map((row) => row[1])).toEqual([100, 'pending']);
});

test('a sitting held for the wrong section is pointed out, and can be corrected after it has ended', async () => {
  const term = await threeWeeks();
  const sections = { Ann: 'Mon', Bo: 'Mon', Cy: 'Mon', Di: 'Thu' };
  await term.upload(Object.entries(sections).map(([name, section]) => ({ ...entry(name), section })));
  await term.hold(1, 'Thu');
  const tokens = [await term.attend('Ann'), await term.attend('Bo')];
  await term.step('ticket');
  for (const token of tokens) accepted(await term.phone.request('enterClass', { code: term.code, token, sitIn: true }));
  for (const token of tokens) await term.ticket(token, [true, true, true, true, true]);
  expect((await term.desk()).sittings.at(-1).mostlyFrom).toBe('Mon');
  term.now += SHORTEST_ACTIVITY_MS;
  await term.hold(2, 'Mon');
  const marks = async () => (await term.table()).map((row) => row[1]);
  expect(await marks()).toEqual([100, 100, 'pending', 'missing']);

  const correction = { type: 'label-sitting', sitting: 1, section: 'Mon' };
  expect(await term.instructor.teach(correction)).toMatchObject({ code: 'changed-meanwhile' });
  await term.teach({ ...correction, ended: true });
  expect(await marks()).toEqual([100, 100, 'missing', 'pending']);
  const book = await term.book();
  expect(book.rows.filter((row) => isFallingBehind(book, row)).map(({ name }) => name)).toEqual(['Cy']);
});

async function twoSections() {
  const term = await threeWeeks();
  await term.upload([
    { ...entry('Ann'), section: 'Mon' },
    { ...entry('Di'), section: 'Thu' },
  ]);
  const ann = await term.attend('Ann');
  const di = await term.attend('Di');
  await term.hold(1, 'Mon');
  await term.enter(ann);
  await term.step('end');
  return { term, ann, di };
}

test('a class is in recess between sittings, and students who open it meanwhile are present at the next one', async () => {
  const { term, ann, di } = await twoSections();
  await term.teach(endCommand(await term.desk()));
  await term.restart();
  expect((await term.desk()).recess).toEqual({ meeting: 1, section: 'Mon' });
  expect((await term.enter(di)).recess).toEqual({ cameAt: null });
  expect((await term.enter(ann)).recess).toEqual({ cameAt: expect.any(Number) });
  await term.enter(di);
  await term.hold(1, 'Thu');
  const { recess, students } = await term.desk();
  expect([recess, students.map(({ name }) => name)]).toEqual([undefined, ['Di']]);
});

test.each([
  { type: 'hold-meeting', from: 2, meeting: 2, section: null },
  { type: 'go', from: 0, to: 1 },
  { type: 'next-meeting', from: 2 },
])('the recess between sessions ends with %j', async (command) => {
  const term = await threeWeeks();
  await term.step('end');
  await term.teach(endCommand(await term.desk()));
  expect((await term.desk()).recess).toEqual({ meeting: 1, section: null });
  await term.teach(command);
  expect((await term.desk()).recess).toBeUndefined();
});

test('homework is due a week after the last section meets, even if that has no date', async () => {
  const { term } = await twoSections();
  const now = day(0) - DAY;
  const due = async (key) => new Date(usualDeadline(await term.desk(), key, now)).getTime();
  const weekAfterDay = (at) => new Date(deadlineInAWeek(at)).getTime();
  const setDate = (section, at) => term.teach({ type: 'set-dates', dates: [{ meeting: 1, section, at }] });
  await setDate('Thu', day(0) + 3 * DAY);
  expect([await due(1), await due('three')]).toEqual([weekAfterDay(day(0) + 3 * DAY), weekAfterDay(day(2))]);
  for (const section of ['Thu', null]) await setDate(section, null);
  expect(await due(1)).toBe(weekAfterDay(now + 6 * DAY));
});

test('looking up the class’s code lists the homework that is open, without saying whom it is for', async () => {
  const { term } = await twoSections();
  await term.teach({ type: 'assign', ...draft('For Ann', 1), records: [await term.recordOf('Ann')] });
  await term.teach({ type: 'assign', ...draft('Closed', 1) });
  await term.teach({ type: 'set-assignment', assignment: 3, open: false, until: null });
  const look = async () => accepted(await term.phone.request('look', { code: term.code })).class;
  expect(await look()).toEqual({
    code: term.code,
    locked: false,
    joining: 'anybody',
    homework: [
      { assignment: 1, title: 'A', until: null, task },
      { assignment: 2, title: 'For Ann', until: null, task },
    ],
  });
  await term.hold(1, 'Thu');
  expect((await look()).expectsStudents).toBe(true);
});

test('a student counts as present at a meeting that gave no marks', async () => {
  const term = await threeWeeks();
  await term.upload([entry('Ann'), entry('Bo')]);
  await term.attend('Ann');
  await term.step('end');
  await term.hold(2, null);
  await term.restart();
  expect(sittingAttendance(await term.book(), { meeting: 1, section: null })).toEqual({ count: 1, all: 2 });
  const { students } = accepted(await term.instructor.request('meeting', { meeting: 1 })).meeting;
  expect(students.map(({ present }) => present)).toEqual([true, false]);
});

test('attendance counts omit a student who was removed from the roster, but include one who was never on it', async () => {
  const term = await threeWeeks();
  await term.upload([entry('Ann', '1'), entry('Bo', '2')]);
  await term.step('end');
  for (const name of ['Ann', 'Bo', 'Visitor']) await term.attend(name);
  await term.hold(2, null);
  await term.upload([entry('Ann', '1')]);
  const book = await term.book();
  expect(book.rows.filter(({ dropped }) => dropped).map(({ name }) => name)).toEqual(['Bo']);
  expect(sittingAttendance(book, { meeting: 1, section: null })).toEqual({ count: 2, all: 2 });
});

test('flags a section whose absentees are ungraded while another section’s get 0', () => {
  const columns = [{ id: 'meeting_1', kind: 'meeting', meeting: 1, began: 0 }];
  const rows = [
    { section: 'Mon', marks: [null], ungraded: ['meeting_1'] },
    { section: 'Thu', marks: [null] },
  ];
  const spared = (some) =>
    ['Mon', 'Thu'].filter((section) =>
      sparesAbsentees({ columns, rows: some, gradeBy: 'understanding' }, { meeting: 1, section }),
    );
  expect([spared(rows), spared(rows.slice(0, 1))]).toEqual([['Mon'], []]);
});

test('a sitting keeps the agenda that it had, when the meeting is edited for the next section', async () => {
  const term = await threeWeeks();
  await term.upload([
    { ...entry('Ann'), section: 'Mon' },
    { ...entry('Bo'), section: 'Thu' },
  ]);
  const agendaWith = (title) => STEPS.map((step) => ({ ...step, id: step.kind, title }));
  for (const section of ['Mon', 'Thu']) {
    await term.hold(1, section);
    await term.teach({ type: 'set-steps', steps: agendaWith(section) });
    await term.step('end');
  }
  await term.hold(2, 'Mon');
  await term.teach({ type: 'set-steps', meeting: 1, steps: agendaWith('Next year') });
  await term.restart();
  expect(accepted(await term.instructor.request('meeting', { meeting: 1 })).meeting).toMatchObject({
    steps: agendaWith('Next year'),
    sittings: ['Mon', 'Thu'].map((section) => ({ section, steps: agendaWith(section) })),
  });
});
