/** A class that goes back in its agenda pauses its rooms. */
import { afterEach, beforeEach, expect, test } from 'vitest';
import { memoryStore } from '#shared/host/base/memory-store.ts';
import type { Store } from '#shared/host/base/store.ts';
import type { RoomView } from '#shared/wire/room-view.ts';
import { instructorAt, LiveInstructor, ONE_GAME, studentsAt } from '../../../../support/live-class.ts';
import { startServer, type LiveServer } from '../../../../support/live-server.ts';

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

/** Two rooms where a game is on, entered by the instructor; the first one stands still. */
async function oneStill(): Promise<readonly [still: string, runs: string]> {
  await studentsAt(server, code, 7);
  await instructor.rule({ type: 'set-steps', steps: ONE_GAME });
  await instructor.go(1);
  await instructor.until(() => instructor.desk.played.length === 2, 'the games');
  const [still = '', runs = ''] = instructor.desk.rooms;
  await enter(still);
  await enter(runs);
  expect(await host('pause', still)).toMatchObject({ ok: true });
  return [still, runs];
}

const host = async (type: 'pause' | 'resume' | 'end', room: string, by = instructor) =>
  by.request('act', { id: by.newId(), command: { type }, room });
const enter = async (room: string, by = instructor) => {
  const entered = await by.request('enter', { code: room, token: by.token, session: null, have: 0, beside: true });
  return entered.ok ? entered.room : expect.fail(entered.code);
};
const runsIn = (by: LiveInstructor, room: string) => {
  const shown = by.received.filter(({ name, data }) => name === 'room' && (data as RoomView).code === room);
  return (shown.at(-1)?.data as RoomView | undefined)?.game?.running;
};

async function pauseClass(running: string): Promise<void> {
  await instructor.go(0);
  await instructor.until(() => runsIn(instructor, running) === false, 'the pause');
}

test('a room that was already paused stays paused when the class resumes its games', async () => {
  const [still, runs] = await oneStill();
  await pauseClass(runs);
  await instructor.go(1);
  await instructor.until(() => runsIn(instructor, runs) === true, 'time to go on');
  expect(await enter(still)).toMatchObject({ frozen: false, game: { running: false } });
  expect(await host('resume', still)).toMatchObject({ ok: true });
});

test('while the class is paused, a room can neither be resumed nor start another game', async () => {
  const [still, runs] = await oneStill();
  await pauseClass(runs);
  for (const room of [still, runs]) {
    expect(await host('resume', room)).toMatchObject({ ok: false, code: 'frozen' });
    expect(await enter(room)).toMatchObject({ frozen: true, game: { running: false } });
  }
  expect(await host('end', runs)).toMatchObject({ ok: true });
  const start = { id: instructor.newId(), command: { type: 'start' }, room: runs } as const;
  await instructor.until(
    () => instructor.room?.code === runs && instructor.room.phase === 'over',
    'the end of the game',
  );
  expect(await instructor.request('arrange', start)).toMatchObject({ ok: false, code: 'frozen' });
  await instructor.go(1);
  const again = { ...start, id: instructor.newId() };
  await instructor.until(() => instructor.room?.code === runs && !instructor.room.frozen, 'the thaw');
  expect(await instructor.request('arrange', again)).toEqual({ ok: true });
});

test.each([
  ['the pause', [], false],
  ['its end', [{ type: 'stepped', step: 1, at: Date.now() }], true],
] as const)(
  'if the server dies once %s is stored, the rooms come back paused or running to match',
  async (_what, more, goesOn) => {
    const [still, runs] = await oneStill();
    await pauseClass(runs);
    await server.close();
    const after = (await store.read(`class/${code}`)).flatMap(({ lines }) => lines).length;
    const lines = more.map((event) => JSON.stringify(event));
    if (lines.length > 0) await store.commit([{ stream: `class/${code}`, after, lines, commands: [] }]);
    server = await startServer({ store });
    const again = new LiveInstructor(server.origin, 'instructor-again');
    again.code = code;
    await again.enterClass(instructor.token);
    await enter(still, again);
    await enter(runs, again);
    if (goesOn) await again.until(() => runsIn(again, runs) === true, 'time to go on');
    expect(await enter(runs, again)).toMatchObject({ frozen: !goesOn, game: { running: goesOn } });
    expect(await enter(still, again)).toMatchObject({ frozen: !goesOn, game: { running: false } });
    // Paused by hand afterwards, it is not set going by whatever the class does next.
    if (!goesOn) return;
    expect(await host('pause', runs, again)).toMatchObject({ ok: true });
    await again.rule({ type: 'lock', on: true });
    expect(await enter(runs, again)).toMatchObject({ game: { running: false } });
  },
);
