import * as v from 'valibot';
import { describe, expect, it } from 'vitest';
import { Friend, gather, pass } from '../../../tools/bench/support/friend.ts';
import { SimulatedHost } from '../../../tools/bench/support/simulated-host.ts';
import { isAcceptor, isProposer, seatsOf } from '#shared/engine/game/seats.ts';
import { outline as march } from '#shared/protocols/paxos/march/outline.ts';
import { accountOf } from '#shared/protocols/paxos/account/account.ts';
import { sessionIndexOf } from '#shared/protocols/paxos/replay/session-index.ts';
import { judgeRecord } from '#shared/protocols/paxos/judge/judge.ts';
import { repairedGame } from '#shared/protocols/paxos/replay/repaired-game.ts';
import { outline } from '#shared/protocols/paxos/outline.ts';
import { generalBot } from '#shared/protocols/paxos/play/bots/general-bot.ts';
import { adviceForOfficer } from '#shared/protocols/paxos/play/help.ts';
import { promptedMove } from '#shared/protocols/paxos/play/scene/moves.ts';
import { PROTOCOLS } from '#shared/protocols/registry.ts';
import { asBattle, battleSettings, storySettings } from '#shared/engine/room/battle.ts';
import { evolveRoom } from '#shared/engine/room/evolve.ts';
import { mayOpenGame } from '#shared/engine/room/finished-nights.ts';
import { anySettingsSchema } from '#shared/engine/room/settings-schema.ts';
import { defaultSettings } from '#shared/engine/room/settings.ts';
import { outline as twoPhaseCommit } from '#shared/protocols/two-phase-commit/outline.ts';
import { exampleText } from '../../support/example-text.ts';
import { prngOf } from '../../support/prng.ts';
import { isLong, seedsFrom } from '../../support/seeds.ts';
import { lettersIn, storyLetters } from '../../support/story-letters.ts';

/** As a program opens it. The page's battles are in cunning.test.ts. */
const BATTLE = asBattle(defaultSettings(outline));

/** People in these seats do what their desks advise. With a number, that many take the seats that they are given. */
async function table(seats, { settings = BATTLE, seed = 'seed', pace = [4000, 12_000], twist = (move) => move } = {}) {
  const world = new SimulatedHost(seed);
  let room = await world.host.rooms.open(settings);
  const places = () => friends.map(({ view }) => view?.you.seat);
  const choose = (view, now) => {
    if (settings.story) return twist(promptedMove(view), view);
    const hasRival = places().some((seat) => seat && seat !== view.seat && isProposer(seat));
    return twist(isAcceptor(view.seat) ? generalBot(view) : adviceForOfficer(view, now, hasRival), view);
  };
  const friends = await gather(world, room, seats.length ?? seats, { pace, choose });
  if (Array.isArray(seats)) {
    for (const friend of friends) friend.arrange({ type: 'stand' });
    seats.forEach((seat, i) => seat && friends[i].arrange({ type: 'sit', seat }));
  }
  const wait = (seconds, until) => pass(world, friends, seconds, until);
  const record = () => world.host.verdicts.record(room.state.session);
  return {
    world,
    friends,
    wait,
    places,
    record,
    state: () => room.state,
    start: async (more = {}) => {
      friends[0].arrange({ type: 'start', ...more });
      await wait(0.5);
    },
    finish: async (most = 900) => {
      const seconds = await wait(most, () => room.state.phase === 'over');
      expect(room.state.phase).toBe('over');
      expect(world.errors).toEqual([]);
      const events = (await record())
        .trim()
        .split('\n')
        .map((line) => JSON.parse(line));
      return { seconds, events, verdict: (await world.host.verdicts.on(room.state.session)).verdict };
    },
    enter: (friend) => friend.enter(room),
    header: () => room.game.header,
    async restart() {
      await world.restart();
      room = await world.host.rooms.find(room.code);
      for (const friend of friends) friend.enter(room);
    },
  };
}

