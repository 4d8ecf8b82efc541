/** Rooms of each protocol over the wire, and raids in them. */
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { fakeClock } from '../../../tools/bench/support/fake-clock.ts';
import { newToken } from '#server/system/random-ids.ts';
import { memoryStore } from '#shared/host/base/memory-store.ts';
import { judgeText } from '#shared/engine/judge/judge.ts';
import { PROTOCOLS } from '../../support/any-game.ts';
import { openFork, postFork, upTo } from '../../support/forking.ts';
import { LivePlayer } from '../../support/live-player.ts';
import { endAndRead } from '../../support/live-record.ts';
import { startServer } from '../../support/live-server.ts';
import { seatTable, settingsWith } from '../../support/live-table.ts';
import { passTime } from '../../support/pass-time.ts';
import { RAID_MS } from '#shared/engine/game/commands.ts';
import { PROTOCOLS as BUILT_IN } from '#shared/protocols/registry.ts';

const COMMIT = 'two-phase-commit';
const PREPARE = {
  paxos: { type: 'prepare', to: ['A2'], n: 1 },
  [COMMIT]: { type: 'send', kind: 'prepare', to: ['A2'] },
};

let store;
let clock;
let server;
beforeEach(async () => {
  store = memoryStore(Date.now);
  clock = fakeClock();
  server = await startServer({ store, clock });
});
afterEach(() => server.close());

const settingsOf = (protocol, further = {}) => settingsWith({ walk: [1000, 1000] }, { protocol, ...further });
const raidsIn = ({ log }) => log.filter(({ type }) => type === 'crashed' || type === 'recovered');

async function restarted({ code, token }) {
  await server.close();
  server = await startServer({ store, clock });
  const back = Object.assign(new LivePlayer(server.origin, 'back'), { code, token });
  await back.enter();
  return back;
}

async function botsPlay(settings, seat = '') {
  const host = await new LivePlayer(server.origin, 'host').open(settings);
  if (seat !== '') await host.sit(seat);
  await host.arrange({ type: 'fill' });
  await host.arrange({ type: 'start' });
  await host.enter(true);
  return host;
}

