import { describe, expect, it } from 'vitest';
import { gather, pass, type Friend, type Habits } from '../../../tools/bench/support/friend.ts';
import { muster } from '../../../tools/bench/support/marcher.ts';
import { SimulatedHost } from '../../../tools/bench/support/simulated-host.ts';
import { CALM_VALLEY } from '#shared/engine/game/network.ts';
import { countStars } from '#shared/engine/game/verdict.ts';
import { campaignSettings, MAX_READY_WAIT_MS, READY_WAIT_MS } from '#shared/engine/room/campaign.ts';
import { mayOpenGame } from '#shared/engine/room/finished-nights.ts';
import { outline as march } from '#shared/protocols/paxos/march/outline.ts';
import { outline as paxos } from '#shared/protocols/paxos/outline.ts';
import { ROOM_DEFAULTS } from '#shared/protocols/paxos/play/room-settings.ts';
import { seatOrRedOf } from '#shared/engine/room/parts/members.ts';
import { twoPhaseCommit } from '#shared/protocols/two-phase-commit/index.ts';
import { isLong } from '../../support/seeds.ts';

/** A commander of the red army tries to capture every messenger. */
const HABITS: Habits = {
  pace: [4000, 12_000],
  command({ type, letter, copy }, friend) {
    if (type === 'departed') friend.act({ type: 'capture', letter, copy });
  },
};

async function eventsIn(world: SimulatedHost, { state }) {
  const lines = (await world.host.verdicts.record(state.session)).trim().split('\n');
  return lines.map((line) => JSON.parse(line));
}

async function company(count: number, { mission = 1, seed = 'seed' } = {}) {
  const world = new SimulatedHost(seed);
  let room = await world.host.rooms.open(campaignSettings(paxos, 3, mission));
  const friends = await gather(world, room, count, HABITS);
  const [host] = friends as [Friend];
  const wait = (seconds: number, until?: () => boolean) => pass(world, friends, seconds, until);
  const isOn = () => room.state.phase === 'playing';
  return {
    world,
    friends,
    host,
    wait,
    isOn,
    events: () => eventsIn(world, room),
    room: () => room,
    at: (seat: string) => friends.find(({ view }) => view?.you.seat === seat),
    start: async () => {
      host.arrange({ type: 'start' });
      await wait(1);
    },
    untilDawn: async () => {
      await wait(600, () => !isOn());
      await wait(1);
    },
    allReady: async () => {
      for (const friend of friends) friend.arrange({ type: 'ready', on: true });
      await wait(1);
    },
    restart: async () => {
      await world.restart();
      room = await world.host.rooms.find(room.code);
      for (const friend of friends) friend.enter(room);
      await world.settle();
    },
  };
}

const codesOf = (friend: Friend) => friend.refusals.map(({ code }) => code);

