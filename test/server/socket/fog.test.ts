import { afterEach, expect, test } from 'vitest';
import type { Viewer, ViewEvent } from '#shared/engine/game/redact.ts';
import { armyOf, isAcceptor, type Seat } from '#shared/engine/game/seats.ts';
import type { RoomView } from '#shared/wire/room-view.ts';
import type { LogFrame } from '#shared/wire/wire.ts';
import { fakeClock, type FakeClock } from '../../../tools/bench/support/fake-clock.ts';
import { botMove } from '../../support/any-game.ts';
import { LivePlayer } from '../../support/live-player.ts';
import { endAndRead, type LiveRecord } from '../../support/live-record.ts';
import { startServer, type LiveServer } from '../../support/live-server.ts';
import { seatTable, settingsWith, type LiveTable } from '../../support/live-table.ts';
import { passTime } from '../../support/pass-time.ts';
import { redacted } from '../../support/redacted.ts';

let server: LiveServer;
afterEach(async () => {
  await server.close();
});

const BOTS: readonly Seat[] = ['P3', 'A3'];
const STEP = 4000;
const RAIDS = new Map([
  [STEP, { type: 'raid', seat: 'A1' }],
  [2 * STEP, { type: 'recover', seat: 'A1' }],
  [3 * STEP, { type: 'raid', seat: 'A3' }],
]);

/** What differs between the protocols: a needless move, the keys of a player's header, and each seat's secret in it. */
const PAXOS = {
  write: { promised: 99 },
  types: ['claimed', 'ordered'],
  header: ['acceptRule', 'armies', 'format', 'id', 'level', 'tent', 'wish'],
  secret: (seat) => ({ wish: seat === null || isAcceptor(seat) ? null : `0${5 + armyOf(seat)}:00` }),
};
const COMMIT = {
  write: { state: 'working' },
  types: [],
  header: ['armies', 'format', 'id', 'level', 'protocol', 'ready'],
  secret: (seat) => ({ ready: seat === null || !isAcceptor(seat) ? null : seat !== 'A2' }),
};

/** People think like bots here, but they send what they think of over their own sockets. */
async function playWhole(clock: FakeClock, table: LiveTable, red: LivePlayer, everyone, write): Promise<void> {
  const { host, players } = table;
  const header = { ...host.room.settings, seed: '' };
  await table.at('A2').do({ type: 'write', entry: write });
  await host.do({ type: 'pause' });
  await host.do({ type: 'resume' });
  await host.do({ type: 'dawn', within: 200_000 });
  for (let now = 0; host.log.at(-1).type !== 'ended'; now += STEP) {
    if (RAIDS.has(now)) await red.do(RAIDS.get(now));
    await passTime(clock, 1, everyone);
    for (const [seat, player] of players) {
      const move = BOTS.includes(seat) ? null : botMove(header, player.view, now);
      if (move !== null) await player.do(move);
    }
    await passTime(clock, STEP, everyone, STEP / 2);
  }
}

/** The log that a player was sent, put together from whatever brought it, in its own numbering. */
function logSentTo({ received, gaps }: LivePlayer): readonly ViewEvent[] {
  const log: ViewEvent[] = [];
  for (const { name, data } of received) {
    const frame = name === 'log' ? (data as LogFrame) : (data as { readonly log?: LogFrame | null }).log;
    if (!frame) continue;
    if (name === 'answer to enter') log.length = frame.from;
    expect(frame.from).toBe(log.length);
    log.push(...frame.events);
  }
  expect(gaps).toBe(0);
  return log;
}

const LETTER_KEYS = ['letter', 're', 'notebook', 'evidence', 'seed', 'script', 'fate', 'due'];

