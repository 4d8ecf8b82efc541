/** What pages ask for among friends, on the real host: drawn sets, a friend as the red army, predictions and standing orders. */
import { describe, expect, it } from 'vitest';
import { featsOf, gameIn, isParted, MOMENTS, predictionsIn } from '../../../tools/bench/support/battle-figures.ts';
import { BattleTable } from '../../../tools/bench/support/battle-table.ts';
import { Commander, TACTICS } from '../../../tools/bench/support/commander.ts';
import { actingSeatOf } from '#shared/class/marks/games/acts-spreadsheet.ts';
import { isProposer } from '#shared/engine/game/seats.ts';
import { friendsSettings } from '#shared/engine/room/battle.ts';
import { outline } from '#shared/protocols/paxos/outline.ts';

const settings = { ...friendsSettings(outline), level: 'exam' };
const open = (names, more = {}) =>
  BattleTable.open({ seed: names, seats: names.split(' '), sets: true, settings, slowness: 0.5, ...more });
const tricksOf = (battles) => battles.map(({ header }) => header.ambush.trick);
const refusalsOf = (friend) => friend.refusals.splice(0).map(({ code }) => code);

/** Starts a game and stops it at once. Returns its header. */
async function stopped(table, start = { swap: true }) {
  table.friends[0].arrange({ type: 'start', ...start });
  await table.world.settle();
  const { header } = table.room.game;
  table.friends[0].act({ type: 'end' });
  await table.world.settle();
  return header;
}

describe('four-battle sets after the first, with shuffling on', () => {
  it('follow a first set that is the same as with shuffling off', async () => {
    const drawn = await open('P1 A2 P3');
    const usual = await open('P1 A2 P3', { settings: {} });
    for (let battle = 0; battle < 4; battle += 1) {
      const one = await stopped(drawn);
      const other = await stopped(usual);
      expect([one.ambush, one.wishes]).toEqual([other.ambush, other.wishes]);
    }
  });

  it('use capture, copy, delay and raid once each, in a changing order, and tell players only the next one', async () => {
    const table = await open('P1 A2');
    const orders = [];
    for (let set = 0; set < 6; set += 1) {
      const order = [];
      for (let battle = 0; battle < 4; battle += 1) {
        const next = table.friends[1].view?.set?.next;
        order.push((await stopped(table)).ambush.trick);
        if (battle > 0) expect(order.at(-1)).toBe(next);
        expect(JSON.stringify(table.friends[1].view)).not.toMatch(/order|comeback/);
      }
      expect(order.toSorted()).toEqual(['capture', 'copy', 'delay', 'raid']);
      expect(order).not.toEqual(orders.at(-1));
      orders.push(order);
    }
  });

  it.each(['P1', 'P1 A2'])(
    'let the first time that is proposed win some battles and lose others, for %s',
    async (names) => {
      const table = await open(names);
      await table.playSet();
      const later = [...(await table.playSet()), ...(await table.playSet())];
      const firstWins = later.map((battle) => predictionsIn(gameIn(battle)).lowest);
      expect(new Set(firstWins)).toEqual(new Set([true, false]));
      expect(firstWins).toEqual(later.map(({ header }) => header.ambush.comeback === true));
      expect(table.room.state.sets.battles.map(({ winner }) => winner)).toEqual(Array(4).fill('blue'));
    },
  );

  it('begin with the key situations that someone has not met, so that six people meet them all in two sets', async () => {
    const table = await open('P1 P2 P3 A1 A2 A3', { slowness: 1 });
    const battles = [...(await table.playSet()), ...(await table.playSet())];
    const games = battles.map(gameIn);
    for (const person of table.friends.keys())
      expect(games.flatMap((game, i) => featsOf(game, battles[i].people[person].seat))).toEqual(
        expect.arrayContaining(MOMENTS),
      );
    expect(battles[4].header.ambush.comeback).toBeUndefined();
  });
});

