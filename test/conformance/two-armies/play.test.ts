/** A protocol that no registry lists is handed to the real server, and played over a socket. */
import * as v from 'valibot';
import { expect, onTestFinished, test } from 'vitest';
import { fakeClock } from '../../../tools/bench/support/fake-clock.ts';
import { newToken } from '#server/system/random-ids.ts';
import { CALM_VALLEY } from '#shared/engine/game/network.ts';
import { writeRecord } from '#shared/engine/game/record.ts';
import { judgeGame } from '#shared/host/base/judge-game.ts';
import { memoryStore } from '#shared/host/base/memory-store.ts';
import { readRecord } from '#shared/engine/judge/judge.ts';
import { anySettingsSchema } from '#shared/engine/room/settings-schema.ts';
import { defaultSettings } from '#shared/engine/room/settings.ts';
import { CLASS_DEFAULTS } from '../../support/class-state.ts';
import { LivePlayer } from '../../support/live-player.ts';
import { startServer } from '../../support/live-server.ts';
import { passTime } from '../../support/pass-time.ts';
import { twoArmies } from './protocol.ts';

const protocols = [twoArmies];
const SETTINGS = defaultSettings(twoArmies.outline);
const PROPOSE = { type: 'propose', time: '06:00' };
const ATTACK = { type: 'decide', attack: true };

/** Connects Ada to a new server. The store may hold the rooms of an earlier one. */
async function connect(store = memoryStore(Date.now), name = 'Ada') {
  const clock = fakeClock();
  const judge = (text) => Promise.resolve(judgeGame(protocols, text));
  const server = await startServer({ protocols, judge, store, clock });
  const ada = new LivePlayer(server.origin, name);
  onTestFinished(() => server.close());
  return { ada, server, store, wait: () => passTime(clock, 30_000, [ada]) };
}

/** Ada is the first general and the bot the second. The first letter of the kind `lost` is captured. */
async function startGame(lost?: string) {
  const game = await connect();
  const script = lost === undefined ? [] : [{ match: { kind: lost, nth: 1 }, do: 'capture' }];
  await game.ada.open({ ...SETTINGS, valley: { ...CALM_VALLEY, script } });
  for (const command of [{ type: 'sit', seat: 'A1' }, { type: 'fill' }, { type: 'start' }]) {
    expect(await game.ada.arrange(command)).toMatchObject({ ok: true });
  }
  await game.ada.enter();
  return game;
}

async function endGame(ada) {
  await ada.do({ type: 'end' });
  await ada.until(() => ada.verdict !== null, 'the verdict');
  const { text } = await ada.request('record', {});
  return { text, record: readRecord(protocols, text).record, verdict: ada.verdict.verdict };
}

const lettersOf = ({ log }) => log.filter(({ type }) => type === 'delivered').map(({ letter }) => letter);
const linesOf = (text) => text.split('\n').map((line) => line && JSON.parse(line));

test('a lost proposal is sent again, both armies attack, and the record reads back', async () => {
  const { ada, wait } = await startGame('propose');
  await ada.do(PROPOSE);
  await wait();
  expect(lettersOf(ada)).toEqual([]);
  await ada.do(PROPOSE);
  await wait();
  expect(lettersOf(ada)).toMatchObject([{ kind: 'ack', from: 'A2' }]);
  await ada.do(ATTACK);

  const { text, record, verdict } = await endGame(ada);
  expect(verdict).toMatchObject({ protocol: 'two-armies', quadrant: 'sound', violations: [] });
  expect(twoArmies.stars(verdict)).toEqual({ agreed: true, together: true, clean: true });
  expect(linesOf(writeRecord(record))).toEqual(linesOf(text));
});

test('a lost acknowledgement leaves the bot to attack alone', async () => {
  const { ada, wait } = await startGame('ack');
  await ada.do(PROPOSE);
  await wait();
  await ada.do({ type: 'decide', attack: false });
  expect((await endGame(ada)).verdict).toMatchObject({ outcome: 'broken', quadrant: 'stuck', violations: [] });
});

test('the verdict reports a broken rule, and malformed or impossible moves are refused', async () => {
  const { ada } = await startGame();
  expect(await ada.act({ type: 'propose', time: 'never' })).toMatchObject({ ok: false });
  expect(await ada.act({ type: 'acknowledge', re: 'unsent' })).toMatchObject({ code: 'letter-unknown' });
  await ada.do(ATTACK);

  const { record, verdict } = await endGame(ada);
  expect(verdict).toMatchObject({ quadrant: 'fatal', violations: [{ rule: 'W1', by: 'A1' }] });
  expect([...twoArmies.timeline(record)].flatMap(({ violations }) => violations)).toEqual(['W1']);
});

test('a game goes on after a restart', async () => {
  const before = await startGame();
  await before.ada.do(PROPOSE);
  await before.server.close();

  // A test player's command ids come from its name, and the room ignores an id that it has seen.
  const { ada, wait } = await connect(before.store, 'Ada again');
  await Object.assign(ada, { code: before.ada.code, token: before.ada.token }).enter();
  expect(lettersOf(ada)).toEqual([]);
  await wait();
  await ada.do(ATTACK);
  expect((await endGame(ada)).verdict).toMatchObject({ outcome: 'decided', quadrant: 'sound' });
});

test('opening a class with this protocol is refused, and the connection can still open a room', async () => {
  const { ada } = await connect();
  const settings = { ...CLASS_DEFAULTS, room: SETTINGS };
  expect(await ada.request('openClass', { token: newToken(), settings })).toMatchObject({ code: 'not-offered' });
  expect((await ada.open(SETTINGS)).room).toMatchObject({ protocol: 'two-armies' });
});

test('its settings allow a free game, and refuse a lesson, a campaign and a third army', () => {
  const isValid = (change) => v.is(anySettingsSchema(protocols), { ...SETTINGS, ...change });
  expect(isValid({})).toBe(true);
  expect([{ lesson: { id: 'duel' } }, { campaign: true }, { mission: 1 }, { armies: 3 }].filter(isValid)).toEqual([]);
});
