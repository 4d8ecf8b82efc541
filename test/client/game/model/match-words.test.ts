/** What a match's screens say about a turn. */
import { expect, test } from 'vitest';
import { lastTurnWords } from '#client/game/model/match-words.ts';
import '../../support/render.ts';

test.each([
  [
    41,
    5,
    'The clock reached 0:53. Di’s time leaves out 7 s after a majority had attacked and 5 s in which a defender was slow or gave up a good round.',
  ],
  [46, 0, 'The clock reached 0:53. Di’s time leaves out 7 s after a majority had attacked.'],
  [53, 0, ''],
])('a time of %i s with %i s wasted is accounted for in one line', (seconds, wasted, words) => {
  const view = { seats: [], watchers: [], red: { member: 'm1', name: 'Di' }, game: { now: 53_400 } };
  const last = { commander: 'm1', counts: true, seconds, wasted, ends: 157_000 };
  expect(lastTurnWords(view, { last, waiting: [] })).toBe(words);
});