describe('a whole campaign', () => {
  it.each(isLong ? [1, 2, 3, 4, 5, 6, 7, 8, 9, 10] : [1, 3, 4, 10])(
    'gives each of %i people a role, and every seated player moves to make, in all five nights',
    async (count) => {
      const { world, friends, host, room, start, untilDawn, allReady } = await company(count);
      await start();
      const roles = friends.map(() => new Set<string>());
      for (let night = 1; night <= 5; night += 1) {
        expect(room().game?.header.level).toBe(night === 1 ? 'guided' : 'exam');
        expect(room().game?.header.valley).toEqual(CALM_VALLEY);
        expect(room().state.red !== null).toBe(night === 5 && count >= 4);
        const places = friends.map(({ view }) => view?.you.seat ?? view?.you.role);
        expect(new Set(places).size).toBe(count);
        expect(places).not.toContain('spectator');
        await untilDawn();
        for (const [i, { play, moves }] of friends.entries()) {
          if (play === null) continue;
          roles[i]?.add(play.seat[0]);
          expect(moves, `${play.seat} in night ${night}`).toBeGreaterThan(0);
        }
        const { nights } = host.view.campaign;
        expect(nights.map(({ number }) => number)).toEqual([1, 2, 3, 4, 5].slice(0, night));
        if (room().state.red === null) expect(countStars(nights.at(-1).stars), `night ${night}`).toBe(3);
        const promised = friends.map(({ view }) => view?.campaign?.next);
        await allReady();
        expect(friends.map(({ view }) => view?.you.seat ?? 'red')).toEqual(promised);
      }
      expect(roles.map(({ size }) => size)).toEqual(friends.map(() => 2));
      expect(host.view?.campaign).toMatchObject({ round: 2, night: 1, nights: [] });
      expect(room().game?.header.level).toBe('exam');
      expect(room().state.red).toBeNull();
      expect(world.errors).toEqual([]);
    },
  );

  it('of two-phase commit has four nights, and bots can finish them', async () => {
    const world = new SimulatedHost('commit');
    const room = await world.host.rooms.open(campaignSettings(twoPhaseCommit.outline));
    room.members.add('Ann', 'token', () => undefined);
    for (let night = 1; night <= 4; night += 1) {
      room.arrange('m1', world.id(), { type: 'start' }, () => undefined);
      await pass(world, [], 1);
      await pass(world, [], 300, () => Boolean(room.state.nights.at(night - 1)?.score));
      expect(room.state.nights.at(-1)?.score?.stars).toEqual({ agreed: true, together: true, clean: true });
      expect((await world.host.verdicts.record(room.state.session)).includes('"crashed"')).toBe(night % 2 === 0);
    }
    expect(room.viewFor({ member: 'm1', atServer: false }).campaign).toMatchObject({ night: 4, length: 4 });
  });

  it('of the march generates each night’s raids and preferred times from its seed, and hides them from the host', async () => {
    const plots = new Set<string>();
    for (const seed of ['a', 'b', 'c', 'd']) {
      const world = new SimulatedHost(seed);
      const room = await world.host.rooms.open(campaignSettings(march, 3, 4));
      const [host] = await muster(world, room, 6, { pace: [3000, 7000], think: () => null });
      host.arrange({ type: 'start' });
      await world.settle();
      const { wishes, raids } = room.game.header;
      plots.add(JSON.stringify([wishes, raids]));
      expect(host.view.settings).toEqual(campaignSettings(march, 3, 4));
      expect(JSON.stringify(host.view)).not.toContain('"raids":');
    }
    expect(plots.size).toBe(4);
  });

  it('of two-phase commit raids the officer on the second night, and not again after a restart', async () => {
    const world = new SimulatedHost('raid');
    let room = await world.host.rooms.open(campaignSettings(twoPhaseCommit.outline, 3, 2));
    room.members.add('Ann', 'token', () => undefined);
    room.arrange('m1', world.id(), { type: 'start' }, () => undefined);
    await pass(world, [], 200, () => room.game?.state.referee.messages.down.size > 0);
    await world.restart();
    room = await world.host.rooms.find(room.code);
    await pass(world, [], 300, () => room.state.phase === 'over');
    expect((await eventsIn(world, room)).filter(({ type }) => type === 'crashed')).toHaveLength(1);
  });

  it('keeps its score and who is ready across a restart', async () => {
    const { host, start, untilDawn, wait, restart, isOn } = await company(3);
    await start();
    await untilDawn();
    host.arrange({ type: 'ready', on: true });
    await wait(1);
    const { nights, ready } = host.view.campaign;
    await restart();
    expect(host.view?.campaign).toMatchObject({ nights, ready, sinceDawn: null });
    expect(await wait(200, isOn)).toBeCloseTo(MAX_READY_WAIT_MS / 1000, -1);
  });
});

