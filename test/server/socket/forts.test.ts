import { afterEach, beforeEach, expect, test } from 'vitest';
import { judgeText } from '#shared/engine/judge/judge.ts';
import { outline } from '#shared/protocols/paxos/march/outline.ts';
import { PROTOCOLS } from '#shared/protocols/registry.ts';
import { campaignSettings } from '#shared/engine/room/campaign.ts';
import { LivePlayer } from '../../support/live-player.ts';
import { startServer } from '../../support/live-server.ts';
import { askingAs, linkTo, openLink, wishFor } from '../../support/sharing.ts';

let server, host, late, night;

beforeEach(async () => {
  server = await startServer();
  host = await new LivePlayer(server.origin, 'Ann').open(campaignSettings(outline));
  late = await new LivePlayer(server.origin, 'Bo').join(host.code);
  await host.arrange({ type: 'start' });
  await late.until(() => late.room?.phase === 'playing', 'the night to begin');
  night = late.room.game.session;
});
afterEach(() => server.close());

async function end() {
  await host.do({ type: 'end' });
  await host.until(() => host.room.phase === 'over', 'the night to end');
}
const lead = (session) => host.request('lead', { cursor: { session, seq: 0, at: 0, eyes: 'all' } });

test('the record of one fort (Multi-Paxos slot) cannot be fetched, presented or shared while its night is being played', async () => {
  const session = `${night}.2`;
  expect(await late.request('record', { session })).toMatchObject({ code: 'record-closed' });
  expect(await lead(session)).toMatchObject({ code: 'game-on' });
  expect((await wishFor(server, askingAs(host, session), null)).body.code).toBe('record-closed');
});

test('a latecomer who watches a running night is sent nothing about the state of its forts (Multi-Paxos slots)', async () => {
  const watcher = await new LivePlayer(server.origin, 'Cem').joinLate(host);
  await Promise.all([watcher.enter(true), host.enter(true)]);
  expect(host.log.length).toBeGreaterThan(0);
  expect(watcher.log).toEqual([]);
  expect(JSON.stringify(watcher.received)).not.toMatch(/"(taken|seed|letter|floods)"/);
});

test('after its night, a fort’s record can be fetched, presented and shared like the night’s own', async () => {
  await end();
  const session = `${night}.2`;
  const { text } = await host.request('record', { session });
  expect(judgeText(PROTOCOLS, text).verdict).toMatchObject({ record: session, outcome: 'undecided' });
  expect((await late.request('record', { session })).ok).toBe((await late.request('record', { session: night })).ok);
  await lead(session);
  expect(await late.request('debrief', {})).toMatchObject({ session, text });
  const open = async (seat) => (await openLink(server, await linkTo(server, askingAs(host, session), seat))).body;
  expect(judgeText(PROTOCOLS, (await open(null)).text).verdict.record).toBe(session);
  expect((await open('A1')).log).toMatchObject({ seat: 'A1', header: { id: session } });
});

test('a request for the record of a fort (Multi-Paxos slot) that the night doesn’t have is refused', async () => {
  await end();
  const session = `${night}.13`;
  expect(await host.request('record', { session })).toMatchObject({ code: 'unknown-session' });
  expect(await lead(session)).toMatchObject({ code: 'unknown-session' });
  expect((await wishFor(server, askingAs(host, session), null)).body.code).toBe('session-gone');
});
