/** Sets of four battles on the real host: the tricks, the parts that go round, the score and programs. */
import { describe, expect, it } from 'vitest';
import * as figures from '../../../tools/bench/support/battle-figures.ts';
import { BattleTable } from '../../../tools/bench/support/battle-table.ts';
import { accountOf } from '#shared/protocols/paxos/account/account.ts';
import { dawnSummaryOf } from '#shared/protocols/paxos/account/dawn.ts';
import { creditsIn } from '#shared/protocols/paxos/account/feats.ts';
import { playerDebriefOf } from '#shared/protocols/paxos/account/what-if.ts';

const { featsOf, followsUnchosen, gameIn, isParted, MOMENTS, refutedFor, SHORTCUTS } = figures;

const open = (names, more = {}) => BattleTable.open({ seed: names, seats: names.split(' '), sets: true, ...more });
const trickOf = ({ header }) => header.ambush.trick;
const lossesIn = ({ events }) => events.filter(({ type }) => type === 'captured' || type === 'crashed');
const winnersAt = ({ friends }) => friends.at(-1).view.set.battles.map(({ winner }) => winner);

function judged(battle) {
  const game = gameIn(battle);
  return { game, account: accountOf(game.verdict, game.index) };
}

/** Starts and stops this many battles. */
async function stop(table, count) {
  for (let i = 0; i < count; i += 1) {
    await table.start(true);
    table.friends[0].act({ type: 'end' });
    await table.world.settle();
  }
}

async function restart(table, friends = table.friends) {
  await table.world.restart();
  table.room = await table.world.host.rooms.find(table.room.code);
  for (const friend of friends) friend.enter(table.room);
  await table.wait(1);
  table.world.clock.advance(1000);
  await table.world.settle();
}

describe('a set of four battles played without mistakes', () => {
  it.each(['P1 A2 P3 A1', 'P1 A2 P3 A1 P2 A3'])(
    'gives the generals among %s an early letter and no long wait',
    async (names) => {
      const table = await open(names);
      const battles = [...(await table.playSet()), ...(await table.playSet())];
      const generals = battles.flatMap((battle) =>
        battle.people.flatMap(({ seat, longestWait }) =>
          seat.startsWith('A') ? { first: figures.firstLetterAt(battle, seat), longestWait } : [],
        ),
      );
      const starved = generals.filter(({ first, longestWait }) => first > 12 || longestWait > 25_000);
      expect(starved.length / generals.length).toBeLessThan(0.25);
    },
  );

  it.each(['P1', 'A2', 'P1 A2', 'P1 P3', 'P1 A2 P3', 'P1 A2 P3 A1'])(
    'puts each of the players at %s in every situation that the set is meant to teach',
    async (names) => {
      const table = await open(names);
      const battles = await table.playSet();
      const games = battles.map(gameIn);
      for (const person of table.friends.keys())
        expect(games.flatMap((game, i) => featsOf(game, battles[i].people[person].seat))).toEqual(
          expect.arrayContaining(MOMENTS),
        );
      const refuted = games.flatMap((game, i) => battles[i].people.flatMap(({ seat }) => refutedFor(game, seat)));
      expect(new Set(refuted)).toEqual(new Set(SHORTCUTS));
      expect(games.map(followsUnchosen)).toEqual([false, false, false, true]);
      expect(winnersAt(table)).toEqual(Array(4).fill('blue'));
    },
  );

  it.each([
    ['P1', ['late', 'lost-', 'copied-promise', 'raid']],
    ['A3', ['late', 'copied-promise', 'lost-', 'raid']],
  ])(
    'aims the red army’s attack at a lone player who begins as %s in every battle, and the summary shows where',
    async (name, blows) => {
      for (const [i, battle] of (await (await open(name)).playSet()).entries()) {
        const { game, account } = judged(battle);
        const [{ seat }] = battle.people;
        const { strike, table } = dawnSummaryOf(game, account);
        expect(strike.blow).toContain(blows[i]);
        expect([strike.officer, ...strike.generals]).toContain(seat);
        expect(table.filter(({ blow }) => blow).map(({ n }) => n)).toEqual([strike.n]);
      }
    },
  );

  it('lets each of six people be the winning officer and the minority general within two sets, across a restart', async () => {
    const table = await open('P1 P2 P3 A1 A2 A3');
    const first = await table.playSet();
    await restart(table);
    const battles = [...first, ...(await table.playSet())];
    const holders = (partOf) =>
      battles.map(({ header, people }) => people.findIndex(({ seat }) => seat === partOf(header.ambush)));
    for (const order of [holders(({ hero }) => hero), holders(({ few }) => few[0])])
      expect(new Set(order.slice(0, 6)).size).toBe(6);
    expect(JSON.stringify(battles.map(({ header }) => header))).not.toMatch(/"m\d"/);
  });
});