describe('seats', () => {
  it('three friends who take any seat are not all officers, in any room', async () => {
    for (const settings of [campaignSettings(paxos), ROOM_DEFAULTS]) {
      const world = new SimulatedHost('seats');
      const friends = await gather(world, await world.host.rooms.open(settings), 3, HABITS);
      expect(friends.map(({ view }) => view?.you.seat)).toEqual(['P1', 'A1', 'A2']);
    }
  });

  it('an eleventh person watches, and the game shrinks when people leave', async () => {
    const { friends, room, start, untilDawn, host, wait } = await company(11);
    expect(codesOf(friends[10])).toEqual(['no-free-seat']);
    await start();
    await untilDawn();
    for (const friend of friends.slice(1, 7)) friend.arrange({ type: 'leave' });
    host.arrange({ type: 'start' });
    await wait(1);
    expect(room().state.settings.armies).toBe(3);
    expect([...room().state.chairs.values()].filter(({ bot }) => !bot)).toHaveLength(4);
  });

  it('if the lobby has a red army player, that role replaces an officer every night and rotates among friends', async () => {
    const { at, room, start, untilDawn, allReady } = await company(6);
    at('P2').arrange({ type: 'command' });
    await start();
    const commanders = new Set();
    for (let night = 1; night <= 6; night += 1) {
      commanders.add(room().state.red);
      expect([...room().state.chairs].filter(([, { bot }]) => bot).map(([seat]) => seat[0])).toEqual(['P']);
      await untilDawn();
      await allReady();
    }
    expect(commanders.size).toBe(6);
  });
});

it.each(isLong ? ['a', 'b', 'c', 'd', 'e', 'f'] : ['a', 'b'])(
  'whatever the friends do between nights, each night is fully seated (%s)',
  async (seed) => {
    const { world, friends, host, room, wait } = await company(9, { seed });
    const seats = ['P1', 'P3', 'A2', 'A5', 'needed', 'needed'];
    for (let night = 1; night <= 12; night += 1) {
      for (let turn = 0; turn < 4; turn += 1) {
        const sit = { type: 'sit', seat: world.dice.pick(seats) };
        world.dice.pick(friends).arrange(world.dice.pick([sit, sit, { type: 'stand' }, { type: 'command' }]));
      }
      await world.settle();
      const playing = () =>
        [...room().state.members.keys()].filter((member) => seatOrRedOf(room().state, member) !== null);
      const before = playing();
      host.arrange({ type: 'start' });
      await wait(1);
      const { chairs, settings } = room().state;
      expect(settings.mission).toBe(night);
      expect(playing()).toEqual(before);
      expect([...chairs.values()].filter(({ member, bot }) => (member === null) !== bot)).toEqual([]);
      host.act({ type: 'end' });
      await wait(1);
    }
    expect(world.errors).toEqual([]);
  },
);

describe('starting a campaign’s next night', () => {
  it('waits indefinitely while nobody is ready, and for a limited time once somebody is', async () => {
    const { host, start, untilDawn, wait, isOn } = await company(3);
    await start();
    await untilDawn();
    expect(await wait(300, isOn)).toBe(300);
    host.arrange({ type: 'ready', on: true });
    await wait(5);
    host.arrange({ type: 'ready', on: false });
    expect(await wait(100, isOn)).toBe(100);
    host.arrange({ type: 'ready', on: true });
    expect(await wait(200, isOn)).toBeCloseTo(MAX_READY_WAIT_MS / 1000, -1);
  });

  it('starts sooner once half are ready, but still waits for a friend who has only just disconnected', async () => {
    const { host, friends, start, untilDawn, wait, isOn } = await company(3);
    await start();
    await untilDawn();
    host.leave();
    for (const friend of friends.slice(1)) friend.arrange({ type: 'ready', on: true });
    expect(await wait(100, isOn)).toBeCloseTo(READY_WAIT_MS / 1000, -1);
  });

  it('does not wait for a host who has gone, and a bot plays their seat', async () => {
    const { host, friends, start, untilDawn, wait, isOn } = await company(3);
    await start();
    await wait(20);
    host.leave();
    await untilDawn();
    for (const friend of friends.slice(1)) friend.arrange({ type: 'ready', on: true });
    expect(await wait(100, isOn)).toBeLessThan(1);
    await untilDawn();
    expect(friends[1]?.view?.campaign?.nights[1]?.stars?.agreed).toBe(true);
  });

  it('a pause among friends ends by itself', async () => {
    const { host, friends, start, wait } = await company(2);
    await start();
    host.act({ type: 'pause' });
    await wait(1);
    expect(await wait(300, () => friends[1]?.view?.game?.running === true)).toBeCloseTo(125, -1);
  });

  it('no bot takes the seat of a person who plays alone', async () => {
    const { host, room, start, wait } = await company(1);
    host.idle = true;
    await start();
    await wait(100);
    expect(room().state.chairs.get('P1')?.bot).toBe(false);
  });
});

