/** The teaching team's side of two devices under one name: flagged cells, taking work away from a name, and a locked class. */
import { describe, expect, test, vi } from 'vitest';
import { gradeFile } from '#client/class/marks/exports/grade-files.ts';
import { newToken } from '#server/system/random-ids.ts';
import { deviceClass, NOTE, RIGHT, WRONG } from '../../../../support/device-class.ts';
import { teamClass } from '../../../../support/team-class.ts';
import { accepted } from '../../../../support/term-class.ts';

const ANA = 'Ana García';
const BEN = 'Ben Okafor';

/** The first device, `p1`, has failed homework 1. The second, `p2`, has done both well. */
async function conflict() {
  const scene = await deviceClass();
  const first = await scene.type(ANA, 1, WRONG);
  scene.term.now += 1000;
  const second = await scene.type(ANA, 1, RIGHT);
  await scene.term.homework(2, { as: second }, RIGHT);
  const run = (command) => scene.term.instructor.request('records', { command });
  const actions = async (record, column) => (await scene.historyOf(record, column)).map(({ action }) => action);
  return { ...scene, first, second, run, actions };
}

describe('a cell with two tries', () => {
  test('is flagged, and says when each try began and how far it got, also after a restart', async () => {
    const { term, type, flags, conflictIn, cellsOf } = await conflict();
    await type(ANA, 1, [true]);
    await term.restart();
    expect([await cellsOf(ANA), await flags()]).toEqual([[0, 100], ['r1 homework_1']]);
    const whole = { done: 3, size: 3 };
    expect(await conflictIn('r1', 'homework_1')).toEqual({
      flagged: true,
      entries: [
        {
          who: 'p1',
          trust: 'known',
          at: term.now - 1000,
          ...whole,
          marks: { participation: 100, understanding: 0 },
          counts: true,
        },
        { who: 'p2', trust: 'unknown', at: term.now, ...whole, marks: { participation: 100, understanding: 100 } },
        {
          who: 'p3',
          trust: 'unknown',
          at: term.now,
          done: 1,
          size: 3,
          marks: { participation: 50, understanding: 33 },
        },
      ],
    });
  });

  test('doesn’t show the first device a mark that no longer counts, once the other try is chosen', async () => {
    const { term, first, run } = await conflict();
    const choose = (counts) => run({ type: 'settle', record: 'r1', column: 'homework_1', seen: ['p1', 'p2'], counts });
    const withheld = async () => (await term.ownTerm(first)).rows[0].withheld ?? [];
    await choose('p2');
    expect(await withheld()).toContain('homework_1');
    await choose('p1');
    expect(await withheld()).not.toContain('homework_1');
  });

  test('is not flagged if one worksheet was merely opened', async () => {
    const { type, flags, conflictIn, cellsOf } = await deviceClass();
    await type(ANA, 1, []);
    await type(ANA, 1, RIGHT);
    expect([await cellsOf(ANA), await flags()]).toEqual([[100, 'pending'], []]);
    expect(await conflictIn('r1', 'homework_1')).toBeUndefined();
  });

  test('adds no student to an export, the standings, the attendance or the personal links', async () => {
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

  test('is shown to no student, even with proof', async () => {
    const { term, first, second } = await conflict();
    for (const token of [first, second, await term.signIn('r1')])
      expect(JSON.stringify([await term.ownTerm(token), term.phone.desk])).not.toMatch(/conflicts|flagged/);
  });

  test('keeps the try that counts when the other device is approved', async () => {
    const { term, flags, actions, cellsOf } = await conflict();
    await term.records({ type: 'approve', who: 'p2' });
    expect([await cellsOf(ANA), await flags()]).toEqual([[0, 100], ['r1 homework_1']]);
    expect(await actions('r1', 'homework_1')).toEqual(['approve']);
  });

  test('is in the instructor’s grid of the exit ticket once, with the try that counts', async () => {
    const { term, join } = await deviceClass();
    const { token: first } = await join(ANA);
    const { token: second } = await join(ANA);
    await term.step('ticket');
    await term.ticket(second, [true]);
    await term.ticket(first, [false, true]);
    const { rows, columns } = accepted(await term.instructor.request('ticketAnswers', {}));
    expect(rows).toEqual({ s1: expect.stringMatching(/^[^r]r\?--$/), s2: rows.s1 });
    expect(Object.values(columns[0].tally)).toEqual([1]);
  });
});

describe('settling a cell', () => {
  test.each([
    { choice: 'without a choice keeps the earliest try', counts: undefined, mark: 0, action: 'settle' },
    { choice: 'with a choice counts that try', counts: 'p2', mark: 100, action: 'choose' },
  ])('$choice, goes into its history, and shows no device anything new', async ({ counts, mark, action }) => {
    const { term, adjust, flags, conflictIn, settle, historyOf, shownTo, cellsOf, first, second } = await conflict();
    await adjust('r1', 'homework_2', { note: NOTE });
    await settle('r1', 'homework_1', counts);
    await term.restart();
    expect([await cellsOf(ANA), await flags()]).toEqual([[mark, 100], []]);
    const { flagged, entries } = await conflictIn('r1', 'homework_1');
    expect([flagged, entries.filter((one) => one.counts).map(({ who }) => who)]).toEqual([undefined, [counts ?? 'p1']]);
    expect(await historyOf('r1', 'homework_1')).toMatchObject([{ action, at: term.now }]);
    expect(await historyOf('r1', 'homework_2')).toMatchObject([{ note: true }]);
    expect([await shownTo(first), await shownTo(second)]).toEqual([
      [counts === 'p2' ? null : 0, null],
      [100, 100],
    ]);
    for (const token of [first, second]) expect(JSON.stringify(await term.ownTerm(token))).not.toContain(NOTE);
  });

  test('chooses a try for that cell alone, so a second try at later work is flagged and does not count', async () => {
    const { term, flags, settle, cellsOf, first, second } = await conflict();
    await settle('r1', 'homework_1', 'p2');
    await term.step('ticket');
    await term.ticket(first, Array(5).fill(false));
    await term.ticket(second, Array(5).fill(true));
    await term.nextMeeting();
    expect([await cellsOf(ANA), await flags()]).toEqual([[0, 100, 100], ['r1 meeting_1']]);
  });

  test('lasts until there is a later try, which flags the cell again and leaves the choice', async () => {
    const { type, flags, settle, cellsOf } = await conflict();
    await settle('r1', 'homework_1', 'p2');
    await type(ANA, 1, WRONG);
    expect([await cellsOf(ANA), await flags()]).toEqual([[100, 100], ['r1 homework_1']]);
    await settle('r1', 'homework_1');
    expect([await cellsOf(ANA), await flags()]).toEqual([[100, 100], []]);
  });

  test('is refused, and changes nothing, unless the sender has seen all its tries and chooses one of them', async () => {
    const { type, flags, run, actions, cellsOf } = await conflict();
    await type(ANA, 1, [true]);
    const cell = { type: 'settle', record: 'r1', column: 'homework_1', seen: ['p1', 'p2', 'p3'] };
    for (const stale of [{ seen: ['p1', 'p2'], counts: 'p2' }, { counts: 'p4' }, { column: 'homework_2' }])
      expect(await run({ ...cell, ...stale })).toMatchObject({ code: 'changed-meanwhile' });
    expect(await run({ ...cell, record: 'r9' })).toMatchObject({ code: 'unknown-student' });
    expect([await cellsOf(ANA), await flags()]).toEqual([[0, 100], ['r1 homework_1']]);
    expect(await actions('r1', 'homework_1')).toEqual([]);
  });

  test('does not outlast a restart of the homework', async () => {
    const { term, flags, settle, cellsOf, first, second } = await conflict();
    await settle('r1', 'homework_1', 'p2');
    await term.records({ type: 'restart', record: 'r1', assignment: 1 });
    expect([await cellsOf(ANA), await flags()]).toEqual([['pending', 100], []]);
    await term.homework(1, { as: first }, WRONG);
    await term.homework(1, { as: second }, RIGHT);
    expect([await cellsOf(ANA), await flags()]).toEqual([[0, 100], ['r1 homework_1']]);
  });
});

describe('giving a device to another student', () => {
  test('moves all its work and its paired devices, and is in both students’ histories', async () => {
    const { term, adjust, flags, actions, cellsOf, second } = await conflict();
    const paired = await term.pair(second);
    await term.records({ type: 'approve', who: 'p2' });
    await adjust('r2', 'homework_1', { note: NOTE });
    await term.records({ type: 'move-work', record: 'r1', who: 'p2', to: 'r2' });
    await term.restart();
    expect([await cellsOf(ANA), await cellsOf(BEN), await flags()]).toEqual([[0, 'pending'], [100, 100], []]);
    for (const record of ['r1', 'r2']) expect(await actions(record, 'homework_2')).toContain('move-work');
    for (const token of [second, paired]) {
      expect(JSON.stringify(await term.ownTerm(token))).not.toContain(NOTE);
      expect(term.phone.desk).toMatchObject({ name: expect.stringContaining(BEN), provisional: true });
      expect(term.phone.desk).not.toHaveProperty('proven');
    }
  });

  test('displaces none of that student’s tries, even later ones', async () => {
    const { term, type, flags, cellsOf } = await conflict();
    await type(BEN, 1, RIGHT);
    await term.records({ type: 'move-work', record: 'r1', who: 'p1', to: 'r2' });
    expect([await cellsOf(ANA), await cellsOf(BEN), await flags()]).toEqual([
      [100, 100],
      [100, 'pending'],
      ['r2 homework_1'],
    ]);
  });

  test('makes a new student, who is not absent from the meetings before the device came', async () => {
    const { term, join, cellsOf } = await deviceClass();
    const phone = await term.attend(ANA);
    await term.step('ticket');
    await term.ticket(phone, Array(5).fill(true));
    await term.nextMeeting();
    await term.homework(1, { as: (await join(ANA)).token }, RIGHT);
    await term.records({ type: 'move-work', record: 'r1', who: 's2' });
    expect([await cellsOf(ANA), await cellsOf(`${ANA} (2)`)]).toEqual([
      [100, 'pending', 'pending'],
      ['unassigned', 100, 'pending'],
    ]);
    expect(accepted(await term.instructor.request('meeting', { meeting: 1 })).meeting.students).toHaveLength(2);
  });

  test('leaves the first device’s notes and personal link with the student', async () => {
    const { term, adjust, shownTo, first } = await conflict();
    await adjust('r1', 'homework_1', { note: NOTE });
    const link = await term.linkOf('r1');
    await term.records({ type: 'move-work', record: 'r1', who: 'p1' });
    expect(await term.signIn('r1')).toBe(link);
    expect([await shownTo(link), await shownTo(first)]).toEqual([
      [100, 100],
      [0, null],
    ]);
    const seesNote = async (token) => JSON.stringify(await term.ownTerm(token)).includes(NOTE);
    expect([await seesNote(link), await seesNote(first)]).toEqual([true, false]);
  });
});

describe('giving a device back', () => {
  /** Off the roster, Cy's own phone has earned 100, and an impostor's 0. */
  async function withImpostor() {
    const scene = await deviceClass();
    const { term, join } = scene;
    const phone = await term.attend('Cy');
    const { token: impostor } = await join('Cy');
    await term.step('ticket');
    await term.ticket(impostor, Array(5).fill(false));
    await term.ticket(phone, Array(5).fill(true));
    await term.nextMeeting();
    const record = await term.recordOf('Cy');
    async function everything() {
      const { devices, aliases } = (await term.records()).find((one) => one.record === record) ?? {};
      const trust = Object.fromEntries(devices?.map((one) => [one.who, one.trust]) ?? []);
      return [await term.table(), await scene.conflictIn(record, 'meeting_1'), trust, aliases];
    }
    return { term, record, everything, before: await everything() };
  }

  test.each([
    ['s1', 'the new student into the old'],
    ['s1', 'the old student into the new'],
    ['s2', 'the new student into the old'],
    ['s2', 'the old student into the new'],
  ])('restores the name, the marks and the trust of %s, by merging %s', async (who, direction) => {
    const { term, record, everything, before } = await withImpostor();
    await term.records({ type: 'move-work', record, who });
    const other = await term.recordOf('Cy (2)');
    await term.restart();
    const [from, into] = direction.startsWith('the new') ? [other, record] : [record, other];
    await term.records({ type: 'merge', from, into });
    expect(await everything()).toEqual(before);
  });

  test('restores them too if it had been given to a classmate', async () => {
    const { term, record, everything, before } = await withImpostor();
    await term.records({ type: 'move-work', record, who: 's1', to: 'r2' });
    await term.records({ type: 'move-work', record: 'r2', who: 's1', to: record });
    expect(await everything()).toEqual(before);
  });
});

describe('deleting a device’s work', () => {
  test('signs the device out, adds no student, and lets the other try count', async () => {
    const { term, flags, actions, cellsOf, first } = await conflict();
    const paired = await term.pair(first);
    await term.records({ type: 'discard-work', record: 'r1', who: 'p1' });
    for (const server of ['running', 'restarted']) {
      expect([await cellsOf(ANA), await flags()], server).toEqual([[100, 100], []]);
      expect(await term.table()).toHaveLength(2);
      expect(await actions('r1', 'homework_1')).toEqual(['discard-work']);
      for (const as of [first, paired]) expect(await term.begin(2, { as })).toMatchObject({ code: 'bad-token' });
      await term.restart();
    }
  });

  test('keeps a student on the roster, with the instructor’s notes, even if it was their only device', async () => {
    const { term, type, adjust, cellsOf } = await deviceClass();
    await type(ANA, 1, WRONG);
    await adjust('r1', 'homework_2', { note: NOTE });
    await term.records({ type: 'discard-work', record: 'r1', who: 'p1' });
    expect((await term.records())[0]).toMatchObject({ aliases: [], adjustments: { homework_2: { note: NOTE } } });
    await type(ANA, 1, RIGHT);
    expect(await cellsOf(ANA)).toEqual([100, 'pending']);
  });
});

test.each(['move-work', 'discard-work'])(
  '`%s` is refused for a device that has moved since, and for the only device of a student off the roster',
  async (type) => {
    const scene = await conflict();
    const { term, run } = scene;
    await scene.type('Guest', 1, RIGHT);
    await term.records({ type: 'move-work', record: 'r1', who: 'p2', to: 'r2' });
    const before = await term.book();
    for (const stale of [
      { record: 'r1', who: 'p2' },
      { record: 'r1', who: 'p9' },
      { record: await term.recordOf('Guest'), who: 'p3' },
    ])
      expect(await run({ type, ...stale })).toMatchObject({ code: 'changed-meanwhile' });
    expect(await term.book()).toEqual(before);
  },
);

test('matching an approved student to another roster entry takes their proof', async () => {
  const { term, adjust } = await deviceClass();
  const token = await term.attend(ANA);
  await term.homework(1, { as: token }, RIGHT);
  await term.records({ type: 'approve', who: 's1' });
  for (const record of ['r1', 'r2']) await adjust(record, 'homework_1', { note: NOTE });
  accepted(await term.instructor.request('nameStudent', { student: 's1', name: BEN, key: 'id:002' }));
  expect(JSON.stringify(await term.ownTerm(token))).not.toContain(NOTE);
});

describe('in a locked class, a device that types a name in use', () => {
  async function lockedOut() {
    const scene = await deviceClass();
    const { term, join, adjust } = scene;
    await term.attend(ANA);
    await adjust('r1', 'homework_2', { note: NOTE });
    await term.teach({ type: 'lock', on: true });
    const { token } = accepted(await join(ANA));
    await term.step('ticket');
    return { ...scene, token };
  }

  test('gets homework, but no seat and no exit ticket, and is listed for the instructor', async () => {
    const { term, join, cellsOf, token } = await lockedOut();
    expect(await term.enter(token)).toMatchObject({ lockedOut: true, place: null, quiz: null });
    expect(await term.phone.request('study', { id: newToken(), command: { type: 'pose' } })).toMatchObject({
      ok: false,
    });
    expect(await term.desk()).toMatchObject({ lockedOut: [{ student: 's2' }], students: [{ student: 's1' }] });
    await term.homework(1, { as: token }, RIGHT);
    expect((await cellsOf(ANA)).slice(-2)).toEqual([100, 'pending']);
    expect(await join('Nobody')).toMatchObject({ code: 'class-locked' });
  });

  test('takes part once it is let in, also after a restart, and gets no proof', async () => {
    const { term, cellsOf, token } = await lockedOut();
    await term.enter(token);
    await term.records({ type: 'let-in', students: ['s2'] });
    await term.phone.until(() => term.phone.desk.quiz !== null, 'the exit ticket');
    expect(await term.desk()).not.toHaveProperty('lockedOut');
    await term.restart();
    await term.ticket(token, Array(5).fill(true));
    expect(JSON.stringify([await term.ownTerm(token), term.phone.desk])).not.toMatch(/hospital|proven|lockedOut/);
    await term.nextMeeting();
    expect((await cellsOf(ANA))[0]).toBe(100);
  });

  test('takes part once it is paired with the first device', async () => {
    const { term, token } = await lockedOut();
    await term.pair(await term.deviceOf(ANA), token);
    expect(await term.enter(token)).toMatchObject({ student: 's1', quiz: expect.any(Object) });
    expect(term.phone.desk).not.toHaveProperty('lockedOut');
  });
});

test('`claim` joins a class at once, but never with an instructor’s token', async () => {
  const { term, ask } = await deviceClass();
  await term.attend(ANA);
  const claim = (token) => ask('claim', { name: ANA, token, again: false });
  expect(await claim(newToken())).toEqual({ ok: true, in: true, provisional: true });
  expect(await claim(term.instructor.token)).toMatchObject({ code: 'not-student' });
});

describe('on a teaching team', () => {
  /** Ada's second device is `p3`, and Zebulon's is `p4`. */
  async function twoConflicts() {
    const scene = await teamClass();
    for (const name of ['Ada', 'Zebulon']) await scene.term.homework(1, { name, returning: true }, RIGHT);
    return scene;
  }
  const run = (sender, command) => sender.request('records', { command });
  const choose = { type: 'settle', record: 'r1', column: 'homework_1', seen: ['p1', 'p3'], counts: 'p3' };

  test('an assistant who may not change marks sees their sections’ flags, but can change no mark and give no proof', async () => {
    const { term, invite } = await twoConflicts();
    const assistant = await invite('Tam', 'assistant', ['Mon']);
    const before = await term.book();
    expect(assistant.desk.flagged).toEqual([{ record: 'r1', name: 'Ada', column: 'homework_1' }]);
    for (const command of [
      choose,
      { ...choose, counts: undefined },
      { type: 'approve', who: 'p3' },
      { type: 'move-work', record: 'r1', who: 'p1' },
      { type: 'discard-work', record: 'r1', who: 'p1' },
    ])
      expect(await run(assistant, command), command.type).toMatchObject({ code: 'not-permitted' });
    expect(await term.book()).toEqual(before);
  });

  test('an assistant who may change marks settles only their sections’ cells, and the history names them', async () => {
    const { term, invite } = await twoConflicts();
    const marker = await invite('Tam', 'marker', ['Mon']);
    for (const command of [
      { ...choose, record: 'r2', seen: ['p2', 'p4'], counts: 'p4' },
      { type: 'move-work', record: 'r1', who: 'p3', to: 'r2' },
      { type: 'discard-work', record: 'r2', who: 'p4' },
    ])
      expect(await run(marker, command), command.type).toMatchObject({ code: 'other-section' });
    for (const type of ['move-work', 'discard-work'])
      expect(await run(marker, { type, record: 'r1', who: 'p4' }), type).toMatchObject({ ok: false });
    expect(JSON.stringify(accepted(await run(marker, choose)))).not.toContain('Zebulon');
    const { changes } = accepted(await term.instructor.request('markHistory', { record: 'r1', column: 'homework_1' }));
    expect(changes).toMatchObject([{ action: 'choose', by: marker.desk.you.id }]);
    expect((await term.desk()).flagged).toEqual([{ record: 'r2', name: 'Zebulon', column: 'homework_1' }]);
  });

  test('any assistant sees and lets in the devices of their own sections that are locked out', async () => {
    const { term, invite, connect } = await teamClass();
    await term.teach({ type: 'lock', on: true });
    for (const name of ['Ada', 'Zebulon']) {
      const { token } = accepted(await term.phone.request('attend', { code: term.code, name, token: newToken() }));
      await connect(token);
    }
    const assistant = await invite('Tam', 'assistant', ['Mon']);
    expect(assistant.desk.lockedOut).toMatchObject([{ student: 's3' }]);
    expect(await run(assistant, { type: 'let-in', students: ['s3', 's4'] })).toMatchObject({ code: 'other-section' });
    accepted(await run(assistant, { type: 'let-in', students: ['s3'] }));
    expect((await term.desk()).lockedOut).toMatchObject([{ student: 's4' }]);
  });
});
