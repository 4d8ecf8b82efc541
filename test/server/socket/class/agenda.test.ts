/** A class that is led by its agenda alone: rooms begin, stand still and end with its steps. */
import { afterEach, beforeEach, expect, test } from 'vitest';
import { memoryStore } from '../../../../shared/host/base/memory-store.ts';
import { FALLBACK_STEPS } from '../../../../shared/class/model/agenda.ts';
import { instructorAt, studentsAt, type LiveInstructor, LiveStudent } from '../../../support/live-class.ts';
import { moodyStore } from '../../../support/moody-store.ts';
import { startServer, type LiveServer } from '../../../support/live-server.ts';

const STEPS = FALLBACK_STEPS.map(({ kind }) => ({ kind, minutes: null }));

let server: LiveServer;
let instructor: LiveInstructor;
let students: readonly LiveStudent[];

beforeEach(async () => {
  server = await startServer({ store: memoryStore(Date.now) });
  instructor = instructorAt(server);
  students = await studentsAt(server, await instructor.openClass(), 7);
  // The rooms play what they are set to, and that is over quickly.
  const { settings } = instructor.desk;
  await instructor.rule({ type: 'settle', settings: { ...settings, room: { ...settings.room, dawn: 100 } } });
  await instructor.rule({ type: 'plan', steps: STEPS });
});

afterEach(async () => {
  await server.close();
});

const next = () => instructor.rule({ type: 'step', from: instructor.desk.plan.at, to: instructor.desk.plan.at + 1 });
const everyRoom = (phase: string) =>
  Promise.all(students.map((one) => one.until(() => one.room?.phase === phase, `rooms that are ${phase}`)));

test('an agenda takes the class from arrival through seating, a question and a replay to a second game', async () => {
  expect(instructor.desk.plan).toMatchObject({ at: 0, elapsed: null, scene: 'code' });
  await next();
  expect(instructor.desk.rooms).toHaveLength(2);
  expect(instructor.desk.plan).toMatchObject({ at: 1, scene: 'seats', held: false });
  await Promise.all(students.map((student) => student.enterRoom()));
  expect(students.map(({ desk }) => desk.roomNumber).sort()).toEqual([1, 1, 1, 1, 2, 2, 2]);

  await next();
  await everyRoom('playing');
  await next();
  await instructor.until(() => instructor.desk.plan.scene === 'question', 'the question on the wall');
  await instructor.rule({ type: 'show' });
  expect(instructor.desk.plan.scene).toBe('game');
  await instructor.until(() => instructor.desk.plan.scene === 'result', 'the answers on the wall');
  expect(students.map(({ room }) => room?.phase)).toEqual(students.map(() => 'over'));
  await next();
  expect(instructor.desk.plan.scene).toBe('replay');

  await next();
  await everyRoom('playing');
  await instructor.until(() => instructor.desk.played.length === 4, 'two rounds');
  expect(instructor.desk.played.map(({ round }) => round)).toEqual([1, 1, 2, 2]);
  await instructor.rule({ type: 'plan', steps: STEPS.slice(0, instructor.desk.plan.at + 1) });
  await Promise.all(students.map((one) => one.until(() => !one.desk.more, 'the last game of the plan')));
});

test('a game that was ended by hand does not begin again', async () => {
  await next();
  await Promise.all(students.map((student) => student.enterRoom()));
  await next();
  await everyRoom('playing');
  const [room = ''] = instructor.desk.rooms;
  await instructor.request('enter', { code: room, token: instructor.token, session: null, have: 0, beside: true });
  await instructor.request('act', { id: instructor.newId(), command: { type: 'end' }, room });
  const inRoom = students.filter(({ desk }) => desk.place?.room === room);
  await Promise.all(inRoom.map((one) => one.until(() => one.room?.phase === 'over', 'the end')));
  await instructor.rule({ type: 'lock', on: true });
  await instructor.rule({ type: 'lock', on: false });
  expect(inRoom.map(({ room: seen }) => seen?.phase)).toEqual(inRoom.map(() => 'over'));
});

test('each play step uses its own lesson, and starts even if the previous game has not ended', async () => {
  const game = (lesson: string) => ({ kind: 'play', minutes: null, lesson }) as const;
  const look = { kind: 'look-back', minutes: null } as const;
  const steps = [{ kind: 'sit', minutes: null } as const, game('one-officer'), look, game('crossing'), look];
  await instructor.rule({ type: 'plan', steps });
  await next();
  await Promise.all(students.map((student) => student.enterRoom()));
  await everyRoom('playing');
  // Nobody has given their last orders yet.
  await next();
  await next();
  await instructor.until(() => instructor.desk.played.length === 4, 'two rounds');
  expect(instructor.desk.played.map(({ lesson }) => lesson)).toEqual([
    'one-officer',
    'one-officer',
    'crossing',
    'crossing',
  ]);
});

test('if the server stops right after a step is stored, the rooms still begin that step’s lesson', async () => {
  await server.close();
  const kept = memoryStore(Date.now);
  // What comes after the step never reaches the disk.
  const dying = moodyStore({
    ...kept,
    commit: (appends) => {
      const step = JSON.stringify({ type: 'stepped', step: 3 }).slice(0, -1);
      dying.slowCommits ||= appends.some(({ lines }) => lines.some((line) => line.startsWith(step)));
      return kept.commit(appends);
    },
  });
  server = await startServer({ store: dying });
  const before = server;
  instructor = instructorAt(server);
  const code = await instructor.openClass();
  await studentsAt(server, code, 3);
  const game = (lesson: string) => ({ kind: 'play', minutes: null, lesson }) as const;
  const look = { kind: 'look-back', minutes: null } as const;
  await instructor.rule({
    type: 'plan',
    steps: [{ kind: 'sit', minutes: null }, game('one-officer'), look, game('crossing')],
  });
  await next();
  await instructor.until(() => instructor.desk.played.length === 1, 'the first game');
  await next();
  expect(await instructor.teach({ type: 'step', from: 2, to: 3 })).toEqual({ ok: true });

  server = await startServer({ store: kept });
  const again = instructorAt(server);
  again.code = code;
  await again.enterClass(instructor.token);
  await again.until(() => again.desk.played.length === 2, 'the second game');
  expect(again.desk.played.map(({ lesson }) => lesson)).toEqual(['one-officer', 'crossing']);
  dying.slowCommits = false;
  dying.letGo();
  await before.close();
});

test('a latecomer takes a bot’s seat during play, as long as there is one', async () => {
  await next();
  await Promise.all(students.map((student) => student.enterRoom()));
  await next();
  await everyRoom('playing');
  const late = new LiveStudent(server.origin, 'late');
  await late.attend(instructor.desk.code, 'Late');
  expect(late.desk.place).toMatchObject({ seat: 'A1', role: 'player' });
  await late.enterRoom();
  await late.until(() => late.room?.you.seat === 'A1' && late.room.phase === 'playing', 'the seat of a bot');
  for (const name of 'ABCDE') await new LiveStudent(server.origin, name).attend(instructor.desk.code, name);
  await instructor.until(() => instructor.desk.students.length === 13, 'everybody');
  expect(instructor.desk.students.filter(({ place }) => place === null)).toMatchObject([{ name: 'E' }]);
});
