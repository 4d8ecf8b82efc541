/** What a dashboard or a projector is sent once it has asked for lean traffic, beside a program that hasn't. */
import { afterEach, beforeEach, expect, test } from 'vitest';
import { unpacked } from '#client/class/base/packed-response.ts';
import { BattleClass } from '../../../../support/battle-class.ts';

let hall;

/** Enters the class and all its rooms. `events` has each game's log as it has arrived. */
async function watcher(form, entry = {}) {
  const { code, token } = hall;
  const line = hall.server.connect();
  const events = {};
  const see = (frame) => (events[frame.session] ??= []).push(...frame.events);
  line.on('log', see);
  line.on('bundle', (frames) => frames.forEach(([name, frame]) => name === 'log' && see(frame)));
  await line.ask('enterClass', { code, token, ...form });
  for (const room of hall.classroom.state.rooms) {
    const request = { code: room, token, session: null, have: 0, beside: true, ...entry };
    const { log } = unpacked(await line.ask('enter', request));
    if (log !== null) see(log);
  }
  line.received = [];
  return { line, events, count: (name) => line.received.filter((one) => one.name === name).length };
}

beforeEach(async () => {
  hall = await BattleClass.open('lean pages');
  await hall.arrive(60);
  await hall.next();
  await hall.pass(5);
});

afterEach(() => hall.server.host.stop());

test('a lean page gets the same events as any other client, in far fewer messages', async () => {
  const plain = await watcher({});
  const lean = await watcher({ lean: true });
  await hall.pass(20);
  // A response follows all that was gathered before it.
  await lean.line.ask('gameResults', {});
  expect(lean.events).toEqual(plain.events);
  expect([lean.count('log'), plain.count('bundle')]).toEqual([0, 0]);
  expect(lean.count('bundle')).toBeLessThan(plain.count('log') / 2);
});

test('a client that enters rooms without their logs gets no events', async () => {
  const plain = await watcher({});
  const projector = await watcher({ lean: true }, { log: false });
  await hall.pass(20);
  expect([projector.events, Object.keys(plain.events).length]).toEqual([{}, hall.rooms.length]);
});

test('only a lean page gets a long table packed, and it unpacks to the same table', async () => {
  const plain = await (await watcher({ patches: true })).line.ask('records', {});
  const packed = await (await watcher({ lean: true })).line.ask('records', {});
  expect(plain.records).toHaveLength(60);
  expect(JSON.stringify(packed).length).toBeLessThan(JSON.stringify(plain).length / 3);
  expect(unpacked(packed)).toEqual(plain);
});

test('personal links are never packed, however many there are', async () => {
  const { line } = await watcher({ lean: true });
  const roster = Array.from({ length: 200 }, (_, i) => ({
    name: `Listed ${i}`,
    id: `${i}`,
    email: null,
    username: null,
  }));
  expect(await line.ask('roster', { students: roster, only: false })).toMatchObject({ ok: true });
  expect(JSON.stringify((await line.ask('links', {})).links).length).toBeGreaterThan(8000);
});

test('only the player whom the referee has stopped gets a new view of the room', async () => {
  const players = hall.people.filter((one) => hall.placeOf(one).room === hall.rooms[0].code);
  const officer = players.find((one) => hall.placeOf(one).seat === 'P1');
  for (const { line } of players) line.received = [];
  const command = { type: 'stopped', command: { type: 'prepare', to: ['A1'], n: 1 } };
  expect(await officer.line.ask('arrange', { id: 'stopped-once', command })).toEqual({ ok: true });
  await hall.server.settle();
  expect(players.filter(({ line }) => line.received.some(({ name }) => name === 'room'))).toEqual([officer]);
});
