/** Sections: where they come from, meetings that are held once for each, and their own deadlines. */
import { afterEach, beforeEach, expect, onTestFinished, test, vi } from 'vitest';
import { gradeFile } from '#client/class/marks/exports/grade-files.ts';
import { meetingDue } from '#client/class/people/sections/sections.ts';
import { parseRoster } from '#client/class/people/roster/roster.ts';
import { newToken } from '#server/system/random-ids.ts';
import { LiveInstructor, LiveStudent } from '../../../../support/live-class.ts';
import { accepted, DAY, entry, TermClass } from '../../../../support/term-class.ts';

const [RIGHT, WRONG] = [true, false].map((answer) => Array(5).fill(answer));
const QUESTION = { text: 'A secret question', options: ['Yes', 'No'], answer: 0 };
const listOf = (sections) =>
  Object.entries(sections).map(([name, section]) => ({ ...entry(name, `id-${name}`), section }));
const ROSTER = listOf({ Ann: 'A', Al: 'A', Bo: 'B', Bea: 'B' });

let term: TermClass;
let tokens: Record<string, string>;
beforeEach(async () => {
  term = await TermClass.open();
  await term.upload(ROSTER);
  await plan({ kind: 'ticket' });
  tokens = {};
  for (const { name, record } of await term.records()) tokens[name] = await term.signIn(record);
});
afterEach(() => term.close());

function plan(step) {
  const steps = [{ kind: 'arrive' }, step, { kind: 'end' }].map((one) => ({ ...one, id: one.kind, minutes: 3 }));
  return term.teach({ type: 'set-steps', steps });
}
/** A step counts only if the class has spent some time on it. */
function go(to: number) {
  term.now += 60_000;
  return term.teach({ type: 'go', from: to - 1, to });
}
const sitIn = (name: string) => term.phone.request('enterClass', { code: term.code, token: tokens[name], sitIn: true });
const sectionsOf = async () => (await term.records()).map(({ section }) => section);
const cells = async () => Object.fromEntries((await term.table()).map(([name, ...rest]) => [name, rest]));
const marksOf = async (meeting: number) => accepted(await term.instructor.request('marks', { scope: { meeting } }));

async function meet(meeting: number, section: string, answers: Record<string, boolean[]>) {
  await term.hold(meeting, section);
  await go(1);
  for (const [name, own] of Object.entries(answers)) {
    await sitIn(name);
    await term.ticket(tokens[name], own);
    await term.study(tokens[name], { type: 'pose' });
    const { current } = (await term.enter(tokens[name])).quiz;
    if (current.question.text)
      await term.study(tokens[name], { type: 'pick', question: current.id, option: current.question.options[1].id });
  }
  await go(2);
}

const LISTS = listOf({ Cy: 'B and A', Di: 'A, B', Ed: 'Tue, 10:00', Flo: 'A and Lab 1', Gus: '__proto__' });
const FIRSTS = ['B', 'A', 'Tue, 10:00', 'A and Lab 1', '__proto__'];

test('a section name that looks like a list is stored unchanged, also after a restart', async () => {
  await term.upload(LISTS, 'add');
  await term.restart();
  expect((await sectionsOf()).slice(4)).toEqual(LISTS.map(({ section }) => section));
});

