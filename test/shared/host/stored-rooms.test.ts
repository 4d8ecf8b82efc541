/** Rooms whose logs an earlier release wrote, in modes that are no longer played. */
import { expect, test } from 'vitest';
import { pass } from '../../../tools/bench/support/friend.ts';
import { SimulatedHost } from '../../../tools/bench/support/simulated-host.ts';
import { campaignSettings } from '#shared/engine/room/campaign.ts';
import { gameHeader } from '#shared/engine/room/settings.ts';
import { roomStream, sessionStream } from '#shared/host/base/stream-names.ts';
import { outline as march } from '#shared/protocols/paxos/march/outline.ts';
import { outline as paxos } from '#shared/protocols/paxos/outline.ts';
import { ROOM_DEFAULTS } from '#shared/protocols/paxos/play/room-settings.ts';
import { firstEditionNight } from '../../support/first-edition.ts';

const CODE = 'K7Q4MX';
/** The id in the stored nights' headers. */
const SESSION = 'night';

const linesOf = (events: readonly object[]) => events.map((event) => JSON.stringify(event));

/** Loads a room that has these settings, a host in the first officer's seat, these further events, and a game of these lines. */
async function load(settings, events, game) {
  const world = new SimulatedHost('stored');
  const log = [
    { type: 'opened', code: CODE, settings },
    { type: 'joined', member: 'm1', token: 'token' },
    { type: 'sat', member: 'm1', seat: 'P1' },
    ...events,
  ];
  await world.store.commit([
    { stream: roomStream(CODE), after: 0, lines: linesOf(log), commands: [] },
    { stream: sessionStream(SESSION), after: 0, lines: game, commands: [] },
  ]);
  return { world, room: await world.host.rooms.find(CODE) };
}

test('a room that logged older clients and a held result loads, and its host can play again', async () => {
  const settings = { ...ROOM_DEFAULTS, mission: 1 };
  const game = linesOf([gameHeader(paxos, settings, SESSION, 'seed'), { seq: 1, at: 0, type: 'ended' }]);
  const events = [
    { type: 'older-clients', members: ['m1'], setsOnly: [] },
    { type: 'older-clients', versions: { m1: 9 } },
    { type: 'begun', session: SESSION },
    { type: 'over' },
    { type: 'lingered' },
  ];
  const { world, room } = await load(settings, events, game);
  await pass(world, [], 60);
  expect(room.viewFor({ member: 'm1', atServer: false })).toMatchObject({
    phase: 'over',
    mission: null,
    game: { session: SESSION },
    you: { seat: 'P1' },
  });
  for (const type of ['fill', 'start']) room.arrange('m1', world.id(), { type }, () => undefined);
  await world.settle();
  expect([room.state.phase, world.errors]).toEqual(['playing', []]);
});

test('a running night of the march’s first edition ends when its room loads, and the next has today’s rules', async () => {
  const { text } = firstEditionNight('unproven-order');
  const game = text.trim().split('\n');
  const { world, room } = await load(campaignSettings(march), [{ type: 'begun', session: SESSION }], game);
  await pass(world, [], 1);
  expect(room.state.phase).toBe('over');
  const record = await world.host.verdicts.record(SESSION);
  expect(record.startsWith(text)).toBe(true);
  expect(JSON.parse(record.slice(text.length))).toMatchObject({ type: 'ended' });
  room.arrange('m1', world.id(), { type: 'start' }, () => undefined);
  await world.settle();
  expect([room.game.header.march, world.errors]).toMatchObject([{ night: 'road', edition: 2 }, []]);
});
