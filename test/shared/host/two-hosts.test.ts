/** Two hosts on one store, as two servers are. Neither knows of the other: the log decides. */
import { expect, test } from 'vitest';
import { NO_METRICS } from '#shared/host/base/deps.ts';
import { createHost, type Host } from '#shared/host/host.ts';
import { memoryStore } from '#shared/host/base/memory-store.ts';
import { judgeGame } from '#shared/host/base/judge-game.ts';
import { sessionStream } from '#shared/host/base/stream-names.ts';
import type { Store } from '#shared/host/base/store.ts';
import type { RoomSubscriber } from '#shared/host/room/room-presence.ts';
import type { Room } from '#shared/host/room/room.ts';
import { sha256 } from '#shared/engine/game/chance.ts';
import type { GameEvent } from '#shared/protocols/paxos/play/events.ts';
import { LIMITS } from '#server/limits/limits.ts';
import { fakeClock } from '../../../tools/bench/support/fake-clock.ts';
import { settingsWith } from '../../support/live-table.ts';
import { PROTOCOLS } from '#shared/protocols/registry.ts';
import { PIN } from '../../support/by-name.ts';

const nothing = (): undefined => undefined;
const clock = fakeClock();
let codes = 0;

function hostOn(store: Store): Host {
  return createHost({
    protocols: PROTOCOLS,
    store,
    clock,
    wallTime: () => 0,
    ids: {
      code: () => `ROOM${(codes += 1) + 10}`,
      session: () => `session-${(codes += 1)}`,
      seed: () => 'seed',
      tokenHash: (token) => token,
      sha256,
    },
    chance: () => 0.5,
    judge: (text) => Promise.resolve(judgeGame(PROTOCOLS, text)),
    limits: LIMITS,
    log: { error: nothing, warn: nothing },
    metrics: NO_METRICS,
    lan: () => [],
  });
}

/** Everything that is under way has its turn. */
async function settled(): Promise<void> {
  for (let turn = 0; turn < 20; turn += 1) await new Promise(setImmediate);
}

const join = (room: Room, name: string): Promise<unknown> =>
  new Promise((resolve) => {
    room.members.add(name, name, resolve);
  });
const ask = (room: Room, type: 'fill' | 'start', id: string = type): Promise<unknown> =>
  new Promise((resolve) => {
    room.arrange('m1', id, { type }, resolve);
  });

/** Has this room open, and notes why it is told to go. */
function watching(room: Room, member: string): readonly string[] {
  const told: string[] = [];
  const subscriber: RoomSubscriber = {
    member,
    atServer: false,
    room: nothing,
    log: nothing,
    verdict: nothing,
    led: nothing,
    followers: nothing,
    out: (reason) => void told.push(reason),
  };
  room.presence.enter(subscriber);
  return told;
}

async function find(host: Host, code: string): Promise<Room> {
  const room = await host.rooms.find(code);
  if (room === null) throw new Error('there is no such room');
  return room;
}

test('a write to a stale copy of a room is refused as "moved", and nothing of it is stored', async () => {
  const store = memoryStore(() => 0);
  const here = hostOn(store);
  const there = hostOn(store);
  const first = await here.rooms.open();
  await join(first, 'host');
  const second = await find(there, first.code);
  const told = watching(second, 'm1');
  expect(await join(first, 'Ann')).toBe('m2');
  expect(await join(second, 'Bo')).toMatchObject({ code: 'moved' });
  expect(told).toEqual(['moved']);
  const again = await find(there, first.code);
  expect(await join(again, 'Bo')).toBe('m3');
  expect([...again.state.members.values()]).toEqual(['host', 'Ann', 'Bo']);
});

test('a seat change on a stale copy reaches both the room’s and the game’s log, or neither', async () => {
  const store = memoryStore(() => 0);
  const here = hostOn(store);
  const there = hostOn(store);
  const room = await here.rooms.open();
  await join(room, 'host');
  await join(room, 'Ann');
  await new Promise((resolve) => {
    room.arrange('m2', 'sit', { type: 'sit', seat: 'A1' }, resolve);
  });
  await ask(room, 'fill');
  await ask(room, 'start');
  const behind = await find(there, room.code);
  await new Promise((resolve) => {
    room.act('m1', 'pause', { type: 'pause' }, resolve);
  });
  const leave = (copy: Room) =>
    new Promise((resolve) => {
      copy.arrange('m2', 'leave', { type: 'leave' }, resolve);
    });
  expect(await leave(behind)).toMatchObject({ code: 'moved' });
  expect(await leave(await find(there, room.code))).toBeNull();
  const [last] = await store.read(sessionStream(room.state.session ?? ''), -1);
  expect(JSON.parse(last?.lines.at(-1) ?? '')).toMatchObject({ type: 'seated', seat: 'A1', player: null });
});