test('students whom an earlier release stored keep their sections, whoever is added', async () => {
  await term.upload(LISTS, 'add');
  await term.restart(async () => {
    const stream = `roster/${term.code}`;
    for (const [row, text] of await term.store.names(stream))
      await term.store.setName(stream, row, text.replace(/,"meetsWith":"[^"]*"/, ''));
    return term.store;
  });
  await term.upload(listOf({ Hal: 'Lab 1' }), 'add');
  await term.restart();
  expect((await sectionsOf()).slice(4)).toEqual([...FIRSTS, 'Lab 1']);
});

test('Moodle’s groups are sections', async () => {
  const file =
    'First name,Last name,Email address,Groups\nCy,Ng,cy@x.edu,Lab 10\nDi,Wu,di@x.edu,Lab 2\nEd,Li,ed@x.edu,';
  await term.upload(parseRoster(file).students, 'add');
  expect((await term.desk()).sections).toEqual(['A', 'B', 'Lab 2', 'Lab 10']);
});

test('a later section gets the meeting’s protocol and warm-up, and the agenda that was prepared meanwhile is kept', async () => {
  await plan({ kind: 'warm-up' });
  await meet(1, 'A', {});
  const first = await term.desk();
  await term.hold(2, 'A');
  await term.teach({ type: 'set-steps', protocol: 'two-phase-commit', steps: [{ kind: 'arrive', minutes: 7 }] });
  const second = await term.desk();
  const taught = ({ settings, warmUp, agenda }) => [settings.room.protocol, warmUp.puzzle, agenda.steps];
  await term.hold(1, 'B');
  expect(taught(await term.desk())).toEqual(taught(first));
  await term.hold(2, 'A');
  expect(taught(await term.desk())).toEqual(taught(second));
});

test('section moves and renames survive a roster upload, and a student who is moved back follows the roster again', async () => {
  await term.teach({ type: 'add-section', section: 'C' });
  await term.teach({ type: 'move-to-section', records: ['r1', 'r2'], section: 'C' });
  await term.teach({ type: 'rename-section', section: 'B', to: 'Thursday' });
  await term.teach({ type: 'move-to-section', records: ['r2'], section: 'A' });
  await term.upload(listOf({ Ann: 'A', Al: 'B', Bo: 'B', Bea: 'A', Cy: 'B' }));
  await term.restart();
  expect(await sectionsOf()).toEqual(['C', 'Thursday', 'Thursday', 'A', 'Thursday']);
  await term.teach({ type: 'rename-section', section: 'A', to: null });
  await term.teach({ type: 'rename-section', section: 'Thursday', to: 'C' });
  expect(await sectionsOf()).toEqual(['C', 'C', 'C', undefined, 'C']);
});

test('nobody is absent before their section meets, attending another section earns the mark, and only the first counts', async () => {
  await meet(1, 'A', { Ann: RIGHT, Bo: WRONG });
  expect(await cells()).toEqual({ Ann: [100], Al: ['missing'], Bo: [0], Bea: ['pending'] });
  expect(meetingDue((await term.desk()).sittings, 'B')).toBe(1);
  await meet(1, 'B', { Ann: [], Al: RIGHT, Bo: RIGHT });
  expect(await cells()).toEqual({ Ann: [100], Al: [100], Bo: [0], Bea: ['missing'] });
  expect(meetingDue((await term.desk()).sittings, 'A')).toBe(2);
  const { marks, counted } = await marksOf(1);
  expect(Object.values(counted).map((who) => marks[who].understanding)).toEqual([100, 100, 0]);
  const work = await term.instructor.request('evidence', { scope: { meeting: 1 }, who: 'r3' });
  expect(work.evidence.map(({ outcome }) => outcome)).toEqual(Array(5).fill('wrong'));
});

test('a student who visits another section and leaves before the exit ticket can still do it with their own', async () => {
  await meet(1, 'A', { Ann: RIGHT, Bo: [] });
  expect((await cells()).Bo).toEqual(['pending']);
  await meet(1, 'B', { Bo: RIGHT });
  expect((await term.book()).rows[2].marks).toEqual([{ participation: 100, understanding: 100 }]);
});

test('a section that is weeks behind gets the same agenda and gradebook column, and a corrected answer re-marks both', async () => {
  await plan({ kind: 'ticket', questions: [QUESTION] });
  for (const meeting of [1, 2, 3]) await meet(meeting, 'A', { Ann: RIGHT });
  await term.restart();
  await meet(1, 'B', { Bo: RIGHT });
  expect(await term.desk()).toMatchObject({ meeting: 1, agenda: { steps: [{}, { questions: [QUESTION] }, {}] } });
  expect((await cells()).Bo[0]).toBeLessThan(100);
  const [{ question, tally }] = (await marksOf(1)).own;
  const key = question.options[1].id;
  expect(tally).toEqual({ [key]: 2 });
  await term.teach({ type: 'correct-key', meeting: 1, question: 0, key });
  await term.restart();
  expect(await cells()).toMatchObject({ Ann: [100, 100, 100], Bo: [100, 'pending', 'pending'] });
});

test('a section that has not met sees no question, and one that skips the exit ticket is not given 0', async () => {
  await plan({ kind: 'vote', question: QUESTION });
  await term.enter(tokens.Bo);
  await term.hold(1, 'A');
  await go(1);
  const { options } = (await term.enter(tokens.Ann)).discussion.question;
  await term.study(tokens.Ann, { type: 'vote', discussion: 1, option: options[0].id });
  term.now += 60_000;
  await term.teach({ type: 'advance-discussion', discussion: 1, stage: 'revealed', skip: true });
  const view = await term.enter(tokens.Bo);
  const work = accepted(await term.phone.request('evidence', { scope: { meeting: 1 }, who: view.student }));
  expect(view).toMatchObject({ absent: true, guestOf: 'A' });
  expect(JSON.stringify([view, work])).not.toContain(QUESTION.text);

  await term.hold(1, 'B');
  await plan({ kind: 'ticket' });
  await meet(1, 'B', { Bo: RIGHT });
  expect(await cells()).toEqual({ Ann: ['ungraded'], Al: ['ungraded'], Bo: [100], Bea: ['missing'] });
});

test('a section whose exit ticket was excluded stays ungraded after another section meets, absentees included', async () => {
  await term.hold(1, 'A');
  await go(1);
  await sitIn('Ann');
  await term.ticket(tokens.Ann, WRONG);
  await term.teach({ type: 'count-activity', activity: 'ticket', on: false });
  await meet(1, 'B', { Bo: RIGHT });
  expect(await cells()).toEqual({ Ann: ['ungraded'], Al: ['ungraded'], Bo: [100], Bea: ['missing'] });
});

test('a sitting that was held for the whole class can be assigned to one section afterwards', async () => {
  await meet(1, null, { Ann: RIGHT });
  expect((await cells()).Bo).toEqual(['missing']);
  await term.teach({ type: 'label-sitting', sitting: 1, section: 'A' });
  await term.teach({ type: 'rename-section', section: 'A', to: 'Monday' });
  expect(await cells()).toMatchObject({ Al: ['missing'], Bo: ['pending'] });
});

test('a sitting is unconfirmed until it is assigned to a section or to the whole class', async () => {
  const stage = async () => (await term.desk()).sittings.at(-1).unconfirmed;
  expect(await stage()).toBe('prepared');
  await term.hold(1, null);
  await term.restart();
  expect(await stage()).toBeUndefined();
  await term.teach({ type: 'next-meeting', from: 1 });
  await go(1);
  expect(await stage()).toBe('begun');
  await term.teach({ type: 'label-sitting', sitting: 2, section: null });
  expect(await stage()).toBeUndefined();
  await term.hold(3, null);
  expect(await stage()).toBeUndefined();
});

test('a section’s deadline may be earlier or later than the class’s, and survives renaming the section', async () => {
  const day = (count: number) => 1000 * DAY + count * DAY;
  await term.assign(day(2));
  await term.teach({ type: 'set-section-deadline', assignment: 1, section: 'A', until: day(1) });
  await term.teach({ type: 'set-section-deadline', assignment: 1, section: 'B', until: day(3) });
  await term.teach({ type: 'rename-section', section: 'B', to: 'Thursday' });
  await term.records({ type: 'adjust', record: 'r2', columns: ['homework_1'], adjustment: { until: day(4) } });
  term.now = day(1.5);
  expect(await term.begin(1, { as: tokens.Ann })).toMatchObject({ code: 'assignment-closed' });
  term.now = day(2.5);
  expect((await term.enter(tokens.Bo)).homework).toMatchObject([{ until: day(3) }]);
  await term.homework(1, { as: tokens.Bo }, RIGHT);
  expect(await cells()).toEqual({ Ann: ['missing'], Al: ['pending'], Bo: [100], Bea: ['pending'] });
});

test('an assistant can start a sitting only for their own section, even once renamed, and cannot interrupt another', async () => {
  const assistant = await assistantOf('B');
  await term.teach({ type: 'rename-section', section: 'B', to: 'Thursday' });
  const hold = (section) => assistant.teach({ type: 'hold-meeting', from: 1, meeting: 1, section }, newToken());
  await term.hold(1, 'A');
  await go(1);
  expect(await hold('Thursday')).toMatchObject({ code: 'still-meeting' });
  await go(2);
  for (const section of ['A', null]) expect(await hold(section)).toMatchObject({ code: 'other-section' });
  for (const answer of await Promise.all([hold('Thursday'), hold('Thursday')])) accepted(answer);
  expect((await term.desk()).sittings).toMatchObject([{ section: 'A' }, { section: 'Thursday', expected: 2 }]);
});

async function assistantOf(section: string) {
  const command = { type: 'invite', token: newToken(), name: 'Tia', role: 'assistant', sections: [section] };
  accepted(await term.instructor.request('team', { command }));
  const assistant = Object.assign(new LiveInstructor(term.origin, 'tia'), { code: term.code });
  onTestFinished(() => assistant.close());
  accepted(await assistant.enterClass(command.token));
  return assistant;
}

test('another section can interrupt a sitting that has no wrap-up step once its last step’s time is up', async () => {
  const assistant = await assistantOf('B');
  await term.teach({ type: 'set-steps', steps: ['arrive', 'ticket'].map((kind) => ({ kind, id: kind, minutes: 3 })) });
  await term.hold(1, 'A');
  await go(1);
  const hold = () => assistant.teach({ type: 'hold-meeting', from: 1, meeting: 1, section: 'B' }, newToken());
  expect(await hold()).toMatchObject({ code: 'still-meeting' });
  term.now += 3 * 60_000;
  accepted(await hold());
});

test('an assistant sees students who are not on the roster if they attended the assistant’s sitting, also afterwards', async () => {
  const assistant = await assistantOf('B');
  const seen = async () => (await assistant.request('gradebook', {})).gradebook.rows.map(({ name }) => name);
  await term.hold(1, 'B');
  tokens.Fin = await term.attend('Fin');
  expect(await seen()).toEqual(['Bo', 'Bea', 'Fin']);
  await meet(1, 'B', { Fin: RIGHT, Ann: RIGHT });
  await term.hold(1, 'A');
  await term.attend('Gus');
  expect(await seen()).toEqual(['Bo', 'Bea', 'Fin']);
});

test('a student’s view says whether their exit ticket from an earlier sitting of the same meeting counts', async () => {
  const hasTicket = async (name) => 'earlierTicket' in (await term.enter(tokens[name]));
  await meet(1, 'A', { Bo: WRONG, Bea: [] });
  expect(await hasTicket('Bo')).toBe(false);
  await term.hold(1, 'B');
  expect([await hasTicket('Bo'), await hasTicket('Bea')]).toEqual([true, false]);
  await term.hold(2, 'B');
  expect(await hasTicket('Bo')).toBe(false);
});

test.each([
  [{ type: 'hold-meeting', from: 1, meeting: 1, section: 'Z' }, 'unknown-section'],
  [{ type: 'hold-meeting', from: 1, meeting: 3, section: 'A' }, 'not-offered'],
  [{ type: 'hold-meeting', from: 2, meeting: 1, section: 'A' }, 'changed-meanwhile'],
  [{ type: 'move-to-section', records: ['r1', 'r99'], section: 'B' }, 'unknown-student'],
  [{ type: 'add-section', section: '  ' }, 'bad-request'],
])('the invalid section command %j is refused', async (command, code) => {
  expect(await term.instructor.teach(command, newToken())).toMatchObject({ code });
});

test.each(['spreadsheet', 'moodle', 'canvas'])(
  'a section’s %s grade export has only that section’s students',
  async (format) => {
    vi.stubGlobal('navigator', { language: 'en' });
    await term.teach({ type: 'move-to-section', records: ['r1'], section: 'B' });
    const { text } = gradeFile(await term.book(), { format, code: term.code, columns: [], section: 'B' });
    expect([...new Set(text.match(/id-\w+/g))]).toEqual(['id-Ann', 'id-Bo', 'id-Bea']);
  },
);

test('the homework page says that a meeting is under way only to the section that is meeting', async () => {
  await term.assign();
  const sheets = [await term.homework(1, { as: tokens.Al }, []), await term.homework(1, { as: tokens.Bea }, [])];
  await term.hold(1, 'A');
  await go(1);
  const isOn = async (as?: string) =>
    accepted(await term.phone.request('assignment', { code: term.code, assignment: 1, as })).assignment.meetingOn ===
    true;
  expect(await Promise.all([tokens.Ann, tokens.Bo, ...sheets, undefined].map(isOn))).toEqual([
    true,
    false,
    true,
    false,
    false,
  ]);
});

test('the wrap-up reports the failed and unfinished tickets of its own section', async () => {
  await meet(1, 'A', { Ann: RIGHT, Al: WRONG });
  await meet(1, 'B', { Bo: [true], Bea: RIGHT });
  const listed = (await term.desk()).students.flatMap(({ name, struggle }) =>
    struggle ? [[name, struggle.failedTicket]] : [],
  );
  expect(listed).toEqual([['Bo', { right: 1, answered: 1, size: 5 }]]);
});

test('a family name survives a restart and a roster upload without that column, but not a change of name', async () => {
  const familyAfter = async (text: string) => {
    await term.upload(parseRoster(text).students, 'add');
    await term.restart();
    return (await term.book()).rows.find(({ id }) => id === '7001').family;
  };
  expect(await familyAfter('Name,ID\nEva García López,7001')).toBeUndefined();
  expect(await familyAfter('First name,Last name,ID\nEva,García López,7001')).toBe('García López');
  expect(await familyAfter('Name,ID,Section\nEva García López,7001,A')).toBe('García López');
  expect(await familyAfter('Name,ID\nEva Ruiz,7001')).toBeUndefined();
});

test('correcting a sitting’s section marks students who entered as present, but not those who only left a tab open', async () => {
  async function enter(name, rest = {}) {
    const phone = new LiveStudent(term.origin, name);
    onTestFinished(() => phone.close());
    accepted(await phone.request('enterClass', { code: term.code, token: tokens[name], ...rest }));
  }
  const present = async () => (await term.desk()).students.map(({ name }) => name);
  await term.upload([...ROSTER, ...listOf({ Abe: 'A' })]);
  tokens.Abe = await term.signIn(await term.recordOf('Abe'));
  await enter('Ann');
  await enter('Abe', { attended: 0 });
  await term.teach({ type: 'label-sitting', sitting: 1, section: 'B' });
  await go(1);
  await enter('Al');
  await term.teach({ type: 'go', from: 1, to: 0 });
  expect(await present()).toEqual([]);
  await term.hold(1, 'A');
  expect((await present()).sort()).toEqual(['Al', 'Ann']);
});