/** All that is not the log itself: rooms, answers and the verdict tell nothing of letters. */
function expectNothingElse(player: LivePlayer, { events }: LiveRecord, expected): void {
  const ids = events.flatMap((event) => (event.type === 'sent' ? [event.letter.id] : []));
  const secrets = player.room?.you.host === true ? ids : [...ids, ...LETTER_KEYS.map((key) => `"${key}":`)];
  for (const { name, data } of player.received) {
    expect(['room', 'log', 'verdict'].includes(name) || name.startsWith('answer to '), name).toBe(true);
    // The verdict is everyone's once the game is over, and so is the record the host's.
    if (name === 'verdict' || name === 'answer to record') continue;
    const text = JSON.stringify({ ...(data as object), log: null, events: null, verdict: null });
    expect(
      secrets.filter((secret) => text.includes(secret)),
      text,
    ).toEqual([]);
    if (name === 'room') expectRoom(data as RoomView, expected);
  }
}

const YOU = ['host', 'member', 'name', 'part', 'role', 'seat', 'stopped', 'tabs'];

function expectRoom(room: RoomView, { header, secret }): void {
  const { settings, you, game } = room;
  expect(settings === null).toBe(!you.host);
  expect(Object.keys(you).sort()).toEqual(YOU);
  // There is no lesson, and so nobody has a part in one.
  expect([you.part, room.lesson]).toEqual([null, null]);
  if (game === null) return;
  expect(Object.keys(game).sort()).toEqual(['header', 'now', 'running', 'session', 'speed']);
  expect(Object.keys(game.header).sort()).toEqual(header);
  expect(game.header).toMatchObject(secret(you.seat));
}

test.each([
  ['Paxos in separate tents', { tent: 'separate' }, PAXOS],
  ['Paxos in shared tents', { tent: 'shared' }, PAXOS],
  ['two-phase commit', { protocol: 'two-phase-commit', ready: [true, false, true] }, COMMIT],
])('in %s, each socket is sent exactly its redacted view of the record', async (title, further, expected) => {
  const clock = fakeClock();
  server = await startServer({ clock, ids: { seed: () => title } });
  const valley = { walk: [2000, 9000], capture: 0.1, delay: 0.1, copy: 0.2 } as const;
  const red = new LivePlayer(server.origin, 'red');
  const table = await seatTable(server, settingsWith(valley, further), { red });
  const { host, at } = table;
  const watcher = await new LivePlayer(server.origin, 'watcher').joinLate(host);
  const everyone = [host, watcher, red, ...table.players.values()];
  // Their own people look on while bots play these seats.
  for (const seat of BOTS.filter((one) => table.players.has(one)))
    expect(await host.arrange({ type: 'bot', seat, on: true })).toEqual({ ok: true });
  await playWhole(clock, table, red, everyone, expected.write);
  await host.until(() => host.room?.phase === 'over', 'the end');
  const record = await endAndRead(host);
  await Promise.all(everyone.map((player) => player.until(() => player.verdict !== null, 'the verdict')));

  const count = (type: string) => record.events.filter((event) => event.type === type).length;
  for (const type of [
    'sent',
    'captured',
    'delivered',
    'answered',
    'wrote',
    'crashed',
    'recovered',
    ...expected.types,
  ]) {
    expect(count(type), type).toBeGreaterThan(0);
  }
  const viewers: readonly (readonly [LivePlayer, Viewer])[] = [
    ...[...table.players.keys()].map((seat) => [at(seat), { role: 'player', seat }] as const),
    [red, { role: 'red' }],
    [watcher, { role: 'spectator' }],
    [host, { role: 'instructor' }],
  ];
  for (const [player, viewer] of viewers) {
    const what = JSON.stringify(viewer);
    expect(logSentTo(player), what).toEqual(redacted(record, viewer));
    expectNothingElse(player, record, expected);
    const names = player.received.map(({ name }) => name);
    const ended = player.received.findIndex(({ data }) => JSON.stringify(data).includes('"type":"ended"'));
    expect(names.indexOf('verdict'), what).toBeGreaterThan(ended);
  }
  expect(logSentTo(host)).toEqual(record.events);
  expect(logSentTo(watcher).map(({ type }) => type)).toEqual(['paused', 'resumed', 'dawn', 'ended']);
  for (const player of everyone) player.close();
});
