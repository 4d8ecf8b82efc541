/** A typed name lets a device take part and hand in work. It never shows or changes anything else, and reveals no roster. */
import { describe, expect, test } from 'vitest';
import { newToken } from '#server/system/random-ids.ts';
import { masterySet } from '#shared/class/homework/task-presets.ts';
import { classStream } from '#shared/host/base/stream-names.ts';
import { oneOfficer } from '#shared/protocols/paxos/lessons/ladder/one-officer.ts';
import { deviceClass, NOTE, RIGHT, WRONG } from '../../../../support/device-class.ts';
import { eventually } from '../../../../support/eventually.ts';
import { accepted, DAY } from '../../../../support/term-class.ts';

const ANA = 'Ana García';
const BEN = 'Ben Okafor';

describe('the first device to type a name', () => {
  test('keeps one token for its homework and its meetings, also after a restart', async () => {
    const { term, type, shownTo, flags } = await deviceClass();
    const token = await type(ANA, 1, RIGHT);
    await term.restart();
    await term.homework(2, { as: token }, WRONG);
    expect(await shownTo(token)).toEqual([100, 0]);
    expect([(await term.enter(token)).name, await flags()]).toEqual([ANA, []]);
  });

  test('is shown no uploaded mark, override or note until the instructor approves it', async () => {
    const { term, adjust, shownTo } = await deviceClass();
    await term.uploads({ type: 'add', title: 'Lab', marks: [{ record: 'r1', mark: 71 }] });
    await adjust('r1', 'homework_1', { understanding: 83, note: NOTE });
    const token = await term.attend(ANA);
    expect(JSON.stringify(await term.ownTerm(token))).not.toMatch(/hospital|:71|:83|Lab/);
    expect(await term.records()).toMatchObject([{ unapproved: ['s1'] }, {}]);
    await term.records({ type: 'approve', who: 's1' });
    expect(await shownTo(token)).toEqual([83, null, 71]);
    expect(JSON.stringify(await term.ownTerm(token))).toContain(NOTE);
  });

  test('is never shown a mark that an override has replaced', async () => {
    const { term, ask, adjust } = await deviceClass();
    const token = await term.attend(ANA);
    const sheet = await term.homework(1, { as: token }, RIGHT);
    await term.step('ticket');
    await term.ticket(token, [true, true, true, true, true]);
    for (const column of ['homework_1', 'meeting_1']) await adjust('r1', column, { understanding: 40 });
    const { rows, partial } = await term.ownTerm(token);
    expect([rows[0].marks, rows[0].withheld, partial]).toEqual([[null, null, null], ['meeting_1', 'homework_1'], true]);
    expect(term.phone.desk.marks).toMatchObject({ withheld: true, understanding: 0 });
    for (const scope of [{ meeting: 1 }, { assignment: 1 }])
      expect(await term.phone.request('evidence', { scope, who: rows[0].record })).toMatchObject({
        code: 'link-required',
      });
    expect(await ask('worksheet', { assignment: 1, token: sheet })).toMatchObject({
      worksheet: { quiz: { right: null } },
      withheld: true,
    });
  });

  test('gets an extension without its note, which a second device’s work also meets', async () => {
    const { term, type, adjust, cellsOf } = await deviceClass();
    await term.teach({ type: 'set-assignment', assignment: 1, open: false, until: null });
    await adjust('r1', 'homework_1', { until: term.now + DAY, note: NOTE });
    for (const token of [await type(ANA, 1, RIGHT), await type(ANA, 1, WRONG)])
      expect(JSON.stringify(await term.ownTerm(token))).not.toContain(NOTE);
    expect(await cellsOf(ANA)).toEqual([100, 'pending']);
  });

  test('still enters the room of its attempt after it has joined a meeting under another device’s token', async () => {
    const { term, ask } = await deviceClass();
    await term.teach({ type: 'assign', lesson: oneOfficer.id, own: false, title: null, until: null });
    const { code, token } = accepted(await ask('attempt', { assignment: 3, name: ANA, role: 'P1', token: newToken() }));
    await term.enter(await term.pair(token));
    accepted(await term.phone.request('enter', { code, token, session: null, have: 0 }));
  });
});