describe('a friend who commands the red army', () => {
  async function inGame(names = 'P1 A2 P3 A1') {
    const table = await open(names);
    table.friends[0].arrange({ type: 'start', red: 'm2' });
    await table.wait(60, () => table.room.game?.state.messengers.size >= 3);
    const walking = () => [...table.room.game.state.messengers.values()].map(({ letter, copy }) => ({ letter, copy }));
    async function order(command) {
      table.friends[1].act(command);
      await table.world.settle();
      return refusalsOf(table.friends[1])[0] ?? 'done';
    }
    return { table, walking, order };
  }

  it('pays for each move out of an allowance that everyone knows, and that a restart doesn’t refill', async () => {
    const { table, walking, order } = await inGame('P1 A2');
    const [first, second, third] = walking();
    expect(table.friends.map(({ view }) => view.game.header.redLimits)).toEqual(
      Array(2).fill({ moves: 5, ends: 85_000 }),
    );
    const moves = [
      { type: 'capture', ...first },
      { type: 'hold', ...second },
      { type: 'raid', seat: 'A1' },
    ];
    for (const move of moves) expect(await order(move)).toBe('done');
    await table.world.restart();
    table.room = await table.world.host.rooms.find(table.room.code);
    for (const friend of table.friends) friend.enter(table.room);
    expect(await order({ type: 'raid', seat: 'A3' })).toBe('no-catches');
    for (const free of [
      { type: 'delay', by: 1e6, ...second },
      { type: 'release', ...second },
      { type: 'recover', seat: 'A1' },
    ])
      expect(await order(free)).toBe('not-your-act');
    expect([await order({ type: 'capture', ...first }), await order({ type: 'copy', ...third })]).toEqual([
      'no-messenger',
      'done',
    ]);
    expect(await order({ type: 'capture', ...third })).toBe('no-catches');
    const { events } = await table.finish();
    expect(events.filter(({ byRed }) => byRed).map(({ type }) => type)).toEqual([
      'captured',
      'diverted',
      'crashed',
      'departed',
    ]);
    expect(events.some(({ type, letter }) => type === 'delivered' && letter === second.letter)).toBe(true);
    expect(events.some(({ type }) => type === 'recovered')).toBe(true);
  });

  it('has six moves and 80 seconds when playing alone, which is no match', async () => {
    const { redLimits, match } = await stopped(await open('P1'), { red: 'm1' });
    expect([redLimits, match]).toEqual([{ moves: 6, ends: 80_000 }, undefined]);
  });

  it('is told the score of the battles that they played alone, beside the room’s', async () => {
    const table = await open('P1');
    for (const swap of [false, true]) {
      await table.start(swap);
      await table.finish();
    }
    table.friends[0].arrange({ type: 'start', red: 'm1' });
    await table.world.settle();
    await table.finish();
    expect(table.friends[0].view.versus).toMatchObject({ score: { blue: 1, red: 0 }, alone: { blue: 2, red: 0 } });
  });

  it('triggers no view update for the other players by making a move', async () => {
    const { table, walking, order } = await inGame();
    const views = table.friends.map(({ view }) => view);
    await order({ type: 'capture', ...walking()[0] });
    expect(table.friends.map(({ view }, i) => view === views[i])).toEqual(Array(4).fill(true));
  });

  it('wins at the deadline, loses to armies that attack together, and scores nothing in a stopped game', async () => {
    const table = await open('P1 A2');
    const winners = [];
    for (const capture of [1, 0]) {
      table.friends[0].arrange({
        type: 'settle',
        settings: { ...table.room.state.settings, valley: { ...settings.valley, capture } },
      });
      const { events } = await table.playVersus();
      winners.push([table.friends[1].view.versus.winner, events.at(-1).at === 85_000]);
    }
    await stopped(table, { red: 'm2' });
    expect(winners).toEqual([
      ['red', true],
      ['blue', false],
    ]);
    expect(table.friends[1].view.versus).toMatchObject({ winner: null, score: { blue: 1, red: 1 } });
  });

  it.each(['P1 A2', 'P1 A2 P3', 'P1 A2 P3 A1', 'P1 A2 P3 A1 P2 A3'])(
    'changes everyone’s role outside a match at %s, and nobody is a general three times running',
    async (names) => {
      const table = await open(names, { settings: { ...settings, versus: undefined } });
      const roles = table.friends.map(() => '');
      const count = table.friends.length;
      const [host, ...guests] = table.friends.map(({ member }) => member);
      for (const red of [null, null, null, null, ...guests, host, null, null, guests[0], null]) {
        await stopped(table, { red });
        const now = table.friends.map(({ view: { you } }) =>
          you.role === 'red' ? 'R' : isProposer(you.seat) ? 'O' : 'G',
        );
        if (red !== null) expect(now).toContain('O');
        now.forEach((role, i) => (roles[i] += role));
      }
      expect(roles.map((one) => one.slice(4, 4 + count).match(/R/g).length)).toEqual(Array(count).fill(1));
      expect(roles.filter((one) => one.includes('GGG'))).toEqual([]);
    },
  );

  it.each(TACTICS)('never splits armies that keep the rules, with the tactic %s', async (tactic) => {
    let commander;
    const table = await open('P1 A2 P3 A1', { command: (event, friend) => commander.see(event, friend) });
    for (let game = 0; game < 2; game += 1) {
      commander = new Commander(tactic, 3, table.world);
      const battle = await table.playVersus();
      expect([isParted(battle), battle.events.some(({ byRed }) => byRed)]).toEqual([false, true]);
    }
  });
});

