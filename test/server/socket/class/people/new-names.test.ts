/** Who may join under a new name: the class's setting, its lock and its size. */
import { describe, expect, test } from 'vitest';
import { newToken } from '#server/system/random-ids.ts';
import { PIN } from '../../../../support/by-name.ts';
import { deviceClass, RIGHT } from '../../../../support/device-class.ts';
import { ADA, connectedClass } from '../../../../support/lms-class.ts';
import { teamClass } from '../../../../support/team-class.ts';
import { accepted, entry } from '../../../../support/term-class.ts';

const ANA = 'Ana García';
const BEN = 'Ben Okafor';
const ALL_RIGHT = Array(5).fill(true);

describe('the setting', () => {
  test.each([
    ['roster', 'not-on-roster'],
    ['nobody', 'names-closed'],
  ])(
    '%s refuses a stranger with %s, but signs nobody out, and earlier names keep their PINs',
    async (joining, code) => {
      const { term, join, cellsOf } = await deviceClass();
      const guest = await term.attend('Guest');
      await term.teach({ type: 'set-joining', joining });
      await term.restart();
      expect(await join('Stranger', { newPin: PIN })).toMatchObject({ code });
      await term.homework(1, { as: guest }, RIGHT);
      await term.homework(2, { name: 'Guest' }, RIGHT);
      expect(await cellsOf('Guest')).toEqual([100, 100]);
    },
  );

  test('starts as anybody, follows an upload’s `only` unless it is nobody, and stays when links are printed', async () => {
    const { term, ask } = await deviceClass();
    const rule = async () => (await ask('look', {})).class.joining;
    const upload = async (only) =>
      accepted(await term.instructor.request('roster', { students: [], mode: 'add', only }));
    await term.linkOf('r1');
    expect(await rule()).toBe('anybody');
    await upload(true);
    expect(await rule()).toBe('roster');
    await term.teach({ type: 'set-joining', joining: 'nobody' });
    await upload(false);
    expect(await rule()).toBe('nobody');
  });

  test('for a single talk asks for no PIN, and makes a second browser a separate student', async () => {
    const { term, join } = await deviceClass();
    await term.teach({ type: 'set-joining', joining: 'no-pin' });
    const { token } = accepted(await join('Cy'));
    expect(await join('Cy')).toMatchObject({ ok: true, name: 'Cy (2)' });
    expect(await term.enter(token)).not.toHaveProperty('needsPin');
    await term.teach({ type: 'set-joining', joining: 'anybody' });
    expect([await join('Cy'), await term.enter(token)]).toMatchObject([{ code: 'no-pin' }, { needsPin: true }]);
  });

  test('for a single talk limits the new students from one address, also if they send a PIN', async () => {
    const { term, join } = await deviceClass({ arrivalsPerClass: 1 });
    await term.teach({ type: 'set-joining', joining: 'no-pin' });
    accepted(await join('Cy'));
    expect([await join('Di'), await join('Di', { pin: PIN })]).toMatchObject([{ code: 'too-many' }, { ok: false }]);
  });
});

describe('in a class that is connected to a course', () => {
  test('nobody can work under the name of a student, whether or not she has come yet', async () => {
    const { term, enter } = await connectedClass();
    await term.assign();
    expect(await term.begin(1, { name: 'Ada Byron' })).toMatchObject({ code: 'names-closed' });
    await term.homework(1, { as: accepted(await enter(ADA)).token }, RIGHT);
    expect(await term.begin(1, { name: 'Ada Byron' })).toMatchObject({ code: 'no-pin' });
    expect(await term.begin(1, { name: 'Ada Byron', namesake: true })).toMatchObject({ code: 'names-closed' });
    expect((await term.table())[0]).toEqual(['Ada Byron', 100]);
  });

  test('the instructor sees how many are turned away from the meeting, until the roster’s names are allowed', async () => {
    const { term, code } = await connectedClass();
    for (const name of ['Ada Byron', 'ada byron', 'Bob Lee']) await term.phone.attend(code, name);
    await term.browserOf({ name: 'Cy Oz' });
    expect((await term.desk()).turnedAway).toBe(2);
    await term.teach({ type: 'set-joining', joining: 'roster' });
    await term.attend('Ada Byron');
    expect(await term.desk()).not.toHaveProperty('turnedAway');
  });
});

