import { afterEach, beforeEach, expect, test } from 'vitest';
import { newToken } from '../../../../server/system/random-ids.ts';
import { memoryStore } from '../../../../shared/host/base/memory-store.ts';
import type { Store } from '../../../../shared/host/base/store.ts';
import { fakeClock } from '../../../../bench/support/fake-clock.ts';
import { instructorAt, LiveStudent, studentsAt, type LiveInstructor } from '../../../support/live-class.ts';
import { startServer, type LiveServer } from '../../../support/live-server.ts';

let store: Store;
let server: LiveServer;
let instructor: LiveInstructor;
let code: string;

beforeEach(async () => {
  store = memoryStore(Date.now);
  server = await startServer({ store });
  instructor = instructorAt(server);
  code = await instructor.openClass();
});
afterEach(async () => {
  await server.close();
});

/** Somebody at another browser, who says that they are a student of the class. */
function asker(name: string) {
  const line = new LiveStudent(server.origin, `${name}, elsewhere`);
  const token = newToken();
  const claim = (again = false) => line.request('claim', { code, name, token, again });
  return { line, token, claim };
}

/** What the desk is shown of whoever waits for this student's place. */
async function claimOf(student: string, but = 0): Promise<number> {
  const found = () => instructor.desk.claims.find((one) => one.student === student && one.claim !== but)?.claim;
  await instructor.until(() => found() !== undefined, 'the claim');
  return found() ?? 0;
}

test('a student who has lost their token is let back in with the same identity, seat and log', async () => {
  const [ann, bea] = await studentsAt(server, code, 2);
  if (!ann || !bea) throw new Error('nobody is there');
  await instructor.rule({ type: 'seat', all: false });
  await Promise.all([ann, bea].map((student) => student.enterRoom()));
  const room = instructor.desk.rooms[0] ?? '';
  await instructor.begin(room);
  await ann.until(() => ann.room?.phase === 'playing', 'the game');
  await ann.enterRoom();
  const prepare = { type: 'prepare', to: ['A2'], n: 1 } as const;
  expect(await ann.request('act', { id: ann.newId(), command: prepare })).toMatchObject({ ok: true });
  // Nobody new comes in, but whoever is of the class does.
  await instructor.request('roster', {
    students: [{ name: 'Somebody else', id: null, email: null, username: null }],
    only: true,
  });
  await instructor.rule({ type: 'lock', on: true });

  const { line, token, claim } = asker('student 1');
  expect(await line.request('attend', { code, name: 'Student 1', token })).toMatchObject({ code: 'name-taken' });
  expect(await claim()).toEqual({ ok: true, in: false });
  const number = await claimOf('s1');
  expect(instructor.desk.claims).toEqual([{ claim: number, student: 's1', since: 0, doubt: 'connected' }]);
  expect(await claim(true)).toEqual({ ok: true, in: false });
  // Before that they see nothing, and are nobody.
  expect(await line.enterClass(code, token)).toMatchObject({ code: 'bad-token' });
  expect(line.received.filter(({ name }) => !name.startsWith('answer to'))).toEqual([]);

  expect(await instructor.request('answerClaim', { claim: number, admit: true })).toEqual({ ok: true });
  await ann.until(
    () => ann.received.some(({ name, data }) => name === 'outOfClass' && data === 'elsewhere'),
    'word of it',
  );
  expect(await claim(true)).toEqual({ ok: true, in: true });
  expect(await line.enterClass(code, token)).toMatchObject({ ok: true });
  await line.enterRoom();
  expect([line.desk.student, line.room?.you.seat, line.room?.you.role]).toEqual(['s1', ann.room?.you.seat, 'player']);
  expect(line.log.some(({ type }) => type === 'sent')).toBe(true);
  expect(await line.request('act', { id: line.newId(), command: { ...prepare, n: 4 } })).toMatchObject({ ok: true });
  await instructor.until(() => instructor.desk.claims.length === 0, 'nobody to wait');
  // The old secret opens nothing any more; the others have noticed nothing.
  const old = new LiveStudent(server.origin, 'old');
  expect(await old.enterClass(code, ann.token)).toMatchObject({ code: 'bad-token' });
  expect(bea.received.some(({ name }) => name === 'out' || name === 'outOfClass')).toBe(false);
  // Nobody has joined the room anew: who has played is the one who plays.
  const log = JSON.stringify(await store.read(`room/${room}`));
  expect([...log.matchAll(/joined/g)]).toHaveLength(3);
});

