/** The instructor's side of two devices under one name. */
import { describe, expect, test, vi } from 'vitest';
import { gradeFile } from '#client/class/dashboard/gradebook/grade-files.ts';
import { newToken } from '#server/system/random-ids.ts';
import { hasWaitingWork } from '#shared/class/marks/gradebook.ts';
import { deviceClass, NOTE, RIGHT, WRONG } from '../../../support/device-class.ts';
import { teamClass } from '../../../support/team-class.ts';
import { accepted } from '../../../support/term-class.ts';

const ANA = 'Ana García';
const BEN = 'Ben Okafor';

/** The first device has failed homework 1. The second has done both well. */
async function conflict() {
  const scene = await deviceClass();
  const first = await scene.type(ANA, 1, WRONG);
  const second = await scene.type(ANA, 1, RIGHT);
  await scene.term.homework(2, { as: second }, RIGHT);
  return { ...scene, first, second };
}

describe('work that waits', () => {
  test('is flagged beside the record’s own mark, which it never hides, also after a restart', async () => {
    const { term, claims, cellsOf } = await conflict();
    const before = await claims();
    await term.restart();
    expect(await claims()).toEqual(before);
    expect(before).toMatchObject([{ record: 'r1', doubt: 'repeated', repeated: ['homework_1'] }]);
    expect(await cellsOf(ANA)).toEqual([0, 'pending']);
    const marks = [{ understanding: 100 }, { understanding: 100 }];
    expect((await term.book()).rows[0].waiting).toMatchObject([{ claim: before[0].claim, marks }]);
  });

  test('is not flagged if the worksheet was merely opened', async () => {
    const { term, type, claims } = await deviceClass();
    await type(ANA, 1, RIGHT);
    await type(ANA, 1, []);
    expect(hasWaitingWork((await term.book()).rows[0], 0)).toBe(false);
    expect((await claims())[0]).not.toHaveProperty('repeated');
  });

  test('is in no export, standing or list of attendance, and gets no personal link', async () => {
    const { term, second } = await conflict();
    await term.enter(second);
    vi.stubGlobal('navigator', { language: 'en' });
    const { text } = gradeFile(await term.book(), { format: 'spreadsheet', code: term.code, columns: ['homework_1'] });
    vi.unstubAllGlobals();
    expect(text.match(/Ana/g)).toHaveLength(1);
    const ask = async (name, fields) => accepted(await term.instructor.request(name, fields));
    expect((await ask('marks', { scope: { assignment: 1 } })).counted).toEqual({ r1: 'p1' });
    expect(Object.keys((await ask('standings', { scope: { assignment: 1 } })).standings)).toEqual(['r1', 'r2']);
    expect((await ask('meeting', { meeting: 1 })).meeting.students).toHaveLength(2);
    expect((await ask('links', {})).links).toHaveLength(2);
  });

  test('gets no proof from a stale approval, and no second try from a merge', async () => {
    const { term, cellsOf } = await conflict();
    const approve = { command: { type: 'approve', who: 'p2' } };
    expect(await term.instructor.request('records', approve)).toMatchObject({ code: 'changed-meanwhile' });
    await term.records({ type: 'merge', from: 'r1', into: 'rp2' });
    expect(await cellsOf(ANA)).toEqual([0, 100]);
  });
});

describe('one answer settles a claim', () => {
  test.each([
    { verdict: 'the same student', admit: true, ana: [0, 100], first: [0, 100], second: [0, 100] },
    {
      verdict: 'the same, and the second try counts',
      admit: true,
      instead: 'work',
      ana: [100, 100],
      first: [100, 100],
    },
    { verdict: 'an impostor came first', admit: true, instead: 'device', ana: [100, 100], first: [0, null] },
    { verdict: 'somebody else', admit: false, ana: [0, 'pending'], first: [0, null] },
  ])('$verdict', async ({ admit, instead, ana, first, second = [100, 100] }) => {
    const scene = await conflict();
    const { term, adjust, claims, answer, shownTo, cellsOf } = scene;
    await adjust('r1', 'homework_1', { note: NOTE });
    const [{ claim }] = await claims();
    accepted(await answer(admit, instead));
    await term.restart();
    expect([await cellsOf(ANA), await claims()]).toEqual([ana, []]);
    expect([await shownTo(scene.first), await shownTo(scene.second)]).toEqual([first, second]);
    const seesNote = async (token) => JSON.stringify(await term.ownTerm(token)).includes(NOTE);
    expect([await seesNote(scene.first), await seesNote(scene.second)]).toEqual([false, admit]);
    expect(await term.table()).toHaveLength(admit && instead !== 'device' ? 2 : 3);
    expect(await term.instructor.request('answerClaim', { claim, admit })).toMatchObject({ code: 'claim-over' });
  });

  test('but not after the student has paired the devices, when it would choose the second try', async () => {
    const { term, claims, cellsOf, first, second } = await conflict();
    const [{ claim }] = await claims();
    await term.pair(first, second);
    expect(await term.instructor.request('answerClaim', { claim, admit: true })).toMatchObject({ code: 'claim-over' });
    expect(await cellsOf(ANA)).toEqual([0, 100]);
  });

  test('but never takes the record from a student who has shown proof', async () => {
    const { term, answer } = await conflict();
    await term.signIn('r1');
    expect(await answer(true, 'device')).toMatchObject({ code: 'changed-meanwhile' });
  });
});

