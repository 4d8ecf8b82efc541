/** The reveal that every page plays at a battle's dawn, and what it says of a friend's moves. */
import { beforeAll, beforeEach, describe, expect, test } from 'vitest';
import { BattleTable } from '../../../../tools/bench/support/battle-table.ts';
import { Commander } from '../../../../tools/bench/support/commander.ts';
import { gather, pass } from '../../../../tools/bench/support/friend.ts';
import { SimulatedHost } from '../../../../tools/bench/support/simulated-host.ts';
import { language } from '#client/platform/i18n/language.svelte.ts';
import {
  dawnCaptionsOf,
  dawnTakeawayWords,
  revealShotWords,
  dawnNarrationFor,
} from '#client/protocols/paxos/judge/dawn-words.ts';
import { mistakeWords } from '#client/protocols/paxos/judge/mistake-words.ts';
import { resultRowsOf } from '#client/protocols/paxos/judge/result-rows.ts';
import { revealTimelineOf } from '#client/protocols/paxos/judge/reveal.ts';
import { summaryOf } from '#client/protocols/paxos/judge/summary.ts';
import { namedCast } from '#client/ui/words/named-cast.ts';
import { quorumOf, seatsOf } from '#shared/engine/game/seats.ts';
import { TRICKS } from '#shared/engine/room/battle-set.ts';
import { storySettings } from '#shared/engine/room/battle.ts';
import { dawnSummaryOf } from '#shared/protocols/paxos/account/dawn.ts';
import { haveArmiesWon } from '#shared/protocols/paxos/judge/battle.ts';
import { review } from '#shared/protocols/paxos/judge/review.ts';
import { outline } from '#shared/protocols/paxos/outline.ts';
import { isProtocolEvent, readRecord } from '#shared/protocols/paxos/play/record.ts';
import { promptedMove } from '#shared/protocols/paxos/play/scene/moves.ts';
import { foldRows } from '#shared/protocols/paxos/table/table.ts';
import { correctGames, example, judged, wildGames, withEvents } from '../../../shared/protocols/paxos/table/games.ts';
import { castOf } from '../../support/render.ts';

beforeEach(() => language.choose('en'));

function revealed(record, seat = null) {
  const { game, account } = judged(record);
  const reader = { cast: namedCast(castOf(record.header), new Map()), seat, red: 'Rosa' };
  const dawn = dawnSummaryOf(game, account);
  const summary = summaryOf(account, reader);
  const telling = dawnNarrationFor(account, reader);
  const { shots } = revealTimelineOf(dawn, summary.battle);
  const lines = shots.map((one) =>
    revealShotWords(one, dawn, summary.battle, false, telling).replaceAll('\u00a0', ' '),
  );
  return { account, dawn, summary, telling, shots, lines };
}

test('the end-of-game animation is the same for every seat, lasts at most 17 s, and calls only chosen times chosen', () => {
  const types = new Set();
  for (const record of [...correctGames().slice(0, 40), ...wildGames().slice(-60)]) {
    const { id } = record.header;
    const { account, dawn, shots, lines } = revealed(record, 'A1');
    expect(revealed(record, 'P2').shots, id).toEqual(shots);
    expect(shots.at(-1).ends, id).toBeLessThan(17_001);
    expect(shots.filter(({ type }) => type === 'row').length, id).toBe(dawn.table.length);
    expect(lines, id).not.toContain('');
    const named = lines.flatMap((line) => /got a majority.*?(\d\d:\d\d)/.exec(line)?.[1] ?? []);
    expect(new Set(named), id).toEqual(new Set(account.chosen.map(({ value }) => value)));
    for (const { type } of shots) types.add(type);
  }
  expect(types).toEqual(new Set(['fog', 'row', 'link', 'charge']));
});

test('the result shows the first round that chose each time, however little room it has', () => {
  const broken = wildGames()
    .map((record) => revealed(record))
    .filter(({ account }) => account.outcome === 'broken');
  expect(broken.length).toBeGreaterThan(5);
  for (const { account, dawn } of broken) {
    const chosen = resultRowsOf(dawn, account, null, 1).flatMap(({ verdict, value }) => (verdict ? value : []));
    expect(new Set(chosen)).toEqual(new Set(account.chosen.map(({ value }) => value)));
  }
});