describe('another device that types a name in use', () => {
  test('cannot use up the homework of a student who has signed in, in a locked class', async () => {
    const { term, type, cellsOf } = await deviceClass();
    const link = await term.signIn('r1');
    await term.teach({ type: 'lock', on: true });
    await type('ana garcia', 1, WRONG);
    await term.homework(1, { as: link }, RIGHT);
    expect(await cellsOf(ANA)).toEqual([100, 'pending']);
  });

  test('cannot take over a lesson whose only attempt was deleted', async () => {
    const { term, ask } = await deviceClass();
    await term.teach({ type: 'assign', lesson: oneOfficer.id, own: false, title: null, until: null });
    await term.homework(1, { name: ANA }, RIGHT);
    const attempt = async (said) =>
      accepted(await ask('attempt', { assignment: 3, role: 'P1', token: newToken(), ...said }));
    const attempts = async () => accepted(await term.instructor.request('results', { assignment: 3 })).attempts;
    await attempt({ as: await term.deviceOf(ANA) });
    await eventually(async () => (await attempts())[0].session !== null, 'the game');
    const [{ session }] = await attempts();
    await term.restart(async () => {
      const stream = classStream(term.code);
      const after = (await term.store.lengths([stream])).get(stream);
      await term.store.commit([{ stream, after, lines: [JSON.stringify({ type: 'erased', session })], commands: [] }]);
      return term.store;
    });
    await attempt({ name: ANA });
    expect(await attempts()).toMatchObject([{ person: 'p2' }]);
  });

  test('is shown nothing of a student who has left', async () => {
    const { term, adjust, shownTo } = await deviceClass();
    const first = await term.attend(BEN);
    await term.homework(1, { as: first }, RIGHT);
    await adjust('r2', 'homework_2', { understanding: 83, note: NOTE });
    await term.study(first, { type: 'leave', keep: true });
    const second = await term.attend(BEN);
    expect(await shownTo(second)).toEqual([null, null]);
    expect(JSON.stringify(term.phone.received.at(-1))).not.toContain(NOTE);
    for (const who of ['r2', 'p1', 's1'])
      expect(await term.phone.request('evidence', { scope: { assignment: 1 }, who })).toMatchObject({ ok: false });
  });

  test('gets a seat and the homework at once, and is told that the name is in use', async () => {
    const { term, join, shownTo, cellsOf } = await deviceClass();
    await term.attend(BEN);
    const { token, provisional } = await join(BEN);
    await term.teach({ type: 'seat', all: true });
    expect([provisional, await term.enter(token)]).toMatchObject([true, { provisional, place: { role: 'player' } }]);
    await term.homework(1, { as: token }, RIGHT);
    expect(await shownTo(token)).toEqual([100, null]);
    expect(await cellsOf(BEN)).toEqual([100, 'pending']);
  });

  test('becomes another student by saying so, but once it has handed in work that only flags the work', async () => {
    const { term, ask, type, flags, cellsOf } = await deviceClass();
    await term.attend(BEN);
    const token = await type(BEN, 1, []);
    expect(await ask('namesake', { token })).toEqual({ ok: true });
    await term.homework(1, { as: token }, RIGHT);
    expect(await ask('namesake', { token: await type(BEN, 1, WRONG) })).toEqual({ ok: true, flagged: true });
    expect([await cellsOf(BEN), await cellsOf(`${BEN} (2)`), await flags()]).toEqual([
      [0, 'pending'],
      [100, 'pending'],
      ['r2 homework_1'],
    ]);
  });

  test('is not shown the student’s extension, and cannot sign her out or ask for her deletion', async () => {
    const { term, ask, join, adjust } = await deviceClass();
    const phone = await term.attend(ANA);
    const until = term.now + 9 * DAY;
    await term.teach({ type: 'set-assignment', assignment: 1, open: true, until: term.now + DAY });
    await adjust('r1', 'homework_1', { until });
    async function isShownTo(as) {
      const token = await term.homework(1, { as }, []);
      const sent = [
        await ask('assignment', { assignment: 1, as }),
        await ask('assignment', { assignment: 1, as: token }),
        await ask('worksheet', { assignment: 1, token }),
        await term.ownTerm(as),
        term.phone.desk,
      ];
      return sent.map((one) => JSON.stringify(one).includes(String(until)));
    }
    const { token: stranger } = await join(ANA);
    expect([await isShownTo(phone), await isShownTo(stranger)]).toEqual([Array(5).fill(true), Array(5).fill(false)]);
    await term.study(stranger, { type: 'leave' });
    expect((await term.records())[0]).not.toHaveProperty('asksDeletion');
    expect(await term.enter(phone)).toMatchObject({ student: 's1' });
    await term.study(phone, { type: 'leave' });
    expect((await term.records())[0]).toHaveProperty('asksDeletion');
  });

  test('displaces the earliest of five idle ones, even if many come at once, but never one that has worked', async () => {
    const { term, join, type, shownTo } = await deviceClass();
    const phone = await term.attend(ANA);
    const worker = await type(ANA, 1, RIGHT);
    const idle = await Promise.all(Array.from({ length: 15 }, () => join(ANA)));
    const isIn = async ({ token }) => (await term.phone.enterClass(term.code, token)).ok;
    for (const [i, device] of idle.entries()) expect(await isIn(device), `device ${i}`).toBe(i >= 10);
    expect([await isIn({ token: phone }), await shownTo(worker)]).toEqual([true, [100, null]]);
    const stored = await term.store.names(`class/${term.code}`);
    expect(stored.size, 'the names of the displaced are deleted').toBe(8);
  });

  test('is refused once 64 have handed in work, which all stays, while the student can still add a device', async () => {
    const { term, join, type, conflictIn, cellsOf } = await deviceClass();
    const phone = await term.attend(ANA);
    for (let i = 0; i < 64; i += 1) await type(ANA, 1, [false]);
    for (const answer of [await join(ANA), await term.begin(2, { name: ANA, returning: true })])
      expect(answer).toMatchObject({ code: 'too-many-devices' });
    expect([(await conflictIn('r1', 'homework_1')).entries.length, (await term.table()).length]).toEqual([64, 2]);
    await term.homework(1, { as: await term.pair(phone) }, RIGHT);
    await term.homework(2, { as: await term.signIn('r1') }, RIGHT);
    expect(await cellsOf(ANA)).toEqual([100, 100]);
  });

  test('is deleted with the student', async () => {
    const { term, type } = await deviceClass();
    await term.attend(ANA);
    const token = await type(ANA, 1, RIGHT);
    await term.records({ type: 'delete', record: 'r1' });
    expect(await term.begin(2, { as: token })).toMatchObject({ code: 'bad-token' });
    expect(await term.records()).toMatchObject([{ name: BEN }]);
    expect([...(await term.store.names(`class/${term.code}`))]).toEqual([]);
  });
});