test('a request to rejoin ends when it is denied or superseded, and approving it admits no later requester', async () => {
  await studentsAt(server, code, 1);
  const first = asker('Student 1');
  const second = asker('Student 1');
  const third = asker('Student 1');
  expect(await first.claim()).toEqual({ ok: true, in: false });
  const seen = await claimOf('s1');
  expect(await second.claim()).toEqual({ ok: true, in: false });
  expect(await first.claim(true)).toMatchObject({ code: 'claim-over' });
  expect(await instructor.request('answerClaim', { claim: seen, admit: true })).toMatchObject({ code: 'claim-over' });
  const next = await claimOf('s1', seen);
  expect(await instructor.request('answerClaim', { claim: next, admit: false })).toEqual({ ok: true });
  await instructor.until(() => instructor.desk.claims.length === 0, 'nobody to wait');
  expect(await second.claim(true)).toMatchObject({ code: 'claim-over' });
  expect(await second.claim()).toMatchObject({ code: 'claim-over' });
  // Asked anew, it is a new claim.
  expect(await third.claim()).toEqual({ ok: true, in: false });
  await instructor.request('answerClaim', { claim: await claimOf('s1', next), admit: true });
  expect(await third.claim(true)).toEqual({ ok: true, in: true });
});

test('nobody can rejoin as the instructor or as a removed student, or approve their own request', async () => {
  const [ann] = await studentsAt(server, code, 1);
  const { line, claim } = asker('Student 1');
  const own = { code, name: 'Student 1', token: instructor.token, again: false };
  expect(await line.request('claim', own)).toMatchObject({ code: 'not-student' });
  expect(await asker('instructor').claim()).toMatchObject({ code: 'unknown-student' });
  await claim();
  const number = await claimOf('s1');
  expect(await line.request('answerClaim', { claim: number, admit: true })).toMatchObject({ code: 'not-entered' });
  expect(await ann?.request('answerClaim', { claim: number, admit: true })).toMatchObject({ code: 'not-instructor' });
  await instructor.rule({ type: 'remove', student: 's1' });
  await instructor.until(() => instructor.desk.claims.length === 0, 'nobody to wait');
  expect(await claim(true)).toMatchObject({ code: 'unknown-student' });
});

test('a request to rejoin expires unless it is repeated', async () => {
  await server.close();
  const clock = fakeClock();
  server = await startServer({ clock });
  instructor = instructorAt(server);
  const opened = await instructor.request('openClass', { token: newToken() });
  if (!opened.ok) throw new Error(opened.code);
  ({ code } = opened);
  instructor.code = code;
  await studentsAt(server, code, 3);
  const askers = Array.from({ length: 3 }, (_, i) => asker(`Student ${i + 1}`));
  const last = askers.pop();
  for (const { claim } of askers) expect(await claim()).toMatchObject({ ok: true });
  clock.advance(100_000);
  expect(await askers[0]?.claim(true)).toMatchObject({ ok: true });
  clock.advance(100_000);
  expect(await last?.claim()).toMatchObject({ ok: true });
  expect(await instructor.enterClass(opened.token)).toMatchObject({ ok: true });
  expect(instructor.desk.claims.map(({ student, since }) => [student, since])).toEqual([
    ['s1', 200],
    ['s3', 0],
  ]);
});
