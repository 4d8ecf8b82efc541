import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { parseRoster } from '#client/class/people/roster/roster.ts';
import { LONGEST_EMAIL, LONGEST_ID } from '#shared/class/people/roster/roster.ts';
import { LONGEST_NAME, MAX_NAMES } from '#shared/engine/room/names.ts';
import { newToken } from '#server/system/random-ids.ts';
import { memoryStore } from '#shared/host/base/memory-store.ts';
import type { Store } from '#shared/host/base/store.ts';
import { instructorAt, LiveInstructor, LiveStudent, ONE_GAME, studentsAt } from '../../../../support/live-class.ts';
import { listed } from '../../../../support/listed.ts';
import { startServer, type LiveServer } from '../../../../support/live-server.ts';

let store: Store;
let server: LiveServer;
let instructor: LiveInstructor;
let code: string;
/** What the calendar says, in milliseconds since 1970. */
let today: number;

beforeEach(async () => {
  today = 1_000_000;
  store = memoryStore(() => today);
  server = await startServer({ store, wallTime: () => today });
  instructor = instructorAt(server);
  code = await instructor.openClass();
});

afterEach(async () => {
  await server.close();
});

describe('a class’s stored state', () => {
  test('a restart restores a class with its names, seats and paused games', async () => {
    const students = await studentsAt(server, code, 3);
    await instructor.rule({ type: 'set-steps', steps: ONE_GAME });
    await instructor.request('roster', { students: listed('Student 1', 'Nobody'), only: false });
    await instructor.go(1);
    await instructor.until(() => instructor.desk.played.length === 1, 'the game');
    await instructor.go(0);
    await instructor.until(() => instructor.desk.roster.length === 2, 'the roster');
    const before = instructor.desk;
    const tokens = students.map(({ token }) => token);
    await server.close();
    server = await startServer({ store });
    const again = instructorAt(server);
    again.code = code;
    expect(await again.enterClass(instructor.token)).toMatchObject({ ok: true });
    const bare = ({ students: all, ...rest }: typeof before) => ({
      ...rest,
      agenda: { ...rest.agenda, elapsed: 0 },
      records: { ...rest.records, changes: 0 },
      students: all.map(({ student, name, place, listed }) => ({ student, name, place, listed })),
    });
    expect(bare(again.desk)).toEqual(bare(before));
    const back = new LiveStudent(server.origin, 'back');
    expect(await back.enterClass(code, tokens[0] ?? '')).toMatchObject({ ok: true });
    await back.enterRoom();
    expect(back.room?.game?.running).toBe(false);
  });

  test('a resent command takes effect once, and opening a class again with the same token returns the same class', async () => {
    const assign = { type: 'assign', lesson: 'one-officer', own: false, title: null, until: null } as const;
    expect(await instructor.teach(assign, 'the-same-command')).toEqual({ ok: true });
    expect(await instructor.teach(assign, 'the-same-command')).toEqual({ ok: true });
    await instructor.enterClass(instructor.token);
    expect(instructor.desk.assignments).toHaveLength(1);
    const { token } = instructor;
    expect(await instructor.request('openClass', { token })).toMatchObject({ ok: true, code });
  });

  test('a finished game has a record and a verdict until it is deleted, which returns its room to the lobby', async () => {
    await studentsAt(server, code, 1);
    await instructor.rule({ type: 'seat', all: false });
    const room = instructor.desk.rooms[0] ?? '';
    await instructor.begin(room);
    await instructor.until(() => instructor.desk.played.length === 1, 'the game');
    const session = instructor.desk.played[0]?.session ?? '';
    expect(instructor.desk.played).toEqual([
      { meeting: 1, round: 1, room, roomNumber: 1, gameNumber: 1, session, at: 1_000_000, lesson: null, gone: false },
    ]);
    expect(await instructor.request('session', { session })).toMatchObject({ ok: true, verdict: null, ended: null });
    today = 1_600_000;
    expect(await instructor.request('deleteSession', { session })).toMatchObject({ ok: false, code: 'game-on' });
    const end = { id: instructor.newId(), command: { type: 'end' }, room } as const;
    expect(await instructor.request('act', end)).toMatchObject({ ok: true });
    const answer = await instructor.request('session', { session });
    expect(answer).toMatchObject({ ok: true, verdict: { session }, ended: 1_600_000 });
    expect(await instructor.request('deleteSession', { session })).toEqual({ ok: true });
    expect(await instructor.request('session', { session })).toMatchObject({ ok: false, code: 'unknown-session' });
    expect(await store.read(`session/${session}`)).toEqual([]);
    await instructor.until(() => instructor.room?.code === room && instructor.room.phase === 'lobby', 'the lobby');
    await instructor.until(() => instructor.desk.played.length === 0, 'nothing played');
  });

  test('a record’s players still map to students after seats change, a student leaves and the room closes', async () => {
    await studentsAt(server, code, 2);
    await instructor.rule({ type: 'seat', all: false });
    const room = instructor.desk.rooms[0] ?? '';
    const end = async () => instructor.request('act', { id: instructor.newId(), command: { type: 'end' }, room });
    await instructor.begin(room);
    await end();
    await instructor.rule({ type: 'swap', students: ['s1', 's2'] });
    await instructor.begin(room);
    await end();
    await instructor.until(() => instructor.desk.played.length === 2, 'two games');
    await instructor.rule({ type: 'remove', student: 's1' });
    await instructor.rule({ type: 'close', room });
    for (const { session } of instructor.desk.played) {
      const answer = await instructor.request('session', { session });
      if (!answer.ok) throw new Error(answer.code);
      const seated = answer.text
        .split('\n')
        .filter((line) => line.includes('"seated"'))
        .map((line) => (JSON.parse(line) as { readonly player: string | null }).player)
        .filter((player) => player !== null);
      expect(seated.map((player) => answer.players[player]).sort()).toEqual(['s1', 's2']);
    }
  });

  test('only the instructor can list who broke which rule, and only for finished games', async () => {
    const [student] = await studentsAt(server, code, 1);
    await instructor.rule({ type: 'seat', all: false });
    const room = instructor.desk.rooms[0] ?? '';
    await instructor.begin(room);
    await student?.enterRoom();
    await instructor.until(() => instructor.desk.played.length === 1, 'the game');
    const { session = '' } = instructor.desk.played[0] ?? {};
    // Nobody has promised anything.
    const command = { type: 'accept', to: ['A2'], n: 1, value: '06:00' } as const;
    expect(await student?.request('act', { id: instructor.newId(), command })).toMatchObject({ ok: true });
    const ask = { sessions: [session, 'of-another-class'] };
    expect(await instructor.request('breaches', ask)).toEqual({ ok: true, games: {} });
    await instructor.request('act', { id: instructor.newId(), command: { type: 'end' }, room });
    const answer = await instructor.request('breaches', ask);
    expect(answer).toMatchObject({ ok: true, games: { [session]: [{ rule: 'O1', by: ['s1'] }] } });
    expect(await student?.request('breaches', ask)).toMatchObject({ ok: false, code: 'not-instructor' });
    await instructor.request('deleteSession', { session });
    expect(await instructor.request('breaches', ask)).toEqual({ ok: true, games: {} });
  });

  test('activity is reported per student: partners share it, and a bot’s moves count for nobody', async () => {
    const students = await studentsAt(server, code, 3);
    await instructor.rule({ type: 'seat', all: false });
    const [room = ''] = instructor.desk.rooms;
    const seat = instructor.desk.students[0]?.place?.seat ?? null;
    await instructor.rule({ type: 'move', student: 's3', place: { room, seat, role: 'partner' } });
    await Promise.all(students.map((one) => one.enterRoom()));
    const [first] = students;
    await instructor.begin(room);
    await instructor.until(() => instructor.desk.played.length === 1, 'the game');
    const { session = '' } = instructor.desk.played[0] ?? {};
    const ask = { sessions: [session, 'of-another-class'] };
    expect(await instructor.request('deeds', ask)).toEqual({ ok: true, games: {} });
    // Nobody has promised anything.
    const command = { type: 'accept', to: ['A2'], n: 1, value: '06:00' } as const;
    expect(await first?.request('act', { id: instructor.newId(), command })).toMatchObject({ ok: true });
    await instructor.request('act', { id: instructor.newId(), command: { type: 'end' }, room });
    const answer = await instructor.request('deeds', ask);
    const found = answer.ok ? (answer.games[session] ?? []) : [];
    expect(found.map(({ student, acted, broken }) => [student, acted, broken])).toEqual([
      ['s1', true, 1],
      ['s2', false, 0],
      ['s3', true, 1],
    ]);
    expect(await first?.request('deeds', ask)).toMatchObject({ ok: false, code: 'not-instructor' });
    await instructor.request('deleteSession', { session });
    expect(await instructor.request('deeds', ask)).toEqual({ ok: true, games: {} });
  });

  test('erasing a name removes it from the class and its room, and changes no log', async () => {
    await studentsAt(server, code, 1);
    await instructor.rule({ type: 'seat', all: false });
    const room = instructor.desk.rooms[0] ?? '';
    await instructor.request('enter', { code: room, token: instructor.token, session: null, have: 0, beside: true });
    await instructor.until(() => instructor.room?.seats.some(({ name }) => name === 'Student 1') === true, 'the name');
    const before = [await store.read(`class/${code}`), await store.read(`room/${room}`)];
    expect(await instructor.request('nameStudent', { student: 's1', name: null })).toEqual({ ok: true });
    await instructor.until(() => instructor.desk.students[0]?.name === null, 'no name');
    await instructor.until(() => instructor.room?.seats.every(({ name }) => name === null) === true, 'no name there');
    expect([...(await store.names(`class/${code}`)), ...(await store.names(`room/${room}`))]).toEqual([]);
    expect([await store.read(`class/${code}`), await store.read(`room/${room}`)]).toEqual(before);
  });
});

