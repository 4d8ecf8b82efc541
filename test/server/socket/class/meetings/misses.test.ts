/** Why a student missed an activity, and the instructor's excuse for it. */
import { expect, onTestFinished, test } from 'vitest';
import { openSimulatedClass } from '../../../../../tools/bench/support/simulated-class.ts';
import { cellOf } from '#shared/class/marks/gradebook.ts';
import { PIN } from '../../../../support/by-name.ts';

const VOTE = { kind: 'vote', question: { text: 'Which?', options: ['This', 'That'], answer: 0 } };
const GUIDED = { kind: 'play', lesson: null };

/** A class whose students never do anything. */
async function idleClass(size, kinds, protocol = 'paxos') {
  const live = await openSimulatedClass(Array(size).fill('idle'), 'misses', 20);
  onTestFinished(() => live.stop());
  const steps = [{ kind: 'arrive' }, ...kinds, { kind: 'end' }].map((step) => ({ minutes: null, ...step }));
  await live.teach({ type: 'set-steps', steps, protocol });
  await live.pass(2);
  const { students } = await live.view();
  const phoneOf = (who) => live.students.find(({ name }) => name === students.find((one) => one.student === who).name);
  const activities = async (who) => (await live.ask('evidence', { scope: { meeting: 1 }, who })).activities;
  return {
    ...live,
    activities,
    cause: async (who) => (await activities(who))[0].why?.cause,
    excuse: (activity, on) =>
      live.ask('records', { command: { type: 'excuse', record: 'rs1', meeting: 1, activity, on } }),
    drop(who) {
      live.gone.add(phoneOf(who));
      phoneOf(who).socket.disconnect();
    },
    reconnect(who) {
      live.gone.delete(phoneOf(who));
      phoneOf(who).socket.connect();
    },
    async next(seconds = 2) {
      const { at } = (await live.view()).agenda;
      await live.teach({ type: 'go', from: at, to: at + 1 });
      await live.pass(seconds);
    },
    async cell(kind = 'participation') {
      const { gradebook } = await live.ask('gradebook', {});
      return cellOf(
        gradebook,
        gradebook.rows.find(({ record }) => record === 'rs1'),
        0,
        kind,
      );
    },
  };
}

test.each([
  ['paxos', { kind: 'missions' }],
  ['paxos', GUIDED],
  ['two-phase-commit', { kind: 'missions' }],
  ['paxos', { kind: 'warm-up' }],
  ['paxos', VOTE],
  ['raft', { kind: 'ticket' }],
])(
  '%s, %j: a missed activity is put down to being offline after a long disconnection, but not after a reload',
  async (protocol, step) => {
    const live = await idleClass(3, [step], protocol);
    await live.next();
    for (const who of ['s1', 's2', 's3']) live.drop(who);
    await live.pass(3);
    live.reconnect('s3');
    await live.pass(45);
    live.reconnect('s2');
    await live.pass(10);
    await live.next();
    expect(await Promise.all(['s1', 's2', 's3'].map(live.cause))).toEqual(['offline', 'offline', 'idle']);
    expect(await live.cell()).toMatchObject({ state: 'marked', grade: 0 });
  },
);

test('a student who shares another’s seat and makes no move is reported as a partner, not as idle', async () => {
  const live = await idleClass(2, [GUIDED]);
  await live.teach({ type: 'seat', all: false });
  const [room] = (await live.view()).rooms;
  await live.teach({ type: 'move', student: 's2', place: { room, seat: 'P1', role: 'partner' } });
  await live.next(10);
  await live.next(35);
  expect([await live.cause('s1'), await live.cause('s2')]).toEqual(['idle', 'partner']);
});

test('a partner who gets a seat in another room is still marked for the game that they shared', async () => {
  const live = await idleClass(13, [GUIDED, { kind: 'missions' }]);
  await live.teach({ type: 'settle', settings: { ...(await live.view()).settings, leftovers: 'pairs' } });
  await live.next();
  live.drop('s2');
  await live.teach({ type: 'dismiss', student: 's2' });
  await live.next();
  const { rooms, students } = await live.view();
  expect(students.at(-1).place).toMatchObject({ room: rooms[1], role: 'player' });
  expect(await live.cause('s13')).toBe('partner');
});

test('a latecomer is marked only for their time in class, and not for a night that was nearly over', async () => {
  const live = await idleClass(1, [{ kind: 'missions' }]);
  const { code } = await live.view();
  await live.next(10);
  for (const name of ['a', 'b']) {
    await live.ask('attend', { code, name, token: name.repeat(32), newPin: PIN });
    await live.pass(25);
  }
  await live.next();
  expect(Object.keys((await live.ask('marks', { scope: { meeting: 1 } })).marks)).toEqual(['s1', 's2']);
  expect((await live.activities('s2'))[0].why.seconds).toBeLessThan(55);
});

test('the reason for a missed activity survives a restart and a repeated step, but is blank if a restart interrupts it', async () => {
  const live = await idleClass(1, [{ kind: 'warm-up' }, VOTE]);
  await live.next(50);
  await live.next();
  live.drop('s1');
  await live.teach({ type: 'go', from: 2, to: 1 });
  await live.pass(5);
  await live.next(50);
  await live.restart();
  await live.next();
  expect((await live.activities('s1')).map(({ why }) => why)).toEqual([
    { cause: 'idle', seconds: 50, offline: 0 },
    undefined,
  ]);
});

test('excusing all missed activities blanks participation and leaves understanding alone, also after the meeting', async () => {
  const live = await idleClass(1, [{ kind: 'warm-up' }, { kind: 'ticket' }]);
  await live.next(50);
  await live.next(50);
  await live.excuse('warm-up', true);
  expect(await live.activities('s1')).toMatchObject([{ done: false, excused: true }]);
  await live.next();
  expect(await live.cell()).toMatchObject({ state: 'marked', grade: 0 });
  await live.teach({ type: 'next-meeting', from: 1 });
  await Promise.all([live.excuse('ticket', true), live.excuse('ticket', true)]);
  expect([await live.cell(), await live.cell('understanding')]).toMatchObject([{ grade: null }, { grade: 0 }]);
  await live.excuse('warm-up', false);
  expect(await live.cell()).toMatchObject({ state: 'marked', grade: 0 });
  await expect(live.excuse('vote 7', true)).rejects.toThrow('changed-meanwhile');
  const { changes } = await live.ask('markHistory', { record: 'rs1', column: 'meeting_1' });
  expect(changes.map(({ action }) => action)).toEqual(['excuse', 'excuse', 'unexcuse']);
});