describe('a locked class', () => {
  async function locked() {
    const scene = await deviceClass();
    await scene.term.attend(ANA);
    await scene.term.teach({ type: 'lock', on: true });
    await scene.term.step('ticket');
    return scene;
  }

  test('refuses a new name, but seats a student who comes back with her PIN', async () => {
    const { term, join } = await locked();
    for (const answer of [await join(BEN), await join(ANA, { namesake: true, newPin: PIN })])
      expect(answer).toMatchObject({ code: 'class-locked' });
    expect(await term.enter(await term.attend(ANA))).toMatchObject({ student: 's1', quiz: { answered: 0 } });
  });

  test('gives somebody who came for homework no seat and no exit ticket in any browser, until they are let in', async () => {
    const { term, type, cellsOf } = await locked();
    await type(BEN, 1, RIGHT);
    const token = await term.attend(BEN);
    expect(term.phone.desk).toMatchObject({ lockedOut: true, place: null, quiz: null });
    expect(await term.phone.request('study', { id: newToken(), command: { type: 'pose' } })).toMatchObject({
      ok: false,
    });
    expect(await term.desk()).toMatchObject({ lockedOut: [{ student: 's2' }], students: [{ student: 's1' }] });
    await term.records({ type: 'let-in', students: ['s2'] });
    await term.phone.until(() => term.phone.desk.quiz !== null, 'the exit ticket');
    await term.restart();
    await term.ticket(token, ALL_RIGHT);
    await term.nextMeeting();
    expect(await cellsOf(BEN)).toEqual([100, 100, 'pending']);
  });

  test('keeps a dismissed student from her seat, but not from her homework', async () => {
    const { term, join, type } = await locked();
    await term.teach({ type: 'dismiss', student: 's1' });
    expect(await join(ANA, { pin: PIN })).toMatchObject({ code: 'class-locked' });
    expect(await term.enter(await type(ANA, 1, RIGHT))).toMatchObject({ student: 's1', lockedOut: true });
  });

  test('lets an assistant see and let in only the students of their own sections', async () => {
    const { term, invite, connect } = await teamClass();
    await term.upload(
      [
        { ...entry('Cy'), section: 'Mon' },
        { ...entry('Di'), section: 'Tue' },
      ],
      'add',
    );
    await term.teach({ type: 'lock', on: true });
    for (const name of ['Cy', 'Di']) await connect(accepted(await term.browserOf({ name })).token);
    const assistant = await invite('Tam', 'assistant', ['Mon']);
    const letIn = (...students) => assistant.request('records', { command: { type: 'let-in', students } });
    expect(assistant.desk.lockedOut).toMatchObject([{ student: 's3' }]);
    expect(await letIn('s3', 's4')).toMatchObject({ code: 'other-section' });
    accepted(await letIn('s3'));
    expect((await term.desk()).lockedOut).toMatchObject([{ student: 's4' }]);
  });
});

test('a full class takes no guest and no namesake, but takes its roster and its students’ further browsers', async () => {
  const { term, join } = await deviceClass({ students: 1 });
  await term.attend('Guest');
  for (const answer of [await join('Late'), await join('Guest', { namesake: true })])
    expect(answer).toMatchObject({ code: 'class-full' });
  for (const name of ['Guest', ANA]) await term.attend(name);
  await term.enter(await term.signIn('r2'));
  expect((await term.desk()).students).toHaveLength(3);
});

test('an instructor’s token is never signed in as a student', async () => {
  const { term, ask, join } = await deviceClass();
  const { token } = term.instructor;
  const by = { kind: 'link', secret: await term.linkOf('r1') };
  for (const answer of [await join(ANA, { token, newPin: PIN }), await ask('signIn', { token, by })])
    expect(answer).toMatchObject({ code: 'not-student' });
});

describe('somebody who gives up a wrong name', () => {
  test('leaves no student behind if they have only opened homework', async () => {
    const { term, ask, type } = await deviceClass();
    const before = await term.table();
    const token = await type('Ana', 1, []);
    await ask('worksheet', { assignment: 1, token, command: { type: 'pose' } });
    expect(await ask('dropName', { token })).toEqual({ ok: true, dropped: true });
    expect(await term.table()).toEqual(before);
    await term.restart();
    expect(await term.table()).toEqual(before);
  });

  test('frees a name on the roster for its owner', async () => {
    const { ask, join } = await deviceClass();
    const { token } = await join(ANA, { newPin: PIN });
    expect(await ask('dropName', { token })).toEqual({ ok: true, dropped: true });
    expect(await join(ANA)).toMatchObject({ code: 'choose-pin' });
  });

  test.each([
    ['have answered a question', ({ term }, token) => term.homework(1, { as: token }, [false])],
    ['have another browser', ({ join }) => join('Cy', { pin: PIN })],
    ['have the class open in another tab', ({ term }, token) => term.enter(token)],
    ['have a note', ({ adjust }) => adjust('rs1', 'homework_1', { note: 'Ill' })],
  ])('stays a student if they %s', async (_, act) => {
    const scene = await deviceClass();
    const { token } = await scene.join('Cy', { newPin: PIN });
    await act(scene, token);
    expect(await scene.ask('dropName', { token })).toEqual({ ok: true });
    expect(await scene.term.table()).toHaveLength(3);
  });
});
