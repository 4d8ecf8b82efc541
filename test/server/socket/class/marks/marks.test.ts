import { afterEach, beforeEach, expect, test } from 'vitest';
import { newToken } from '#server/system/random-ids.ts';
import { memoryStore } from '#shared/host/base/memory-store.ts';
import { oneOfficer } from '#shared/protocols/paxos/lessons/ladder/one-officer.ts';
import { PIN } from '../../../../support/by-name.ts';
import { instructorAt, studentsAt, type LiveInstructor } from '../../../../support/live-class.ts';
import { LivePlayer } from '../../../../support/live-player.ts';
import { startServer, type LiveServer } from '../../../../support/live-server.ts';
import { modelMove } from '../../../../support/scene-table.ts';

let server: LiveServer;
let instructor: LiveInstructor;
let code: string;
const open: LivePlayer[] = [];

beforeEach(async () => {
  server = await startServer({ store: memoryStore(Date.now) });
  instructor = instructorAt(server);
  code = await instructor.openClass();
});
afterEach(async () => {
  for (const player of [...open.splice(0), instructor]) player.close();
  await server.close();
});

test('a move that the referee blocked is marked at game end, survives the game’s deletion, and is hidden from classmates', async () => {
  const [ann, bob] = await studentsAt(server, code, 2);
  if (!ann || !bob) throw new Error('nobody came');
  open.push(ann, bob);
  await instructor.rule({ type: 'seat', all: false });
  await ann.enterRoom();
  await instructor.begin(ann.code);
  await ann.until(() => ann.room?.phase === 'playing', 'the game');
  const session = ann.room?.game?.session ?? '';
  await ann.arrange({ type: 'stopped', command: { type: 'order', value: '06:00' } });
  await ann.until(() => ann.room?.you.stopped === 1, 'the count of stopped moves');
  await instructor.request('act', { id: instructor.newId(), command: { type: 'end' }, room: ann.code });
  await ann.until(() => ann.desk.marks.activities.offered === 1, 'the marks');
  const { games } = await instructor.request('deeds', { sessions: [session] });
  expect(games[session].filter(({ stopped }) => stopped)).toMatchObject([{ student: 's1', stopped: 1 }]);
  expect(await instructor.request('session', { session })).not.toHaveProperty('review');
  const { seat } = ann.desk.place;
  expect((await instructor.request('session', { session, review: true })).review).toMatchObject({
    names: expect.arrayContaining([{ seat, name: 'Student 1' }]),
    blocked: [{ seat, rule: 'X1' }],
  });
  expect(await ann.request('session', { session, review: true })).toMatchObject({ code: 'not-instructor' });
  expect(await instructor.request('deleteSession', { session })).toMatchObject({ ok: true });

  const scope = { meeting: 1 };
  expect(await instructor.request('marks', { scope })).toMatchObject({
    legacy: false,
    marks: {
      s1: { participation: 100, understanding: 0, byConcept: { knowing: { wrong: 1 } } },
      s2: { participation: 0 },
    },
  });
  expect(await ann.request('evidence', { scope, who: 's1' })).toMatchObject({
    evidence: [{ outcome: 'wrong', source: { kind: 'move', rule: 'X1', stopped: true } }],
  });
  expect(await bob.request('evidence', { scope, who: 's1' })).toMatchObject({ code: 'not-instructor' });
  expect(await bob.request('marks', { scope })).toMatchObject({ code: 'not-instructor' });
});

test('the instructor chooses whether understanding or participation is used as the grade', async () => {
  expect(instructor.desk.marking.gradeBy).toBe('understanding');
  await instructor.rule({ type: 'grade-by', mark: 'participation' });
  expect(instructor.desk.marking.gradeBy).toBe('participation');
});

test('a homework lesson is marked on its first attempt, and a later one has no marks of its own', async () => {
  const lesson = {
    ...oneOfficer,
    id: 'quick',
    pace: [0, 0],
    dawn: 0,
    valley: { ...oneOfficer.valley, walk: [0, 0] },
  } as const;
  await instructor.rule({ type: 'keep-lesson', lesson });
  await instructor.rule({ type: 'assign', lesson: 'quick', own: true, title: null, until: null });
  const { token } = await instructor.request('attend', { code, name: 'Li', token: newToken(), newPin: PIN });
  async function attempt() {
    const player = new LivePlayer(server.origin, 'Li');
    open.push(player);
    const begun = await player.request('attempt', { code, assignment: 1, role: 'P1', token });
    if (!begun.ok) throw new Error(begun.code);
    Object.assign(player, { code: begun.code, token });
    await player.enter();
    await player.until(() => player.room?.phase === 'playing', 'the game');
    await player.enter(true);
    while (!player.view.ended) await player.do(modelMove(player.view) ?? expect.fail('nothing is asked'));
    return player.request('attemptEvidence', { code, token, room: begun.code });
  }
  const marks = { understanding: 100, participation: 100 };
  expect(await attempt()).toMatchObject({ work: { marks } });
  expect(await attempt()).toEqual({ ok: true, work: null });
  await instructor.until(() => instructor.desk.played.length > 0, 'the game on the dashboard');
  const { review } = await instructor.request('session', { session: instructor.desk.played[0].session, review: true });
  expect(review).toEqual({ names: [{ seat: 'P1', name: 'Li' }], blocked: [] });
  expect(await instructor.request('marks', { scope: { assignment: 1 } })).toMatchObject({ marks: { p1: marks } });
  await instructor.request('records', {
    command: {
      type: 'restart',
      record: (await instructor.request('records', {})).records.at(-1).record,
      assignment: 1,
    },
  });
  expect((await instructor.request('marks', { scope: { assignment: 1 } })).marks).toEqual({});
  expect(await attempt(), 'after a restart, the next attempt counts').toMatchObject({ work: { marks } });
});