describe('during a night', () => {
  async function idleCompany(mission: number) {
    const table = await company(6, { mission });
    for (const friend of table.friends) friend.idle = true;
    await table.start();
    return table;
  }
  const to = ['A1', 'A2', 'A3'];

  it('every officer may start a round at once, and retry at once', async () => {
    const { at, wait } = await idleCompany(1);
    for (const n of [1, 4]) at('P1').act({ type: 'prepare', to, n });
    at('P2').act({ type: 'prepare', to, n: 2 });
    await wait(1);
    expect([at('P1').play.sent.length, at('P2').play.sent.length]).toEqual([6, 3]);
  });

  it('the night ends once every army has an order, even if the orders differ', async () => {
    const { at, wait, isOn } = await idleCompany(2);
    at('P1').act({ type: 'order', value: '06:00' });
    at('A2').act({ type: 'order', value: '07:00' });
    await wait(5);
    expect(isOn()).toBe(true);
    at('P3').act({ type: 'order', value: null });
    await wait(1);
    expect(isOn()).toBe(false);
  });

  it('an announcement that has reached everyone doesn’t call last orders, which would give the choice away', async () => {
    const { start, untilDawn, events } = await company(6);
    await start();
    await untilDawn();
    const types = (await events()).map(({ type }) => type);
    expect(types).not.toContain('dawn');
    expect(types.slice(-2)).toEqual(['ordered', 'ended']);
  });

  it.each([
    [1, ['blocked']],
    [2, []],
  ])(
    'in night %i, a proposal without promises is refused with the codes %j (none means allowed)',
    async (mission, codes) => {
      const { at, wait } = await idleCompany(mission);
      at('P3').act({ type: 'accept', to, n: 3, value: '06:00' });
      await wait(1);
      expect(codesOf(at('P3'))).toEqual(codes);
    },
  );

  it('a reaction is refused', async () => {
    const { host, wait } = await idleCompany(1);
    host.arrange({ type: 'react', with: 'cheer' });
    await wait(1);
    expect(codesOf(host)).toEqual(['game-on']);
  });

  it('the red army can only capture messengers, and only a few times', async () => {
    const { friends, room, start, untilDawn, events } = await company(6, { mission: 5 });
    await start();
    const red = friends.find(({ view }) => view?.you.role === 'red');
    red.act({ type: 'raid', seat: 'A1' });
    await untilDawn();
    const { catches } = room().game.header.campaign;
    expect((await events()).filter(({ byRed }) => byRed)).toHaveLength(catches);
    expect(codesOf(red)).toEqual(expect.arrayContaining(['not-your-act', 'no-catches']));
  });
});

it('a night’s record is open to those who were there, also during the next night, and not to a later arrival', async () => {
  const { world, friends, room, start, untilDawn, allReady } = await company(2);
  await start();
  const first = room().state.session;
  expect(mayOpenGame(room().state, 'm2', first)).toBe(false);
  await untilDawn();
  room().members.add('Late', 'late', () => undefined);
  await world.settle();
  expect(['m2', 'm3'].map((member) => room().viewFor({ member, atServer: false }).record)).toEqual([true, false]);
  await allReady();
  expect(friends[1]?.view).toMatchObject({ record: false, campaign: { nights: [{ session: first, open: true }] } });
  expect(mayOpenGame(room().state, 'm3', first)).toBe(false);
});