test.each([
  ['Chinese', '龘'],
  ['beyond the plane of most letters', '𠮷'],
  ['that JSON escapes', 'Q"'],
])('accepts a roster of the maximum size, with names of the maximum length: %s', async (_what, letter) => {
  const names = Array.from({ length: MAX_NAMES }, (_, i) => {
    const number = String(i);
    return number + [...letter.repeat(LONGEST_NAME)].slice(number.length, LONGEST_NAME).join('');
  });
  const pasted = parseRoster(names.join('\n'));
  expect(pasted.remarks).toEqual([]);
  const withIds = pasted.students.map(({ name }, i) => ({
    name,
    id: String(i).padStart(LONGEST_ID, '0'),
    email: 'a@'.padEnd(LONGEST_EMAIL, 'x'),
    username: null,
  }));
  expect(withIds.map(({ name }) => name)).toEqual(names);
  expect(await instructor.request('roster', { students: withIds, only: false })).toEqual({ ok: true });
  await instructor.until(() => instructor.desk.roster.length === MAX_NAMES, 'the roster');
  expect(instructor.desk.roster).toEqual(withIds);
});

test('reads an older server’s roster of names only, and erasing a name erases its roster entry', async () => {
  await store.setNames(`roster/${code}`, new Map([['r1', 'Ann']]));
  await server.close();
  server = await startServer({ store });
  const again = instructorAt(server);
  again.code = code;
  await again.enterClass(instructor.token);
  expect(again.desk.roster).toEqual(listed('Ann'));
  await studentsAt(server, code, 1);
  const one = { name: 'Student 1', id: '0012', email: 'one@x.edu', username: null };
  await again.request('roster', { students: [one, ...listed('Ann')], only: false });
  await again.until(() => again.desk.roster.length === 2 && again.desk.students.length === 1, 'the roster');
  expect(again.desk.roster[0]).toEqual(one);
  await again.request('nameStudent', { student: 's1', name: null });
  await again.until(() => again.desk.roster.length === 1, 'one name less');
  expect([...(await store.names(`roster/${code}`)).values()].join().match(/(?<="(name|email)":")[^"]+/g)).toEqual([
    'Ann',
  ]);
});