describe.each(PROTOCOLS)('a room of %s', (protocol) => {
  const other = PROTOCOLS.find((id) => id !== protocol);

  test('reports its protocol, and refuses the moves of the other protocol', async () => {
    const { host, at } = await seatTable(server, settingsOf(protocol));
    expect(at('A1').room.protocol).toBe(protocol);
    expect((await host.request('look', { code: host.code })).room.protocol).toBe(protocol);
    const refusal = (request, path) => ({ ok: false, code: 'bad-request', params: { request, at: path } });
    expect(await at('P1').act(PREPARE[other])).toEqual(refusal('act', 'command.type'));
    const stopped = await at('P1').arrange({ type: 'stopped', command: PREPARE[other] });
    expect(stopped).toEqual(refusal('arrange', 'command.command.type'));
    const entry = other === COMMIT ? { state: 'aborted' } : { promised: 1 };
    expect(await at('A1').act({ type: 'write', entry })).toMatchObject({ code: 'bad-request' });
    await at('P1').do(PREPARE[protocol]);
    expect((await endAndRead(host)).events.filter(({ type }) => type === 'sent' || type === 'wrote')).toHaveLength(1);
  });

  test('a crashed bot sends nothing until it recovers, even across a server restart, and the verdict matches the record', async () => {
    const first = await botsPlay(settingsOf(protocol, { pace: [500, 500] }));
    await passTime(clock, 1000, [first], 500);
    await first.do({ type: 'raid', seat: 'P1' });
    const host = await restarted(first);
    await passTime(clock, 80_000, [host], 500);
    const { text, header, events } = await endAndRead(host);
    const [crashed, recovered] = raidsIn({ log: events });
    expect(recovered.at - crashed.at).toBe(RAID_MS);
    const sent = events.filter((event) => event.type === 'sent' && event.letter.from === 'P1');
    expect(sent.filter(({ seq }) => seq > crashed.seq && seq < recovered.seq)).toEqual([]);
    expect(sent.at(-1).seq).toBeGreaterThan(recovered.seq);
    const named = protocol === COMMIT ? ['three-armies.record/2', COMMIT] : ['three-armies.record/1', undefined];
    expect([header.format, header.protocol]).toEqual(named);
    await host.until(() => host.verdict !== null, 'the verdict');
    expect(host.verdict.verdict).toEqual(judgeText(BUILT_IN, text).verdict);
    expect(host.verdict.verdict).toMatchObject({ quadrant: 'sound', violations: [] });
  });

  test('the red army and the instructor can crash a seat, and a pause stops the countdown to its recovery', async () => {
    const red = new LivePlayer(server.origin, 'red');
    const { host, at } = await seatTable(server, settingsOf(protocol), { red });
    const everyone = [host, red, at('P1'), at('A1'), at('A2')];
    expect(await at('A1').act({ type: 'raid', seat: 'P1' })).toMatchObject({ code: 'not-your-act' });
    await red.do({ type: 'raid', seat: 'P1' });
    await host.do({ type: 'raid', seat: 'A1' });
    await red.do({ type: 'recover', seat: 'A1' });
    await passTime(clock, RAID_MS - 1000, everyone, RAID_MS);
    await host.do({ type: 'pause' });
    await passTime(clock, 60_000, everyone, 60_000);
    await host.do({ type: 'resume' });
    expect(await at('P1').act(PREPARE[protocol])).toMatchObject({ code: 'seat-down' });
    await passTime(clock, 1000, everyone);
    await at('P1').do(PREPARE[protocol]);
    expect(everyone.map((one) => raidsIn(one).length)).toEqual([4, 4, 2, 2, 0]);
    expect(raidsIn(at('P1'))).toEqual([
      { at: 0, type: 'crashed' },
      { at: RAID_MS, type: 'recovered' },
    ]);
  });

  test('a host who also plays cannot crash a seat', async () => {
    const host = await botsPlay(settingsOf(protocol), 'A1');
    expect(await host.act({ type: 'raid', seat: 'P1' })).toMatchObject({ code: 'not-your-act' });
  });

  test('can play the other protocol next, and keeps the seats that both have', async () => {
    const host = await botsPlay(settingsOf(protocol), 'P1');
    await endAndRead(host);
    await host.arrange({ type: 'settle', settings: settingsOf(other) });
    const back = await restarted(host);
    expect([back.room.protocol, back.room.game.header.protocol ?? 'paxos']).toEqual([other, protocol]);
    await back.arrange({ type: 'fill' });
    await back.arrange({ type: 'start' });
    await back.do(PREPARE[other]);
  });
});

test.each([
  [{ protocol: 'raft' }, 'protocol'],
  [{ protocol: 7 }, 'protocol'],
  [{ armies: 6 }, 'armies'],
  [{ tent: 'shared' }, 'tent'],
  [{ mission: 1 }, 'mission'],
])('two-phase commit with %o is refused', async (change, field) => {
  const settings = { ...settingsOf(COMMIT), ...change };
  const answer = await new LivePlayer(server.origin, 'host').request('open', { name: 'Ada', settings });
  expect(answer).toMatchObject({ code: 'bad-request', params: { at: `settings.${field}` } });
});

describe('forks', () => {
  test('keep a crashed seat down until it was due to recover, and its unanswered letters stay lost', async () => {
    const { host, at } = await seatTable(server, settingsOf('paxos', { pace: [600_000, 600_000] }));
    await at('P1').do(PREPARE.paxos);
    await passTime(clock, 1000, [host]);
    const re = await at('A2').letter('prepare', 'P1');
    await host.do({ type: 'raid', seat: 'A2' });
    const { text, events } = await endAndRead(host);
    const fork = await openFork(server, upTo(text, events.length - 1), 'A2');
    await fork.do({ type: 'resume' });
    const answer = { type: 'answer', re, entry: {}, reply: null };
    expect(await fork.act(answer)).toMatchObject({ code: 'seat-down' });
    await passTime(clock, RAID_MS, [fork], RAID_MS);
    expect(raidsIn(fork).at(-1)).toEqual({ at: 1000 + RAID_MS, type: 'recovered' });
    expect(await fork.act(answer)).toMatchObject({ code: 'letter-unknown' });
  });

  test('of two-phase commit are refused', async () => {
    const { text } = await endAndRead(await botsPlay(settingsOf(COMMIT)));
    const { body } = await postFork(server, { name: 'Ada', seat: 'P1', token: newToken(), text });
    expect(body).toMatchObject({ code: 'not-playable', params: { line: 1 } });
  });
});