it.each([
  ['delay', 'P1', 'own-time'],
  ['copy', 'A1', 'one-promise'],
  ['capture', 'A1', 'reports-nothing'],
  ['raid', 'P1', 'reports-nothing'],
  ['raid', 'P1', 'accepts-all'],
])(
  'the red army’s %s splits the armies when a lone player who begins as %s has the misconception %s',
  async (trick, seat, belief) => {
    const table = await open(seat, { mistaken: { [seat]: belief }, slowness: 0.3 });
    const battles = await table.playSet();
    expect(battles.filter(isParted).map(trickOf)).toContain(trick);
    expect(winnersAt(table)).toEqual(battles.map((one) => (judged(one).account.won ? 'blue' : 'red')));
  },
);

it.each(['a', 'b', 'c'])(
  'the what-if replay that corrects a broken promise shows every army attacking together, seed %s',
  async (seed) => {
    const table = await open('P1 A2 P3', { seed, mistaken: { A2: 'accepts-all' } });
    await table.start();
    const { game, account } = judged(await table.finish());
    const { whatIf } = playerDebriefOf(game, account, {
      seat: 'A2',
      isOwn: () => true,
    });
    expect([account.ending, judged(whatIf.record).account.ending]).toEqual(['broken', 'together']);
  },
);

it('a set’s score counts a stopped battle for neither side, survives a restart, and resets for the next set', async () => {
  const table = await open('P1 A2');
  await table.start();
  await table.finish();
  await stop(table, 1);
  const before = table.friends[1].view.set;
  expect(before).toMatchObject({ battles: [{ winner: 'blue' }, { winner: null }], next: 'capture' });
  table.friends[1].leave();
  await restart(table);
  expect(table.friends[1].view.set).toEqual(before);
  await stop(table, 2);
  expect([winnersAt(table), table.friends[1].view.set.next]).toEqual([['blue', null, null, null], null]);
  await table.start();
  await table.wait(1);
  expect(table.friends[1].view.set).toEqual({ trick: 'delay', battles: [], next: null });
});

it('a set’s summary credits each person with a different correct move of their own, even one who errs', async () => {
  const table = await open('P1 A2 P3 A1', { mistaken: { A2: 'reports-nothing' } });
  const battles = await table.playSet();
  const games = battles.map(judged);
  const credits = creditsIn(games);
  expect(credits.map(({ player }) => player).sort()).toEqual(['m1', 'm2', 'm3', 'm4']);
  expect(new Set(credits.map(({ type }) => type)).size).toBe(4);
  for (const { player, battle, seq } of credits) {
    const move = battles[battle].events.find((event) => event.seq === seq);
    expect(move.by ?? move.letter.from).toBe(battles[battle].people[Number(player[1]) - 1].seat);
    expect(games[battle].game.verdict.violations.map((one) => one.seq)).not.toContain(seq);
  }
});

describe('the red army only delays and copies', () => {
  async function keepSeat(table, friend, as) {
    friend.arrange({ type: 'sit', seat: friend.view.you.seat, ...as });
    await table.world.settle();
  }

  it('while a program has a seat, even after a restart', async () => {
    const table = await open('P1 A2 A3');
    const [host, , program] = table.friends;
    await table.world.settle();
    await keepSeat(table, program, { program: true });
    const battles = await table.playSet();
    expect([battles.map(trickOf), battles.flatMap(lossesIn)]).toEqual([['delay', 'copy', 'delay', 'copy'], []]);
    await restart(table, [host]);
    await stop(table, 3);
    expect(trickOf(table.room.game)).toBe('delay');
    program.enter(table.room);
    program.arrange({ type: 'stand' });
    await stop(table, 1);
    expect(trickOf(table.room.game)).toBe('raid');
  });

  it.each([
    [2, 'capture'],
    [3, 'raid'],
  ])('once a program takes a seat after %i battles, during the battle planned with a %s', async (count, trick) => {
    const table = await open('P1 A2');
    await stop(table, count);
    await table.start();
    await keepSeat(table, table.friends[1], { program: true });
    const battle = await table.finish();
    expect([trickOf(battle), lossesIn(battle), winnersAt(table).at(-1)]).toEqual([trick, [], 'blue']);
  });

  it('if the room’s sets setting is off, and no score is kept', async () => {
    const table = await open('P1 A2', { sets: undefined });
    const battles = await table.playSet();
    expect([battles.filter(trickOf), battles.flatMap(lossesIn), table.friends[0].view.set]).toEqual([[], [], null]);
  });
});