test('if a room’s log is damaged, the class and its other rooms run, and the dashboard can close that room', async () => {
  await studentsAt(server, code, 7);
  await instructor.rule({ type: 'seat', all: false });
  const [damaged = '', sound = ''] = instructor.desk.rooms;
  await server.close();
  const read: Store['read'] = (stream, after) =>
    stream === `room/${damaged}` ? Promise.reject(new Error('it is damaged')) : store.read(stream, after);
  server = await startServer({ store: { ...store, read } });
  const { token } = instructor;
  instructor = new LiveInstructor(server.origin, 'instructor-again');
  instructor.code = code;
  expect(await instructor.enterClass(token)).toMatchObject({ ok: true });
  await instructor.until(() => instructor.desk.unreadable.join() === damaged, 'word of the damage');
  await instructor.rule({ type: 'set-steps', steps: ONE_GAME });
  await instructor.go(1);
  await instructor.until(() => instructor.desk.played.length > 0, 'the game');
  expect(instructor.desk.played).toMatchObject([{ room: sound }]);
  await instructor.rule({ type: 'close', room: damaged });
  await instructor.until(() => instructor.desk.rooms.join() === sound, 'the room to be given up');
  expect(instructor.desk.unreadable).toEqual([]);
});

test('a student who asks to come in again with the same token is the same student', async () => {
  const token = newToken();
  const one = new LiveStudent(server.origin, 'one');
  const again = new LiveStudent(server.origin, 'again');
  expect(await one.attend(code, 'Ann', token)).toMatchObject({ ok: true });
  expect(await again.attend(code, 'Ann', token)).toMatchObject({ ok: true });
  expect(again.desk.student).toBe(one.desk.student);
  const other = await again.request('attend', { code, name: 'ａｎｎ', token: newToken() });
  expect(other).toMatchObject({ code: 'enter-pin' });
});

