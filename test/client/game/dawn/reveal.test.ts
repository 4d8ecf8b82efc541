/** The reveal that every page plays at a battle's dawn, and what it says of a friend's moves. */
import { beforeEach, expect, test } from 'vitest';
import { BattleTable } from '../../../../bench/support/battle-table.ts';
import { Commander } from '../../../../bench/support/commander.ts';
import { language } from '../../../../client/platform/i18n/language.svelte.ts';
import {
  dawnCaptionsOf,
  dawnTakeawayWords,
  revealSceneWords,
  dawnNarrationFor,
} from '../../../../client/protocols/paxos/judge/dawn-words.ts';
import { revealTimelineOf } from '../../../../client/protocols/paxos/judge/reveal.ts';
import { storyOf } from '../../../../client/protocols/paxos/judge/story.ts';
import { namedCast } from '../../../../client/ui/words/named-cast.ts';
import { dawnSummaryOf } from '../../../../shared/protocols/paxos/account/dawn.ts';
import { correctGames, example, judged, wildGames } from '../../../shared/protocols/paxos/table/games.ts';
import { castOf } from '../../support/render.ts';

beforeEach(() => language.choose('en'));

function revealed(record, seat = null) {
  const { game, account } = judged(record);
  const reader = { cast: namedCast(castOf(record.header), new Map()), seat, red: 'Rosa' };
  const [dawn, story, telling] = [
    dawnSummaryOf(game, account, seat),
    storyOf(account, reader),
    dawnNarrationFor(account, reader),
  ];
  const { scenes } = revealTimelineOf(dawn.table, story.battle);
  const lines = scenes.map((one) =>
    revealSceneWords(one, dawn, story.battle, false, telling).replaceAll('\u00a0', ' '),
  );
  return { account, dawn, story, telling, scenes, lines };
}

test('the end-of-game animation is the same for every seat, lasts at most 17 s, and calls only chosen times chosen', () => {
  const types = new Set();
  for (const record of [...correctGames().slice(0, 40), ...wildGames().slice(-60)]) {
    const { id } = record.header;
    const { account, dawn, scenes, lines } = revealed(record, 'A1');
    expect(revealed(record, 'P2').scenes, id).toEqual(scenes);
    expect(scenes.at(-1).ends, id).toBeLessThan(17_001);
    expect(scenes.filter(({ type }) => type === 'row').length, id).toBe(dawn.table.length);
    expect(lines, id).not.toContain('');
    const named = lines.flatMap((line) => /got a majority.*?(\d\d:\d\d)/.exec(line)?.[1] ?? []);
    expect(new Set(named), id).toEqual(new Set(account.chosen.map(({ value }) => value)));
    for (const { type } of scenes) types.add(type);
  }
  expect(types).toEqual(new Set(['fog', 'row', 'link', 'charge']));
});

test.each([
  ['story-crossing', true, ['attacks', 'attacks', 'attacks']],
  ['story-stubborn', false, ['repelled', 'attacks', 'attacks']],
])('the end-of-game animation of %s shows the armies attacking, although nobody gave an order', (name, won, fates) => {
  const { header, events } = example(name);
  const { battle } = revealed({ header: { ...header, story: 'crossing' }, events }).story;
  expect([battle.won, battle.orders.map(({ fate }) => fate)]).toEqual([won, fates]);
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
    const { account, dawn, story, telling } = revealed(record);
    const moves = record.events.filter(({ byRed }) => byRed).length;
    const told = dawnCaptionsOf(dawn, telling).filter(({ words }) => words.startsWith('Rosa '));
    expect([moves > 2, told.length, account.isStopped]).toEqual([true, moves, false]);
    expect(dawn.table.some(({ blow, cells }) => blow ?? cells.some((cell) => cell.blow))).toBe(true);
    expect(dawnTakeawayWords(dawn, { mistake: null, move: null }, story, telling)).toMatch(
      /^Rosa .*couldn’t (stop|split) you/,
    );
    const { winner } = table.room.state.versus;
    expect(story.headline.words).toMatch(winner === 'red' ? /^Out of time: Rosa held out/ : /^Consensus reached/);
    expect(winner).toBe(tactic === 'captures' ? 'red' : 'blue');
  },
);
