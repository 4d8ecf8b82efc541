/** What a battle's dawn tells each player, and how a scene of the story is told. */
import { beforeEach, describe, expect, test } from 'vitest';
import { playBattle } from '../../../../bench/support/battle-table.ts';
import { language } from '../../../../client/platform/i18n/language.svelte.ts';
import { narrationOf } from '../../../../client/protocols/paxos/desk/narration.ts';
import { replayOf } from '../../../../client/replay/viewer/replay-part.ts';
import { namedCast } from '../../../../client/ui/words/named-cast.ts';
import { seatsOf } from '../../../../shared/engine/game/seats.ts';
import { perspectiveOf } from '../../../../shared/engine/replay/perspective.ts';
import { ownMoveIn } from '../../../../shared/protocols/paxos/account/own-move.ts';
import { readRecord } from '../../../../shared/protocols/paxos/play/record.ts';
import { newView, viewEvent } from '../../../../shared/protocols/paxos/play/view.ts';
import { exampleText } from '../../../support/example-text.ts';
import { seedsFrom } from '../../../support/seeds.ts';
import { sloppyGame } from '../../../support/sloppy-game.ts';
import { castOf, paxos } from '../../support/render.ts';

beforeEach(() => language.choose('en'));

const part = replayOf(paxos);
const CROSSING = readRecord(exampleText('story-crossing')).record;
const cast = namedCast(castOf(CROSSING.header));

function tell({ header, events }, seat, more = {}) {
  const record = { header: { ...header, battle: true, ...more }, events };
  const [verdict, index] = [paxos.judge(record), part.index(record)];
  const account = part.account(verdict, index);
  const story = part.story(account, { cast, seat });
  const recap = part.recap(index, verdict, account, seat)(story, { cast, seat });
  return JSON.parse(
    JSON.stringify({ ...story, ...recap, beats: story.beats, film: recap.beats, verdict }).replaceAll('\u00a0', ' '),
  );
}

const crossingWith = (before, after) => ({
  header: CROSSING.header,
  events: [...before, ...CROSSING.events.filter(({ type }) => type !== 'ended'), ...after].map((event, i) => ({
    ...event,
    ...{ seq: i + 1, at: 0 },
  })),
});
const obeyed = (army, value) => [
  { type: 'sent', letter: { id: `news${army}`, kind: 'announce', from: 'P1', to: `A${army}`, value } },
  { type: 'delivered', letter: `news${army}` },
  { type: 'ordered', army, by: `A${army}`, value },
];
const attackAt = (...times) => times.flatMap((time, i) => obeyed(i + 1, time));
const WON = crossingWith([], attackAt('07:00', '07:00', '07:00'));