test('dropStale unloads a stale copy and tells its watchers, but keeps a current copy', async () => {
  const store = memoryStore(() => 0);
  const here = hostOn(store);
  const there = hostOn(store);
  const first = await here.rooms.open();
  await join(first, 'host');
  const told = watching(await find(there, first.code), 'm1');
  await there.dropStale();
  expect(told).toEqual([]);
  await join(first, 'Ann');
  await here.dropStale();
  await there.dropStale();
  expect(told).toEqual(['moved']);
  expect(here.rooms.running(first.code)).toBe(first);
  expect(there.rooms.running(first.code)).toBeNull();
});

test('a server with a stale copy of a class removes nobody from a room that another server has added to it', async () => {
  const store = memoryStore(() => 0);
  const here = hostOn(store);
  const there = hostOn(store);
  const opened = await here.classes.open('teacher', () => Promise.resolve(''));
  if ('ok' in opened) throw new Error(opened.code);
  const classroom = await there.classes.find(opened.code);
  await classroom?.names.attend({ name: 'Ann', newPin: PIN }, 'Ann');
  await new Promise((resolve) => void classroom?.teach('seat', { type: 'seat', all: false }, resolve));
  await settled();
  const [code = ''] = classroom?.state.rooms ?? [];
  expect((await find(there, code)).state.members.size).toBe(2);
  await find(here, code);
  await settled();
  expect((await find(hostOn(store), code)).state.members.size).toBe(2);
});

test('when two servers have the same room loaded, no letter is delivered or answered twice', async () => {
  const store = memoryStore(() => 0);
  const hosts = [hostOn(store), hostOn(store)] as const;
  const room = await hosts[0].rooms.open(settingsWith({ walk: [500, 900] }));
  const { code } = room;
  await join(room, 'host');
  await ask(room, 'fill');
  await ask(room, 'start');
  const session = room.state.session ?? '';
  for (let step = 0; step < 150; step += 1) {
    // Somebody has it open at each of them all the time.
    for (const host of hosts) watching(await find(host, code), 'm1');
    clock.advance(400);
    await settled();
  }
  const lines = (await store.read(sessionStream(session))).flatMap((stretch) => stretch.lines);
  const events = lines.slice(1).map((line) => JSON.parse(line) as GameEvent);
  expect(events.map(({ seq }) => seq)).toEqual(events.map((_, i) => i + 1));
  const arrived = events.flatMap((event) => (event.type === 'delivered' ? [`${event.letter} ${event.copy}`] : []));
  const answered = events.flatMap((event) => (event.type === 'answered' ? [event.re] : []));
  expect(answered.length).toBeGreaterThan(5);
  expect(new Set(arrived).size).toBe(arrived.length);
  expect(new Set(answered).size).toBe(answered.length);
});

test('a room loaded on a second server runs neither its bots nor its clock until somebody enters', async () => {
  const store = memoryStore(() => 0);
  const here = hostOn(store);
  const there = hostOn(store);
  const room = await here.rooms.open(settingsWith({ walk: [500, 900] }));
  await join(room, 'host');
  await ask(room, 'fill');
  await ask(room, 'start');
  const pass = async (steps: number): Promise<void> => {
    for (let step = 0; step < steps; step += 1) {
      clock.advance(400);
      await settled();
    }
  };
  while (room.game?.untilArrival() === null) await pass(1);
  // Only the other copy could write now.
  await here.stop();
  const copy = await find(there, room.code);
  const seq = copy.game?.seq ?? 0;
  const now = copy.game?.now();
  await pass(20);
  expect([copy.game?.seq, copy.game?.now()]).toEqual([seq, now]);
  watching(copy, 'm1');
  await pass(20);
  expect(copy.game?.seq).toBeGreaterThan(seq);
});

test('a host that shuts down stores its pending commands, and unloads its rooms', async () => {
  const store = memoryStore(() => 0);
  const here = hostOn(store);
  const there = hostOn(store);
  const room = await here.rooms.open();
  await join(room, 'host');
  const told = watching(room, 'm1');
  const joined = join(room, 'Ann');
  let pauses = 0;
  await here.handOver(() => Promise.resolve(void (pauses += 1)));
  expect([await joined, told, pauses]).toEqual(['m2', ['moved'], 1]);
  expect([...here.rooms]).toEqual([]);
  expect((await find(there, room.code)).state.members.size).toBe(2);
});