describe('trying names reveals nothing', () => {
  test('about who was chosen for a practice, or for which concepts', async () => {
    const { term, ask, join } = await deviceClass();
    for (const name of [BEN, 'Cy']) await term.attend(name);
    const practice = [
      { concept: 'promising', records: ['r1'] },
      { concept: 'choosing', records: [await term.recordOf('Cy')] },
    ];
    await term.teach({
      type: 'assign',
      task: masterySet(['promising', 'choosing']),
      title: null,
      until: null,
      practice,
    });
    const seen = [];
    for (const name of [ANA, BEN, 'Nobody']) {
      const { token } = await join(name);
      const { homework } = await term.enter(token);
      const sheet = accepted(await term.begin(3, { as: token })).token;
      seen.push([homework, (await ask('worksheet', { assignment: 3, token: sheet })).worksheet]);
    }
    expect(seen).toEqual([seen[2], seen[2], seen[2]]);
    expect(seen[0][0][2].task.concepts).toEqual(['promising', 'choosing']);
  });

  test('about who is on the roster, or has an override', async () => {
    const { term, join, type, adjust } = await deviceClass();
    await type('Somebody', 1, RIGHT);
    await term.teach({ type: 'set-assignment', assignment: 1, open: false, until: null });
    for (const column of ['homework_1', 'homework_2', 'meeting_1']) await adjust('r1', column, { excused: true });
    async function transcriptOf(name) {
      const joined = await join(name);
      const book = await term.ownTerm(joined.token);
      const { student, marks } = term.phone.desk;
      const evidence = [];
      for (const who of [book.rows[0].record, 'r1', 'r2'])
        evidence.push(await term.phone.request('evidence', { scope: { assignment: 1 }, who }));
      const text = JSON.stringify([joined, book, marks, evidence]);
      return text.replaceAll(joined.token, '').replaceAll(name, '').replaceAll(`${student}"`, '"');
    }
    const stranger = await transcriptOf('Nobody');
    for (const name of [ANA, BEN]) expect(await transcriptOf(name)).toBe(stranger);
  });

  test('about who is on the roster, when a meeting has just ended', async () => {
    const { term } = await deviceClass();
    const ben = await term.attend(BEN);
    await term.step('ticket');
    await term.ticket(ben, RIGHT);
    await term.step('end');
    const tokens = [await term.attend(ANA), await term.attend('Nobody')];
    const rowOf = async (token) => ({ ...(await term.ownTerm(token)).rows[0], record: '', name: '' });
    expect(await rowOf(tokens[0])).toEqual(await rowOf(tokens[1]));
  });

  test('about whose identifier is in use', async () => {
    const { term } = await deviceClass();
    await term.attend('001');
    expect(await term.begin(1, { name: ANA, returning: false })).toEqual({
      ok: true,
      code: term.code,
      token: expect.any(String),
    });
  });
});

