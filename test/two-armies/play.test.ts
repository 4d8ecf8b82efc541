/** A protocol that no registry lists is handed to the host, and played. */
import * as v from 'valibot';
import { expect, test } from 'vitest';
import { fakeClock } from '../../bench/support/fake-clock.ts';
import { sha256 } from '../../shared/game/chance.ts';
import { CALM_VALLEY } from '../../shared/game/network.ts';
import { writeRecord } from '../../shared/game/record.ts';
import { memoryStore } from '../../shared/host/base/memory-store.ts';
import { createHost } from '../../shared/host/host.ts';
import { judge, readRecord } from '../../shared/judge/judge.ts';
import { roomSettings } from '../../shared/room/settings-schema.ts';
import { defaultSettings } from '../../shared/room/settings.ts';
import { testHost } from '../support/host-table.ts';
import { twoArmies } from './protocol.ts';

const PROTOCOLS = [twoArmies];
const SETTINGS = defaultSettings(twoArmies.outline);

/** Starts a host on this store, which may hold the rooms of an earlier one. */
function startHost(store) {
  const clock = fakeClock();
  const judgeGame = (text) => ({ judged: judge(PROTOCOLS, readRecord(PROTOCOLS, text)), summary: null });
  return {
    clock,
    host: testHost({ PROTOCOLS, createHost, memoryStore: () => store, judgeGame, sha256 }, clock, 'seed'),
  };
}

let requests = 0;

/** The person who opened the room. Each request resolves to its refusal, or null, once it is durable. */
async function personIn(room, clock) {
  const enter = () => new Promise((resolve) => room.join('Ada', 'hash of Ada', resolve));
  const member = await enter();
  const request = (method) => (command) =>
    new Promise((resolve) => room[method](member, `c${(requests += 1)}`, command, resolve));
  return {
    arrange: request('arrange'),
    act: request('act'),
    /** The letters that have arrived, by the log that the person is sent. */
    async letters() {
      const subscriber = { member, atServer: false, log() {}, room() {}, verdict() {}, led() {}, followers() {} };
      room.presence.enter(subscriber);
      const frame = await new Promise((resolve) => room.presence.follow(subscriber, null, 0, resolve));
      return JSON.parse(frame.text).events.flatMap(({ type, letter }) => (type === 'delivered' ? [letter] : []));
    },
    async waitAMinute() {
      for (let second = 0; second < 60; second++) {
        clock.advance(1000);
        await enter();
      }
    },
  };
}

/** The person is the first general and the bot the second. Messengers are captured as the script says. */
async function startGame(script = []) {
  const store = memoryStore(() => 0);
  const { host, clock } = startHost(store);
  const room = await host.rooms.open({ ...SETTINGS, valley: { ...CALM_VALLEY, script } });
  const person = await personIn(room, clock);
  for (const command of [{ type: 'sit', seat: 'A1' }, { type: 'fill' }, { type: 'start' }]) {
    expect(await person.arrange(command)).toBeNull();
  }
  return { store, host, person };
}

async function endGame(host, person) {
  await person.act({ type: 'end' });
  const text = await host.verdicts.record('the-session');
  const read = readRecord(PROTOCOLS, text);
  return { text, record: read.record, verdict: judge(PROTOCOLS, read).verdict };
}

const PROPOSE = { type: 'propose', time: '06:00' };
const ATTACK = { type: 'decide', attack: true };
const loseFirst = (kind) => [{ match: { kind, nth: 1 }, do: 'capture' }];

test('a lost proposal is sent again, both armies attack, and the record reads back', async () => {
  const { host, person } = await startGame(loseFirst('propose'));
  await person.act(PROPOSE);
  await person.waitAMinute();
  expect(await person.letters()).toEqual([]);
  await person.act(PROPOSE);
  await person.waitAMinute();
  expect(await person.letters()).toMatchObject([{ kind: 'ack', from: 'A2' }]);
  await person.act(ATTACK);

  const { text, record, verdict } = await endGame(host, person);
  expect(verdict).toMatchObject({ protocol: 'two-armies', quadrant: 'sound', violations: [] });
  expect(twoArmies.stars(verdict)).toEqual({ agreed: true, together: true, clean: true });
  expect(writeRecord(record).split('\n').map(sortedFields)).toEqual(text.split('\n').map(sortedFields));
});

const sortedFields = (line) => line && Object.entries(JSON.parse(line)).sort(([a], [b]) => (a < b ? -1 : 1));

test('a lost acknowledgement leaves the bot to attack alone', async () => {
  const { host, person } = await startGame(loseFirst('ack'));
  await person.act(PROPOSE);
  await person.waitAMinute();
  await person.act({ type: 'decide', attack: false });
  expect((await endGame(host, person)).verdict).toMatchObject({ outcome: 'broken', violations: [] });
});

test('a broken rule is judged, and malformed or impossible moves are refused', async () => {
  const { host, person } = await startGame();
  expect(await person.act({ type: 'propose', time: 'never' })).not.toBeNull();
  expect(await person.act({ type: 'acknowledge', re: 'unsent' })).toMatchObject({ code: 'letter-unknown' });
  await person.act(ATTACK);

  const { record, verdict } = await endGame(host, person);
  expect(verdict).toMatchObject({ quadrant: 'fatal', violations: [{ rule: 'W1', by: 'A1' }] });
  expect([...twoArmies.timeline(record)].flatMap(({ violations }) => violations)).toEqual(['W1']);
});

test('a game goes on after a restart', async () => {
  const before = await startGame();
  await before.person.act(PROPOSE);

  const { host, clock } = startHost(before.store);
  const person = await personIn(await host.rooms.find('K7Q4MX'), clock);
  expect(await person.letters()).toEqual([]);
  await person.waitAMinute();
  await person.act(ATTACK);
  expect((await endGame(host, person)).verdict).toMatchObject({ outcome: 'decided', quadrant: 'sound' });
});

test('its settings allow a free game, and refuse a lesson, a campaign and a third army', () => {
  const isValid = (change) => v.is(roomSettings(PROTOCOLS), { ...SETTINGS, ...change });
  expect(isValid({})).toBe(true);
  expect([{ lesson: { id: 'duel' } }, { campaign: true }, { mission: 1 }, { armies: 3 }].filter(isValid)).toEqual([]);
});