describe('admitting a whole list', () => {
  test('joins the work, and shows neither device the other’s', async () => {
    const { term, type, admitAll, shownTo, cellsOf } = await deviceClass();
    const first = await type(ANA, 1, RIGHT);
    const second = await type(ANA, 2, WRONG);
    expect([await admitAll(), await cellsOf(ANA)]).toEqual([1, [100, 0]]);
    expect([await shownTo(first), await shownTo(second)]).toEqual([
      [100, null],
      [null, 0],
    ]);
    await term.homework(1, { as: second }, WRONG);
    expect(await cellsOf(ANA)).toEqual([100, 0]);
  });

  test('gives no second try through a worksheet that the first device had merely opened', async () => {
    const { term, ask, type, claims, admitAll, cellsOf } = await deviceClass();
    const first = await type(ANA, 1, []);
    await type(ANA, 1, WRONG);
    await admitAll();
    expect(await ask('worksheet', { assignment: 1, token: first })).toMatchObject({ code: 'bad-token' });
    await term.homework(1, { as: first }, RIGHT);
    expect([await cellsOf(ANA), await claims()]).toMatchObject([[0, 'pending'], [{ repeated: ['homework_1'] }]]);
  });

  test('lets neither device sign the other out by leaving', async () => {
    const { term, join, type, admitAll } = await deviceClass();
    const first = await type(ANA, 1, RIGHT);
    const { token } = await join(ANA);
    await admitAll();
    await term.records({ type: 'approve', who: 'p1' });
    await term.study(token, { type: 'leave' });
    expect(await term.enter(first)).toMatchObject({ student: 's2', proven: true });
  });

  test('leaves each device’s exit ticket in its own row of the instructor’s grid', async () => {
    const { term, join, admitAll } = await deviceClass();
    const { token: first } = await join(ANA);
    const { token: second } = await join(ANA);
    await admitAll();
    await term.step('ticket');
    await term.enter(first);
    await term.ticket(second, [true, true]);
    const { rows } = accepted(await term.instructor.request('ticketAnswers', {}));
    expect(rows.s1).not.toEqual(rows.s2);
  });
});

describe('a wrong approval is undone', () => {
  test('by separating the records, which takes the device’s proof', async () => {
    const { term, answer, shownTo, first, second } = await conflict();
    await answer(true);
    await term.records({ type: 'approve', who: 'p1' });
    await term.records({ type: 'unmerge', record: 'rp2' });
    expect([await shownTo(first), await shownTo(second)]).toEqual([
      [0, null],
      [100, 100],
    ]);
    expect(await term.enter(second)).not.toHaveProperty('proven');
  });

  test('by matching the student to another roster entry', async () => {
    const { term, adjust } = await deviceClass();
    const token = await term.attend(ANA);
    await term.homework(1, { as: token }, RIGHT);
    await term.records({ type: 'approve', who: 's1' });
    for (const record of ['r1', 'r2']) await adjust(record, 'homework_1', { note: NOTE });
    accepted(await term.instructor.request('nameStudent', { student: 's1', name: BEN, key: 'id:002' }));
    expect(JSON.stringify(await term.ownTerm(token))).not.toContain(NOTE);
  });
});

test('`claim` joins a class at once, but never with an instructor’s token', async () => {
  const { term, ask } = await deviceClass();
  await term.attend(ANA);
  const claim = (token) => ask('claim', { name: ANA, token, again: false });
  expect(await claim(newToken())).toEqual({ ok: true, in: true, provisional: true });
  expect(await claim(term.instructor.token)).toMatchObject({ code: 'not-student' });
});

test('an assistant sees and settles only their sections’ claims, and chooses no work unless they may mark', async () => {
  const { term, invite } = await teamClass();
  for (const name of ['Ada', 'Zebulon']) await term.homework(1, { name, returning: true }, RIGHT);
  const [ada, zebulon] = (await term.desk()).claims;
  const assistant = await invite('Tam', 'assistant', ['Mon']);
  const answer = ({ claim }, more) => assistant.request('answerClaim', { claim, admit: true, ...more });
  expect(assistant.desk.claims).toEqual([ada]);
  expect(JSON.stringify(await assistant.request('records', {}))).not.toContain('Zebulon');
  expect(await answer(zebulon)).toMatchObject({ code: 'other-section' });
  expect(await answer(ada, { instead: 'work' })).toMatchObject({ code: 'not-permitted' });
  accepted(await answer(ada));
});