describe('the attack at dawn', () => {
  /** A battle in which 07:00 is chosen, and the armies then attack at these times. */
  function attackingAt(times) {
    const armies = times.length;
    const chosen = example('story-crossing');
    const { header, events } = armies === 3 ? chosen : { header: { ...chosen.header, armies }, events: [] };
    const orders = times.flatMap((value, i) => (value ? { type: 'ordered', army: i + 1, by: `P${i + 1}`, value } : []));
    const played = { header: { ...header, battle: true }, events: events.filter(({ type }) => type !== 'ended') };
    return withEvents(played, played.events.length, ...orders);
  }

  const TIMES = ['06:00', '07:00', '11:00', null];
  const splitsOf = (armies) =>
    armies === 0 ? [[]] : splitsOf(armies - 1).flatMap((rest) => TIMES.map((time) => [time, ...rest]));

  test.each([3, 4, 5])(
    'takes the camp only if the score’s rule gives %i armies the win, however they split',
    (armies) => {
      for (const times of splitsOf(armies)) {
        const record = attackingAt(times);
        const { referee } = review(record.header, record.events.filter(isProtocolEvent));
        const won = haveArmiesWon(referee);
        const { dawn, summary, telling, lines } = revealed(record);
        expect([summary.end.winner, summary.battle.won], String(times)).toEqual([won ? 'blue' : 'red', won]);
        expect(/t(ake|ook) the camp/.test(lines.join()), String(times)).toBe(won);
        const hasMajority = times.some(
          (time) => time && times.filter((one) => one === time).length >= quorumOf(armies),
        );
        if (!hasMajority || won) continue;
        expect(lines.at(-1), String(times)).toMatch(/attacked together.* so the red army wins\.$/);
        expect(dawnCaptionsOf(dawn, telling).at(-1).words, String(times)).toMatch(/, which was never chosen, /);
      }
    },
  );

  test.each([
    [['11:00', '11:00', '06:00'], 'armies 1 and 2 attacked together, but army 3 was lost, so the red army wins.'],
    [['07:00', '11:00', '07:00'], 'armies 1 and 3 attacked together, but army 2 was lost, so the red army wins.'],
    [
      ['11:00', '11:00', null],
      'armies 1 and 2 attacked together by luck. 11:00 was never chosen, so the red army wins.',
    ],
    [['06:00', '07:00', '11:00'], 'army 3 attacked alone at 11:00, and was lost.'],
    [['06:00', '06:00', '07:00', '07:00'], 'armies 3 and 4 attacked without a majority at 07:00, and were lost.'],
  ])('at %j is a defeat, and its last line says why', (times, line) => {
    const { summary, lines } = revealed(attackingAt(times));
    expect([summary.won, summary.battle.won, lines.at(-1)]).toEqual([false, false, line]);
  });
});

test.each([
  ['one-after-another', ['06:00', '06:00', null], 'You and officer 2 had proof of 06:00. Nobody had told army 3 yet.'],
  ['crossing', ['07:00', '07:00', null], 'You and officer 2 had proof of 07:00. Nobody had told army 3 yet.'],
])('the scene “%s” ends by showing who knows, and no army marches without an order', async (name, known, line) => {
  const world = new SimulatedHost(name);
  const room = await world.host.rooms.open(storySettings(outline, name));
  const friends = await gather(world, room, 1, { pace: [1000, 2000], choose: promptedMove });
  friends[0].arrange({ type: 'start' });
  await pass(world, friends, 600, () => room.state.phase === 'over');
  const { record } = readRecord(await world.host.verdicts.record(room.state.session));
  await world.host.stop();

  const { dawn, summary, shots, lines } = revealed(record, 'P1');
  expect(summary.battle).toBeNull();
  expect([summary.end.winner, summary.end.armies.map(({ hour }) => hour ?? null)]).toEqual(['blue', known]);
  expect(dawn.knowledge.map(({ value }) => value)).toEqual(known);
  expect(shots.slice(-2).map(({ type }) => type)).toEqual(['known', 'moral']);
  expect(lines.at(-2)).toBe(line);
});

test('the stubborn officer’s scene ends with two officers who know different times', () => {
  const { header, events } = example('story-stubborn');
  const { summary, lines } = revealed({ header: { ...header, story: 'stubborn-officer' }, events }, 'P1');
  expect([summary.battle, summary.end.winner]).toEqual([null, 'red']);
  expect(lines.at(-2)).toBe('You had proof of 06:00. Officer 2 had proof of 07:00. Nobody had told army 3 yet.');
});