describe('a battle', () => {
  const companies = ['P1', 'P2', 'P3', 'A1', 'A3', 'P1 A1', 'P2 A3', 'A1 A2', 'P1 A1 A2'];
  const paces = [
    [2500, 4000],
    [4000, 12_000],
    [20_000, 25_000],
  ];

  it.each(companies.flatMap((seats) => paces.map((pace) => [seats, pace])))(
    'lets the people at %s see a rejection and a reported vote, when a move takes %j ms',
    async (seats, pace) => {
      const people = seats.split(' ');
      const { start, finish } = await table(people, { seed: [seats, pace[0]].join(' '), pace });
      await start();
      const { events, verdict, seconds } = await finish();
      const [{ rival, wishes }] = events;
      const replies = events.flatMap(({ reply }) => reply ?? []);
      const met = replies.filter(({ from, to }) => people.includes(from) || people.includes(to));
      expect(met.some(({ kind }) => kind === 'reject')).toBe(true);
      expect(met.some(({ accepted }) => accepted?.value === wishes[rival])).toBe(true);
      expect(verdict).toMatchObject({ quadrant: 'sound', battle: { outcome: 'victory', value: wishes[rival] } });
      expect(events.find(({ type }) => type === 'claimed').by).toBe(people.find(isProposer) ?? 'P1');
      expect(seconds).toBeLessThan(40 + (13 * pace[1]) / 1000);
    },
  );

  it.each([
    ['P1', 'ignores the report', (move) => (move?.type === 'accept' ? { ...move, value: '06:00' } : move)],
    [
      'A2',
      'reports nothing',
      (move) => (move?.reply?.accepted ? { ...move, reply: { kind: 'promise', accepted: null } } : move),
    ],
  ])('breaks agreement if %s %s, and ends in victory once that move is corrected', async (seat, _, twist) => {
    const { start, finish } = await table([seat], { twist });
    await start();
    const {
      verdict,
      events: [header, ...events],
    } = await finish();
    expect(verdict).toMatchObject({ outcome: 'broken', blame: [{ by: seat }] });
    const corrected = judgeRecord(repairedGame({ header, events }, new Set([verdict.blame[0].seq])));
    expect(corrected).toMatchObject({ violations: [], battle: { outcome: 'victory', value: '07:00', earned: true } });
  });

  it('blames a general who broke a promise, and not the officer whose earlier proposal was hasty', async () => {
    const twist = (move, { seat, sent, received }) => {
      if (seat === 'P1')
        return sent.length === 3 && received.size === 1
          ? { type: 'accept', to: ['A1', 'A2', 'A3'], n: 1, value: '06:00' }
          : move;
      const entry = { accepted: { n: 1, value: '06:00' } };
      if (move?.reply?.kind === 'reject') return { ...move, entry, reply: { kind: 'accepted' } };
      return move?.reply?.accepted ? { ...move, reply: { kind: 'promise', ...entry } } : move;
    };
    const { start, finish, friends, wait } = await table(['P1', 'A2'], { twist, pace: [8000, 8000] });
    friends[1].idle = true;
    await start();
    await wait(30);
    friends[1].idle = false;
    const {
      verdict,
      events: [header, ...events],
    } = await finish();
    const account = accountOf(verdict, sessionIndexOf({ header, events }));
    const named = (moves) => moves.map(({ by, rule }) => `${by} ${rule}`);
    expect(named(account.mistakes)).toEqual(expect.arrayContaining(['P1 O1', 'A2 G3']));
    expect(named(account.failure.causes)).toEqual(['A2 G3']);
  });

  it.each([1, 2, 3, 4, 5, 6, 7, 10])('seats %i people, and ends within seconds of the last order', async (count) => {
    const { start, finish, friends } = await table(count);
    await start();
    const { events, verdict, seconds } = await finish();
    expect(verdict.quadrant).toBe('sound');
    expect(events.at(-1).at - events.findLast(({ type }) => type === 'ordered').at).toBeLessThan(3000);
    expect(friends.map(({ moves }) => moves)).not.toContain(0);
    expect(seconds).toBeLessThan(360);
  });

  it.each(seedsFrom(1, 200))(
    'ends in consensus with random network faults, any mix of people and bots, and a restart (seed %i)',
    async (seed) => {
      const chance = prngOf(seed);
      const armies = chance.pick([2, 3, 3, 5]);
      const capture = chance.pick([0, 0.15]);
      const delay = chance.pick([0, 0.4]);
      const copy = chance.pick([0, 0.4]);
      const valley = {
        ...BATTLE.valley,
        capture,
        delay,
        copy,
        walk: chance.pick([
          [0, 0],
          [4000, 8000],
        ]),
      };
      const people = seatsOf(armies).filter(() => chance.chance(0.3));
      const game = await table([null, ...people], { seed: String(seed), settings: { ...BATTLE, armies, valley } });
      await game.start();
      await game.wait(chance.between(1, 8));
      await game.restart();
      expect((await game.finish(3000)).verdict).toMatchObject({ outcome: 'consensus', battle: { outcome: 'victory' } });
    },
  );

  it.each(['announce', 'order'])('ends although the officer never sends the %s', async (skipped) => {
    const order = (move, view) =>
      move.type === 'announce' && view.order === undefined ? { type: 'order', value: move.value } : null;
    const { start, finish } = await table(['P1'], {
      twist: (move, view) => (move?.type === skipped ? order(move, view) : move),
    });
    await start();
    expect((await finish(180)).verdict.battle.armies.map(({ value }) => value)).toEqual(['07:00', '07:00', '07:00']);
  });

  it('ends without consensus if every army is ordered to stay', async () => {
    const twist = (_, { order }) => (order === undefined ? { type: 'order', value: null } : null);
    const { start, finish } = await table(['P1', 'P2', 'P3'], { twist });
    await start();
    expect((await finish(20)).verdict.outcome).toBe('undecided');
  });

  it('waits for an idle officer who is still connected, and lets a bot take over once they leave', async () => {
    const { start, wait, finish, friends, record } = await table(['A1', 'P1']);
    friends[1].idle = true;
    await start();
    await wait(300);
    expect(lettersIn(await record())).toEqual([]);
    friends[1].leave();
    expect((await finish(200)).verdict.outcome).toBe('consensus');
  });

  it('waits while everyone is offline, and gives a seat back from its bot when the player returns', async () => {
    const { start, wait, friends, state, enter } = await table(['P1', 'A1']);
    const covered = () => ['P1', 'A1'].filter((seat) => state().chairs.get(seat).bot);
    await start();
    for (const friend of friends) friend.leave();
    await wait(120);
    expect(covered()).toEqual([]);
    enter(friends[0]);
    await wait(40);
    expect(covered()).toEqual(['A1']);
    enter(friends[1]);
    await wait(1);
    expect(covered()).toEqual([]);
  });

  it('swaps roles only on request, and never a program’s', async () => {
    const { start, finish, places, friends } = await table(['P1', 'A1', 'P2', 'A2']);
    friends[3].arrange({ type: 'sit', seat: 'A2', program: true });
    await start();
    await finish();
    await start();
    expect(places()).toEqual(['P1', 'A1', 'P2', 'A2']);
    await finish();
    await start({ swap: true });
    expect(places()).toEqual(['A1', 'P1', 'A3', 'A2']);
    await finish();
  });

  it('lets its players, and nobody else, open its record once it ends, even during later games', async () => {
    const { start, finish, friends, state, wait } = await table(2);
    await start();
    const { session } = state();
    expect([friends[1].view.record, mayOpenGame(state(), 'm2', session)]).toEqual([false, false]);
    await finish();
    await wait(1);
    expect(friends[1].view.record).toBe(true);
    await start();
    expect(['m2', 'm3'].map((member) => mayOpenGame(state(), member, session))).toEqual([true, false]);
    expect(mayOpenGame(state(), 'm1', state().session)).toBe(false);
  });

  it('does not release its record automatically if the room belongs to a class', async () => {
    const { start, state } = await table(2);
    await start();
    const isOpenIn = (room) => mayOpenGame(evolveRoom(PROTOCOLS, room, { type: 'over' }), 'm2', room.session);
    expect([state(), { ...state(), class: 'K7Q4MX' }].map(isOpenIn)).toEqual([true, false]);
  });

  it('tells players nothing of its scripted events', async () => {
    const { start, friends } = await table(2);
    await start();
    for (const { view } of friends) expect(JSON.stringify(view)).not.toMatch(/rival|"match"/);
  });

  it('of two-phase commit fills its empty seats with bots, and ends with no broken rule', async () => {
    const { start, finish } = await table([null], { settings: battleSettings(twoPhaseCommit) });
    await start();
    expect((await finish(60)).verdict.violations).toEqual([]);
  });

  it.each([
    [{ battle: true }, 'over'],
    [{}, 'playing'],
  ])('forked with the options %j is in the phase %s five minutes later', async (kind, phase) => {
    const world = new SimulatedHost('fork');
    const text = exampleText('story-crossing').split('\n').slice(0, 25).join('\n');
    const opening = world.host.forks.open({ name: 'Ann', seat: null, token: 'token', text, ...kind });
    await pass(world, [], 2);
    const room = await world.host.rooms.find((await opening).code);
    new Friend(world, room, 'm1', {}).act({ type: 'resume' });
    await pass(world, [], 300);
    expect([room.state.phase, room.game.state.referee.orders.size]).toEqual([phase, 3]);
  });

  it.each([
    { ...BATTLE, campaign: true },
    { ...BATTLE, mission: 1 },
    { ...BATTLE, letters: 'announcements' },
    { ...BATTLE, story: 'another' },
    { ...BATTLE, story: 'crossing', armies: 5 },
    { ...battleSettings(twoPhaseCommit), story: 'crossing' },
    { ...battleSettings(march), campaign: true },
  ])('can’t be combined with another kind of scripted game (%#)', (settings) => {
    expect([BATTLE, settings].map((one) => v.is(anySettingsSchema(PROTOCOLS), one))).toEqual([true, false]);
  });
});

