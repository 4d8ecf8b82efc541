import { expect, test } from 'vitest';
import { endingOf, fortStatusOf, starsOf, starsShown, winnerOf } from '#shared/protocols/paxos/judge/battle.ts';
import { judgeRecord } from '#shared/protocols/paxos/judge/judge.ts';
import { review } from '#shared/protocols/paxos/judge/review.ts';
import { isProtocolEvent } from '#shared/protocols/paxos/play/record.ts';
import { example, withEvents } from '../table/games.ts';

const CHOSEN = '07:00';
const OTHER = '11:00';

/** A battle in which one time is chosen, and the three armies then get these orders. */
function battleWith(...times) {
  const { header, events } = example('story-crossing');
  const played = { header: { ...header, battle: true }, events: events.filter(({ type }) => type !== 'ended') };
  const orders = times.map((value, i) => ({ type: 'ordered', army: i + 1, by: `P${i + 1}`, value }));
  const record = withEvents(played, played.events.length, ...orders);
  const { referee } = review(record.header, record.events.filter(isProtocolEvent));
  return { record, referee, verdict: judgeRecord(record) };
}

test.each([
  ['two attack at the chosen time, and one stays', [CHOSEN, CHOSEN, null], 'victory true true taken blue most'],
  ['two attack at the chosen time, and one at another', [CHOSEN, CHOSEN, OTHER], 'victory true false taken red most'],
  ['two attack at a time that was not chosen', [OTHER, OTHER, null], 'victory false false routed red astray'],
  ['one attacks alone', [CHOSEN, null, null], 'defeat false false routed red unused'],
  ['all stay in camp', [null, null, null], 'stalemate false false chosen red unused'],
])('each rule for winning has its own answer when %s', (_, times, answers) => {
  const { record, referee, verdict } = battleWith(...times);
  expect(
    [
      verdict.battle.outcome,
      starsOf(verdict).agreed,
      starsShown(verdict, record.header).agreed,
      fortStatusOf(verdict),
      winnerOf({ header: record.header, referee, decidedAt: 1000, at: 2500 }),
      endingOf(verdict, record, 0),
    ].join(' '),
  ).toBe(answers);
});

test('a battle that ends before every army has an order has no winner, unless its deadline has come', () => {
  const { record, referee } = battleWith(CHOSEN);
  const header = { ...record.header, redLimits: { moves: 6, ends: 105_000 } };
  expect(winnerOf({ header: record.header, referee, at: 105_000 })).toBeNull();
  expect([104_999, 105_000].map((at) => winnerOf({ header, referee, at }))).toEqual([null, 'red']);
});