describe('a full class', () => {
  test('makes room for its roster by deleting idle guests, and always admits a personal link', async () => {
    const { term, join, type } = await deviceClass({ students: 3 });
    for (const name of ['Idle', 'Busy', 'Keen']) await term.attend(name);
    for (const name of ['Busy', 'Keen']) await term.homework(1, { name }, [true]);
    await term.homework(1, { as: accepted(await join(ANA)).token }, [true]);
    expect(await join('Late')).toMatchObject({ code: 'class-full' });
    await term.enter(await term.signIn('r2'));
    expect((await term.records()).map(({ name }) => name)).toEqual([ANA, BEN, 'Busy', 'Keen']);
    await term.enter(await type(ANA, 1, RIGHT));
  });

  test('gains no student through a device that says it is a namesake', async () => {
    const { term, ask, join } = await deviceClass({ students: 1 });
    await term.attend(ANA);
    expect(await ask('namesake', { token: (await join(ANA)).token })).toMatchObject({ code: 'class-full' });
  });
});

test('a class that admits only its roster gives no homework or seat to other names, even if they were used before', async () => {
  const { term, join, type } = await deviceClass();
  const early = await type('Early', 1, []);
  await term.attend('Dismissed');
  await term.teach({ type: 'dismiss', student: 's1' });
  accepted(await term.instructor.request('roster', { students: [], mode: 'add', only: true }));
  for (const name of ['Nobody', 'Early', 'Dismissed'])
    for (const answer of [await join(name), await term.begin(2, { name })])
      expect(answer, name).toMatchObject({ code: 'not-on-roster' });
  expect(await term.begin(2, { as: early })).toMatchObject({ code: 'not-on-roster' });
  expect(await term.phone.enterClass(term.code, early)).toMatchObject({ code: 'not-on-roster' });
  accepted(await term.begin(2, { name: ANA }));
});

describe('a device that gives up its name', () => {
  test('leaves no student behind if it has only opened homework', async () => {
    const { term, ask, join } = await deviceClass();
    const before = await term.table();
    const { token } = await join('Ana');
    const sheet = await term.homework(1, { as: token }, []);
    await ask('worksheet', { assignment: 1, token: sheet, command: { type: 'pose' } });
    expect(await ask('dropName', { token })).toEqual({ ok: true, dropped: true });
    expect(await term.table()).toEqual(before);
    await term.restart();
    expect(await term.table()).toEqual(before);
  });

  test('gets the same answer under a name on the roster, whose next device is its first', async () => {
    const { term, ask, join } = await deviceClass();
    expect(await ask('dropName', { token: (await join(ANA)).token })).toEqual({ ok: true, dropped: true });
    expect(await join(ANA)).not.toHaveProperty('provisional');
    expect(await term.table()).toHaveLength(2);
  });

  test.each([
    ['has answered a question', ({ term }, token) => term.homework(1, { as: token }, [false])],
    ['is paired with another', ({ term }, token) => term.pair(token)],
    ['is open in another tab', ({ term }, token) => term.enter(token)],
    ['has a note', ({ adjust }) => adjust('rs1', 'homework_1', { note: 'Ill' })],
  ])('stays a student if it %s', async (_, act) => {
    const scene = await deviceClass();
    const { token } = await scene.join('Cy');
    await act(scene, token);
    expect(await scene.ask('dropName', { token })).toEqual({ ok: true });
    expect(await scene.term.table()).toHaveLength(3);
  });
});