describe('starting the next battle with a countdown', () => {
  /** The host and two friends have just ended a battle. */
  async function afterBattle() {
    const game = await table(['P1', 'A2', null]);
    await game.start();
    game.friends[0].act({ type: 'end' });
    await game.wait(1);
    return game;
  }
  const READY = { type: 'ready', on: true };

  it('counts five seconds down for a friend who isn’t ready, and then swaps the roles', async () => {
    const { start, wait, state, friends, places } = await afterBattle();
    friends[1].arrange(READY);
    await start({ swap: true, notice: true });
    expect(friends[2].view.nextGame).toEqual({ ready: ['m2'], nextIn: expect.closeTo(5000, -3) });
    await wait(4);
    expect(state().phase).toBe('over');
    await wait(1);
    expect([state().phase, places(), friends[2].view.nextGame]).toEqual(['playing', ['A1', 'P2', null], null]);
  });

  it('ends its countdown once the last friend is ready', async () => {
    const { start, wait, state, friends } = await afterBattle();
    await start({ notice: true });
    for (const friend of friends.slice(1)) friend.arrange(READY);
    await wait(0.75);
    expect(state().phase).toBe('playing');
  });

  it.each([
    ['is ready', (friend) => friend.arrange(READY)],
    ['has gone', (friend) => friend.leave()],
    ['is a program', (friend) => friend.arrange({ type: 'sit', seat: 'any', program: true })],
  ])('doesn’t wait for a friend who %s, even if the host chooses another game', async (_, prepare) => {
    const { start, state, friends } = await afterBattle();
    friends.slice(1).forEach(prepare);
    friends[0].arrange({ type: 'settle', settings: storySettings(outline, 'crossing') });
    await start({ notice: true });
    expect(state().phase).toBe('playing');
  });

  it('is called off if the host then chooses another game', async () => {
    const { start, wait, state, friends } = await afterBattle();
    await start({ notice: true });
    friends[0].arrange({ type: 'settle', settings: storySettings(outline, 'crossing') });
    await wait(10);
    expect([state().phase, friends[1].view.nextGame.nextIn]).toEqual(['over', null]);
  });

  it('is only for the host', async () => {
    const { wait, state, friends } = await afterBattle();
    friends[1].arrange({ type: 'start', notice: true });
    await wait(10);
    expect([state().phase, friends[1].refusals.at(-1).code]).toEqual(['over', 'not-host']);
  });

  it('is cancelled by an immediate start, and doesn’t start another game later', async () => {
    const { start, wait, state, friends } = await afterBattle();
    await start({ notice: true });
    await start();
    expect(state().phase).toBe('playing');
    friends[0].act({ type: 'end' });
    await wait(10);
    expect(state().phase).toBe('over');
  });
});