describe('a battle that is won', () => {
  test('tells an officer why their time lost, and a general what their refusal prevented', () => {
    expect(tell(WON, 'P1').cause.at(-1)).toMatch(/^Your 06:00 lost because #2 overtook #1, which got only 1 of the 2/);
    expect(tell(WON, 'A2').own.claim).toBe('Had you accepted #1, army 1 could have marched alone at 06:00.');
  });

  test('tells only the general who refused needlessly that they could have promised', () => {
    const reply = { id: 'no', re: 'ask', kind: 'reject', from: 'A3', to: 'P3', n: 9, promised: 0 };
    const needless = [
      { type: 'sent', letter: { id: 'ask', kind: 'prepare', from: 'P3', to: 'A3', n: 9 } },
      { type: 'delivered', letter: 'ask' },
      { type: 'answered', by: 'A3', re: 'ask', notebook: { promised: 0, accepted: null }, reply },
    ];
    const game = crossingWith(needless, attackAt('07:00', '07:00', '07:00'));
    expect(['A2', 'A3'].map((seat) => tell(game, seat).cause.join().includes('safe but slow'))).toEqual([false, true]);
  });

  test('tells an officer why they could keep their own time', () => {
    expect(tell(WON, 'P2').cause.slice(1)).toEqual([
      'A majority reported nothing, so no time had been chosen yet, which left you free to propose 07:00.',
      'Only general 1 accepted #1 06:00: too few to count.',
    ]);
  });

  test('films the refusal, the unseen choice and the report', () => {
    expect(
      tell(WON, null, { wishes: { P1: '06:00' } })
        .film.map(({ words }) => words)
        .join(' '),
    ).toMatch(/refused #1 06:00.*nobody knew.*reported 07:00/);
  });

  test('says what a cunning red army tried', async () => {
    expect(tell(await playBattle({ seed: 'red', seats: ['A2'] }), null).red).toMatch(/^You beat.*held back \d+/);
    expect(tell(WON, null).red).toBeNull();
  });

  test('gives a person no credit for a stand-in’s moves', () => {
    const seated = [false, true].map((bot) => ({ type: 'seated', seat: 'A2', player: 'm1', bot }));
    expect(tell(crossingWith(seated, []), 'A2').own).toMatchObject({
      move: expect.stringMatching(/can’t see/),
      claim: null,
    });
  });
});

describe('a battle that goes wrong', () => {
  test('loses the lone army, and names the move to everyone', () => {
    const { record } = ownMoveIn(CROSSING, paxos.judge(CROSSING), 'A2', () => true).sideLine;
    for (const seat of ['P1', 'A3', null]) {
      const { cause, battle, headline } = tell(record, seat);
      expect(cause).toEqual([
        'army 1 attacked alone at 06:00, and was lost.',
        'It came from a mistake that is easy to make: general 2 accepted #1 after promising a higher number.',
        expect.stringMatching(/^0.:00 was chosen first, when .* accepted #/),
      ]);
      expect([headline.tone, battle.orders[0].fate]).toEqual(['broken', 'repelled']);
    }
  });

  test.each([
    ['A2', 'You had promised #2, so the right move was to refuse #1.'],
    ['P1', 'Your highest report was #2 07:00, so the right move was to propose 07:00.'],
  ] as const)('films both choices, and tells %s the right move', (seat, move) => {
    const { own, film } = tell(ownMoveIn(CROSSING, paxos.judge(CROSSING), seat, () => true).sideLine.record, seat);
    expect(own).toMatchObject({ move, claim: 'Agreement would then have held.' });
    expect(film.map(({ type }) => type).sort()).toEqual(['chosen', 'chosen', 'mistake']);
  });

  test('doesn’t tell the real loss as a what-if', () => {
    const { own } = tell(crossingWith([], attackAt('06:00', '07:00', '07:00')), 'A2');
    expect(own.claim).toBe('Had you accepted #1, that too could have split the armies.');
  });

  test.each([
    ['06:00', 'The wrong time: 07:00 was chosen, not 06:00'],
    ['07:00', 'The armies split between 06:00 and 07:00'],
  ])('is no success after false news, if the others attack at %s', (time, words) => {
    const { headline, cause, stars, verdict } = tell(crossingWith([], attackAt('06:00', time, time)), 'P1');
    expect([headline.words, stars.agreed.earned, verdict.battle.outcome]).toEqual([words, false, 'victory']);
    expect(cause.at(-1)).toMatch(/you called 06:00 chosen, but it never was/);
  });
});

test.each(seedsFrom(1, 400))('random battle %i has one story in its headline, stars and film', (seed) => {
  const record = sloppyGame('paxos', seed);
  const seat = seatsOf(record.header.armies)[seed % (2 * record.header.armies)];
  const { headline, stars, battle, insight, cause, own } = tell(record, seat);
  const isGreen = headline.won && headline.tone === undefined;
  expect(isGreen).toBe(Object.values(stars).every(({ earned }) => earned));
  expect(battle.won).toBe(stars.agreed.earned);
  if (battle.orders.some(({ fate }) => fate === 'repelled')) expect([headline.won, battle.won]).toEqual([false, false]);
  if (!stars.clean.earned) expect(insight ?? '').not.toMatch(/couldn’t have known/);
  expect([...cause, own?.move, own?.claim].join(' ')).not.toMatch(/undefined|NaN|\{/);
});

describe('the crossing scene', () => {
  test('ends as a success, with officer 1’s proof and all three captures', () => {
    const { headline, cause, beats, charge } = tell(CROSSING, 'A3', { story: 'crossing', scene: {} });
    expect([headline, charge]).toEqual([{ words: 'Consensus reached: 07:00', won: true }, null]);
    expect(cause.at(-1)).toBe('officer 1 got the proof that 07:00 was chosen.');
    expect(beats.filter(({ tone }) => tone === 'captured')).toHaveLength(3);
  });

  test('is told as it goes, from each seat’s own letters', () => {
    function linesOf(seat, story, cue = null) {
      const { header, events } = perspectiveOf(part.index(CROSSING), seat);
      const view = newView({ ...header, story }, seat);
      return events.map((event) => narrationOf({ ...viewEvent(view, event), cue }, cast)).join('');
    }
    expect(linesOf('A2', 'crossing')).toMatch(/nobody has told officer.1.*a rival has come with #2.*carries 07:00/);
    expect(linesOf('P1', 'crossing', { task: 'accept' })).toMatch(/No reply from general.3\..*general.2 with #2/);
    expect(linesOf('A2', undefined)).toBe('');
  });
});