test('only the dashboard sees which rule a student is stuck on', async () => {
  const [one, other] = await studentsAt(server, code, 2);
  const warning = { sentence: 'O4', facts: { highest_time: '07:00', highest_n: 2 }, isMistake: true, blocks: false };
  const on = { session: 'a-game', rule: 'O4', since: 1000, warning } as const;
  const stuck = () => instructor.desk.students.map((student) => student.stuck);
  expect(await one?.request('stuck', { on })).toEqual({ ok: true });
  await instructor.until(() => stuck().includes(undefined) && stuck()[0] !== undefined, 'what stops the student');
  expect(stuck()).toEqual([on, undefined]);
  expect(JSON.stringify(other?.desk)).not.toContain('O4');
  expect(await one?.request('stuck', { on: null })).toEqual({ ok: true });
  await instructor.until(() => stuck()[0] === undefined, 'the student to get on');
  expect(await instructor.request('stuck', { on })).toMatchObject({ code: 'not-student' });
});

test('the agenda’s missions step starts the march', async () => {
  const [student] = await studentsAt(server, code, 1);
  await instructor.rule({ type: 'set-steps', steps: ['arrive', 'missions'].map((kind) => ({ kind, minutes: null })) });
  await instructor.go(1);
  await student.enterRoom();
  await student.until(() => student.room?.phase === 'playing', 'the first night');
  expect(student.room).toMatchObject({ protocol: 'march', campaign: { night: 1 } });
});
