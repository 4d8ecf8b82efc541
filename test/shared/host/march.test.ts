/** Marches on the real host, in simulated time. */
import { expect, test } from 'vitest';
import { march, muster } from '../../../tools/bench/support/marcher.ts';
import { SimulatedHost } from '../../../tools/bench/support/simulated-host.ts';
import { nextMarchMove } from '#shared/protocols/paxos/march/bots.ts';
import { outline } from '#shared/protocols/paxos/march/outline.ts';
import { campaignSettings } from '#shared/engine/room/campaign.ts';

async function begin(people, { mission = 1, seed = 'march', think = nextMarchMove, ...settings } = {}) {
  const world = new SimulatedHost(seed);
  const room = await world.host.rooms.open({ ...campaignSettings(outline, 3, mission), ...settings });
  const players = await muster(world, room, people, { pace: [3000, 7000], think });
  players[0].arrange({ type: 'start' });
  await world.settle();
  return { world, room, players };
}

const scoreIn = (room) => room.state.nights.at(-1).score;

test.each([1, 2, 3, 4, 6, 7, 10])(
  '%i people play all five nights of a march on the same road, and each makes moves every night',
  async (people) => {
    const { world, room, players } = await begin(people);
    for (const night of outline.nights) {
      const { lineup } = players[0].view.campaign;
      if (night !== 'first') for (const player of players) player.arrange({ type: 'ready', on: true });
      await world.settle();
      world.clock.advance(0);
      await march(world, room, players);
      if (night !== 'first')
        for (const [seat, { member }] of room.state.chairs) if (member !== null) expect(lineup[member]).toBe(seat);
      expect(room.game.header.march.night).toBe(night);
      expect(scoreIn(room).progress.edition).toBe(2);
      expect(scoreIn(room).stars.clean).toBe(true);
      for (const { seen } of players) {
        const moves = seen.filter(({ at, type }) => at > 0 && ['sent', 'answered'].includes(type));
        expect(new Set(moves.map(({ at }) => at)).size).toBeGreaterThanOrEqual(3);
      }
    }
    expect(new Set(room.state.nights.map(({ score }) => score.progress.road)).size).toBe(1);
    expect(world.errors).toEqual([]);

    const taken = room.state.nights.reduce((sum, { score }) => sum + score.progress.taken, 0);
    await world.restart();
    const { best } = (await world.host.rooms.find(room.code)).state;
    expect(best).toMatchObject({ taken, road: scoreIn(room).progress.road, session: room.state.session });
  },
);

test.each([3, 4, 5])('night %i goes on after a restart, and every player knows what they knew', async (mission) => {
  const { world, room, players } = await begin(6, { mission });
  await march(world, room, players, 70);
  const before = players.map(({ play }) => play);
  await world.restart();
  const resumed = await world.host.rooms.find(room.code);
  for (const player of players) player.enter(resumed);
  await world.settle();
  expect(players.map(({ play }) => play)).toEqual(before);
  await march(world, resumed, players);
  expect(scoreIn(resumed).stars).toMatchObject({ agreed: true, clean: true });
});

test('a bot covers for a dropout, who takes the seat back on returning', async () => {
  const { world, room, players } = await begin(6, { mission: 2 });
  const [dropout] = players;
  dropout.leave();
  await march(world, room, players, 15);
  expect(room.state.chairs.get('P1').bot).toBe(true);
  await march(world, room, players, 30);
  dropout.enter(room);
  await world.settle();
  expect(room.state.chairs.get('P1').bot).toBe(false);
  expect(dropout.play.pages[0].ballot).not.toBeNull();
  expect(players.filter(({ view }) => view.you.coveredUntil > 0)).toEqual([dropout]);
  await march(world, room, players);
  expect(scoreIn(room).stars.agreed).toBe(true);
});

test('the same road code gives the same initial notebooks, preferred times and raids in any room', async () => {
  async function dealt(seed, road) {
    const { room, players } = await begin(2, { mission: 4, seed, road });
    return [room.game.header.wishes, room.game.header.raids, players[1].play.pages.map(({ view }) => view.notebook)];
  }
  expect(await dealt('here', 'FOX')).toEqual(await dealt('there', 'FOX'));
  expect(await dealt('here', 'FOX')).not.toEqual(await dealt('here', 'ELM'));
});

test.each([
  ['brisk', 183_000],
  ['relaxed', 363_000],
  ['none', undefined],
])('the %s clock ends a night in which nothing is answered after %s ms', async (clock, length) => {
  const think = () => ({ type: 'signal', fort: 1, say: 'help' });
  const { world, room, players } = await begin(6, { mission: 2, clock, think });
  await march(world, room, players, 400);
  expect(room.state.nights.at(-1)?.score.length).toBe(length);
});

test('a night in which two times were chosen for a fort can be repeated in the same seats, even after a restart', async () => {
  const { world, room, players } = await begin(4, { mission: 2, think: () => null });
  for (const seat of ['A1', 'A2']) players[0].arrange({ type: 'bot', seat, on: true });
  const act = (seat, id, command) => room.act(room.state.chairs.get(seat).member, id, command, () => undefined);
  for (const [seat, n, value] of [
    ['P1', 10, '06:00'],
    ['P2', 11, '07:00'],
  ]) {
    act(seat, 'unasked', { type: 'accept', fort: 1, n, value, to: ['A1', 'A2', 'A3'] });
    await march(world, room, [], 20);
  }
  await march(world, room, []);
  const { session } = room.state;
  const seats = players.map(({ view }) => view.you.seat);
  expect(players[1].view.campaign.again).toBe('offered');
  players[0].arrange({ type: 'ready', on: true, again: true });
  await world.settle();
  await world.restart();
  const resumed = await world.host.rooms.find(room.code);
  for (const player of players) player.enter(resumed);
  players[0].arrange({ type: 'start' });
  await world.settle();
  expect(players.map(({ view }) => view.you.seat)).toEqual(seats);
  expect(players[1].view.campaign).toMatchObject({ night: 2, nights: [], replaced: [{ session, open: true }] });
});

test('bots leave the fort that all officers race for to a slow beginner, who is also sent a report of an earlier vote', async () => {
  const think = (view, now) => (view.pages[0].order === null ? nextMarchMove(view, now) : null);
  const { world, room, players } = await begin(1, { think });
  await march(world, room, players, 120);
  const { pages } = players[0].play;
  expect(pages.map(({ order }) => order?.by)).toEqual(['P1', 'P2', 'P3', undefined]);
  expect(players[0].seen.some(({ at, letter }) => at > 0 && letter?.kind === 'promise' && letter.accepted)).toBe(true);
});

test('nobody can take the red army’s seat', async () => {
  const world = new SimulatedHost('red');
  const room = await world.host.rooms.open(campaignSettings(outline));
  const [host] = await muster(world, room, 1, {});
  host.arrange({ type: 'command' });
  await world.settle();
  expect(host.refusals).toMatchObject([{ code: 'unknown-seat' }]);
});