describe('a person who commands the red army', () => {
  it.each([outline, twoPhaseCommit])(
    'gets at least four seconds to act on each messenger in a battle of $id',
    async (played) => {
      const { start, finish, friends } = await table([null], { settings: battleSettings(played) });
      friends[0].arrange({ type: 'command' });
      await start();
      const { events } = await finish();
      const leftAt = (letter) => events.find((one) => one.type === 'departed' && one.letter === letter).at;
      const walks = events.flatMap(({ type, letter, at }) => (type === 'delivered' ? at - leftAt(letter) : []));
      expect(walks.length).toBeGreaterThan(5);
      expect(Math.min(...walks)).toBeGreaterThanOrEqual(4000);
    },
  );

  it('does not slow the messengers of the next battle once they step down', async () => {
    const { start, finish, friends, header } = await table([null]);
    friends[0].arrange({ type: 'command' });
    await start();
    await finish();
    friends[0].arrange({ type: 'stand' });
    await start();
    expect(header().valley.walk).toEqual(BATTLE.valley.walk);
  });
});

describe.each(outline.story.scenes)('the story’s scene %s', (scene) => {
  const { seats } = outline.story;
  const casts = Array.from({ length: 32 }, (_, bits) => seats.filter((_seat, i) => bits & (1 << i)));
  const isStubborn = scene === 'stubborn-officer';
  const twist = (move, { seat }) =>
    isStubborn && seat === 'P1' && move?.type === 'accept' ? { ...move, value: '06:00' } : move;
  // The host's own settings change nothing.
  const settings = { ...storySettings(outline, scene), wishes: ['23:00'], valley: { ...BATTLE.valley, capture: 0.4 } };

  it.each(casts.filter(({ length }) => isLong || length <= 2 || length === 5).map((cast) => [cast]))(
    'produces exactly the scripted letters and captures when people sit at %j',
    async (cast) => {
      const { start, finish, record } = await table([null, ...cast], { settings, twist, pace: [500, 5000] });
      await start();
      expect((await finish()).verdict.outcome).toBe(isStubborn ? 'broken' : 'consensus');
      expect(lettersIn(await record())).toEqual(storyLetters(scene));
    },
  );

  it('moves the player at officer 3 to one of the scene’s five roles, unless all are taken', async () => {
    const few = await table(['P3', 'P1'], { settings });
    const many = await table(7, { settings });
    await Promise.all([few.start(), many.start()]);
    expect(few.places()).toEqual(['P2', 'P1']);
    expect(many.places()).toEqual(['P1', 'A2', 'A3', 'P2', 'A1', 'P3', null]);
  });
});
