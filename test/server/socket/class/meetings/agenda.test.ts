/** A class that is led by its agenda alone: games begin and end with its steps. */
import { afterEach, beforeEach, expect, test } from 'vitest';
import { memoryStore } from '#shared/host/base/memory-store.ts';
import { instructorAt, studentsAt, type LiveInstructor, LiveStudent } from '../../../../support/live-class.ts';
import { moodyStore } from '../../../../support/moody-store.ts';
import { startServer, type LiveServer } from '../../../../support/live-server.ts';

const step = (kind: string) => ({ kind, minutes: null });
const game = (lesson: string) => ({ ...step('play'), lesson });
const STEPS = ['arrive', 'play', 'discuss', 'play', 'discuss', 'play'].map(step);
const TWO_LESSONS = [step('arrive'), game('one-officer'), step('discuss'), game('crossing')];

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
  await instructor.rule({ type: 'set-steps', steps: STEPS });
});

afterEach(async () => {
  await server.close();
});

const next = () => instructor.go(instructor.desk.agenda.at + 1);
const everyRoom = (phase: string) =>
  Promise.all(students.map((one) => one.until(() => one.room?.phase === phase, `rooms that are ${phase}`)));

test('an agenda takes the class from arrival through a game and a discussion to a second game', async () => {
  expect(instructor.desk.agenda).toMatchObject({ at: 0, elapsed: null, games: 'none' });
  await next();
  expect(instructor.desk.rooms).toHaveLength(2);
  expect(instructor.desk.agenda).toMatchObject({ at: 1, games: 'on', held: null });
  await Promise.all(students.map((student) => student.enterRoom()));
  expect(students.map(({ desk }) => desk.roomNumber).sort()).toEqual([1, 1, 1, 1, 2, 2, 2]);
  await everyRoom('playing');

  await next();
  await everyRoom('over');

  await next();
  await everyRoom('playing');
  await instructor.until(() => instructor.desk.played.length === 4, 'two rounds');
  expect(instructor.desk.played.map(({ round }) => round)).toEqual([1, 1, 2, 2]);
  expect(students.map(({ desk }) => desk.more)).toEqual(students.map(() => true));
  await instructor.rule({ type: 'set-steps', steps: STEPS.slice(0, instructor.desk.agenda.at + 1) });
  await Promise.all(students.map((one) => one.until(() => !one.desk.more, 'the last game of the plan')));
});

test('a class that was opened without an agenda starts its games at the first step', async () => {
  const other = instructorAt(server);
  const [student] = await studentsAt(server, await other.openClass(), 1);
  expect(await other.teach({ type: 'go', from: 0, to: 1 })).toEqual({ ok: true });
  await student.enterRoom();
  await student.until(() => student.room?.phase === 'playing', 'the game');
  await other.until(() => other.desk.played.length === 1, 'the game on the dashboard');
  expect(other.desk.agenda).toMatchObject({ at: 1, games: 'on' });
});

test('a game that was ended by hand does not begin again', async () => {
  await next();
  await Promise.all(students.map((student) => student.enterRoom()));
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
  await instructor.rule({ type: 'set-steps', steps: TWO_LESSONS.toSpliced(2, 1) });
  await next();
  await Promise.all(students.map((student) => student.enterRoom()));
  await everyRoom('playing');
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
      const stepped = JSON.stringify({ type: 'stepped', step: 3 }).slice(0, -1);
      dying.slowCommits ||= appends.some(({ lines }) => lines.some((line) => line.startsWith(stepped)));
      return kept.commit(appends);
    },
  });
  server = await startServer({ store: dying });
  const before = server;
  instructor = instructorAt(server);
  const code = await instructor.openClass();
  await studentsAt(server, code, 3);
  await instructor.rule({ type: 'set-steps', steps: TWO_LESSONS });
  await next();
  await instructor.until(() => instructor.desk.played.length === 1, 'the first game');
  await next();
  expect(await instructor.teach({ type: 'go', from: 2, to: 3 })).toEqual({ ok: true });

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