describe('in sets of battles on the real host', () => {
  const COMPANIES = [
    { seats: ['P1'] },
    { seats: ['P1', 'A2'] },
    { seats: ['P1', 'A1', 'A2', 'P3'] },
    { seats: ['P2', 'A1', 'A3', 'A4'], settings: { armies: 5 } },
    { seats: ['P1', 'A2'], mistaken: { P1: 'own-time', A2: 'first-report' } },
    { seats: ['P1', 'P2', 'A2'], mistaken: { P1: 'one-promise', A2: 'reports-nothing' } },
  ];
  const battles = [];
  beforeAll(async () => {
    for (const [i, company] of COMPANIES.entries()) {
      const table = await BattleTable.open({ seed: `reveal ${i}`, sets: true, ...company });
      for (const { header, events } of await table.playSet()) battles.push({ header, events });
      await table.world.host.stop();
    }
  });

  test('the animation opens on the battle’s trick, and names every letter or camp that the table marks', () => {
    const WORDS = { delay: /arrived too late/, copy: /copied/, capture: /captured/, raid: /raid/ };
    const shown = new Set();
    for (const record of battles) {
      const { id, ambush } = record.header;
      const { account, dawn, shots, lines } = revealed(record);
      // A mistake may end the battle before the trick.
      if (dawn.strike === null && account.mistakes.length > 0) continue;
      expect([shots[0].type, lines[0]], id).toEqual(['trick', expect.stringMatching(WORDS[ambush.trick])]);
      expect(shots.at(-1).ends, id).toBeLessThan(17_001);
      for (const { general } of dawn.table.flatMap(({ cells }) => cells.filter(({ blow }) => blow)))
        expect(lines[0], id).toContain(`general ${general.slice(1)}`);
      shown.add(ambush.trick);
    }
    expect(shown).toEqual(new Set(TRICKS));
  });

  test('every seat sees the same scenes and the same marks on the table', () => {
    for (const record of battles) {
      const { dawn, shots } = revealed(record);
      for (const seat of seatsOf(record.header.armies))
        expect(revealed(record, seat), record.header.id).toMatchObject({ dawn: { table: dawn.table }, shots });
    }
  });

  test('the round that was chosen first is never folded, whichever round the table points at', () => {
    for (const record of battles) {
      const { account, dawn } = revealed(record);
      for (const { n } of dawn.table) {
        const shown = foldRows(dawn.table, 0, (row) => row.n >= n, dawn.table.length, n).flatMap(
          ({ row }) => row?.n ?? [],
        );
        expect(shown, record.header.id).toContain(account.chosen[0]?.n ?? n);
      }
    }
  });

  test('“Why?” tells what was chosen and then the cause, whose round its picture has and points at', () => {
    const lost = battles.map((record) => revealed(record)).filter(({ account }) => account.failure !== null);
    expect(lost.length).toBeGreaterThan(3);
    for (const { account, dawn, telling } of lost) {
      const [cause] = account.failure.causes;
      const [choice, move] = dawnCaptionsOf(dawn, telling);
      expect(choice.words).toMatch(/so it was chosen\.$/);
      expect(move.words).toContain(telling.cast.sentence(mistakeWords(cause, telling)));
      expect([move.n, move.table.map(({ n }) => n)]).toEqual([cause.letter.n, expect.arrayContaining([move.n])]);
    }
  });
});

test.each(['captures', 'random'])(
  'the end screen narrates each move of a human red army with the tactic “%s”, and says who won',
  async (tactic) => {
    const command = (event, friend) => commander.see(event, friend);
    const table = await BattleTable.open({
      seed: 'told',
      seats: ['P1', 'A2'],
      slowness: 2,
      settings: { versus: true },
      command,
    });
    const commander = new Commander(tactic, 3, table.world);
    const record = await table.playVersus();
    const { account, dawn, summary, telling } = revealed(record);
    const moves = record.events.filter(({ byRed }) => byRed).length;
    const told = dawnCaptionsOf(dawn, telling).filter(({ stage }) => stage === 'strike');
    expect([moves > 2, told.length, account.isStopped]).toEqual([true, moves, false]);
    expect(dawn.table.some(({ blow, cells }) => blow ?? cells.some((cell) => cell.blow))).toBe(true);
    expect(dawnTakeawayWords(dawn, { mistake: null, move: null }, summary, telling)).toMatch(
      /^Rosa .*couldn’t (stop|split) you/,
    );
    const { winner } = table.room.state.versus;
    expect(summary.headline.words).toMatch(winner === 'red' ? /^Out of time: Rosa held out/ : /^Consensus reached/);
    expect(summary.end.winner).toBe(winner);
    expect(winner).toBe(tactic === 'captures' ? 'red' : 'blue');
  },
);