describe('a general’s prediction of the battle’s outcome', () => {
  const PREDICTION = { type: 'predict', value: '06:00', stands: true };

  it('is hidden from the others during the battle, triggers no update for them, and is shown to all at the end', async () => {
    const table = await open('P1 A2 A3');
    await table.start();
    await table.wait(1);
    const [officer, general, other] = table.friends;
    const views = [officer.view, other.view];
    const seq = table.room.game.seq;
    general.arrange(PREDICTION);
    await table.world.settle();
    expect([officer.view === views[0], other.view === views[1], table.room.game.seq]).toEqual([true, true, seq]);
    for (const friend of table.friends) friend.enter(table.room);
    await table.world.settle();
    const made = [{ member: 'm2', seat: 'A2', value: '06:00', stands: true }];
    expect(table.friends.map(({ view }) => view.predictions)).toEqual([[], made, []]);
    await table.finish();
    expect(table.friends.map(({ view }) => view.predictions)).toEqual([made, made, made]);
    await table.start();
    expect(general.view.predictions).toEqual([]);
  });

  it('is refused from an officer, outside a battle, and a second time', async () => {
    const table = await open('P1 A2');
    const [officer, general] = table.friends;
    general.arrange(PREDICTION);
    await table.start();
    for (const friend of [officer, general, general]) friend.arrange(PREDICTION);
    await table.world.settle();
    expect([refusalsOf(officer), refusalsOf(general)]).toEqual([['no-question'], ['no-question', 'no-question']]);
  });
});

it('the attack is ordered automatically for a player who has obeyed an announcement before, as nobody’s move', async () => {
  const table = await open('A1 A2');
  const ordersOf = ({ events }) => events.filter(({ type, by }) => type === 'ordered' && ['A1', 'A2'].includes(by));
  await table.start();
  expect(ordersOf(await table.finish()).map(({ standing }) => standing)).toEqual([undefined, undefined]);
  await table.start();
  const battle = await table.finish();
  const orders = ordersOf(battle);
  expect(orders.map(({ standing }) => standing)).toEqual([true, true]);
  expect([orders.map(actingSeatOf), gameIn(battle).verdict.violations]).toEqual([[null, null], []]);
  expect(table.friends.map(({ play }) => play.order)).toEqual(orders.map(({ value }) => value));
});

describe('with a program in a seat', () => {
  const seatProgram = (table) => table.friends[1].arrange({ type: 'sit', seat: 'A2', program: true });

  it('sets of battles are not shuffled, and predictions and automatic attack orders are off', async () => {
    const table = await open('P1 A2');
    await table.playSet();
    seatProgram(table);
    const headers = [];
    for (let battle = 0; battle < 4; battle += 1) headers.push(await stopped(table));
    expect(headers.flatMap(({ ambush, obeying }) => ambush.set ?? ambush.comeback ?? obeying ?? [])).toEqual([]);
    expect(tricksOf([{ header: headers[0] }])).toEqual(['delay']);
    expect(table.friends[0].view.predictions).toBeNull();
  });

  it('the red army’s commander has no move limit and no deadline', async () => {
    const table = await open('P1 A2 P3');
    await table.world.settle();
    seatProgram(table);
    const { redLimits, night } = await stopped(table, { red: 'm3' });
    expect([redLimits, night, table.friends[0].view.versus.next]).toEqual([undefined, undefined, null]);
  });
});

it('names whoever has taken the red army’s seat as the next commander, until they have played', async () => {
  const table = await open('P1 A2 P3');
  const [host, , third] = table.friends;
  third.arrange({ type: 'command' });
  await table.world.settle();
  expect(host.view.versus.next).toBe(third.member);
  await table.start();
  await table.finish();
  expect(host.view.versus.next).toBe('m2');
});
