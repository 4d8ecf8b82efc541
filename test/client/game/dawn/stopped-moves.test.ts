/** What the ending of a game tells a player about their moves that the referee stopped. */
import { cleanup } from '@testing-library/svelte';
import { afterEach, expect, test } from 'vitest';
import { stoppedMovesWords } from '#client/game/dawn/stopped-words.ts';
import { noteObjection, stoppedMovesIn } from '#client/game/model/stopped-moves.ts';
import { m } from '#messages';
import { tap } from '../../support/desk.ts';
import { battle, lateProposal } from '../../support/seated-game.ts';

afterEach(() => {
  cleanup();
  sessionStorage.clear();
});

const LOWER = { sentence: 'G3', facts: { n: 1, time: '06:00', promised: 3 }, isMistake: true };
const HIDING = { sentence: 'G4', facts: { n: 5, accepted_n: 3, accepted_time: '07:00' }, isMistake: true };
const NEEDLESS = { sentence: 'L1', facts: { n: 2 }, isMistake: false };

function toldAfter(...moves) {
  for (const move of moves) noteObjection('game', 'A2', move, false);
  return stoppedMovesWords(stoppedMovesIn('game', 'A2'), moves.length).replaceAll('\u00a0', ' ');
}

test('a move that was tried twice is told once, with its numbers', () => {
  expect(toldAfter(LOWER, LOWER)).toBe('The referee stopped you from accepting #1 06:00 after promising #3.');
});

test('of many stopped moves, two are told, and mistakes come before safe moves', () => {
  expect(toldAfter(NEEDLESS, LOWER, HIDING)).toBe(
    'The referee stopped you from accepting #1 06:00 after promising #3, and from reporting nothing to #5 after accepting #3 07:00. It stopped one more move too.',
  );
});

test('a stopped move is told in no other game, and to no other seat', () => {
  toldAfter(LOWER);
  expect([stoppedMovesIn('next', 'A2'), stoppedMovesIn('game', 'A1')]).toEqual([null, null]);
});

test('a player who played in another tab is told how often they were warned', () => {
  expect([stoppedMovesWords(null, 2), stoppedMovesWords(null, 0)]).toEqual(['The referee warned you twice.', '']);
});

test('a move that the player makes despite the warning no longer counts as stopped', async () => {
  const game = lateProposal(battle('A2'));
  game.play.stopped = (move, wasMade) => noteObjection('game', 'A2', move, wasMade);
  await game.sit();
  await tap(/accept/i);
  expect(stoppedMovesIn('game', 'A2')).toMatchObject([{ sentence: 'G3', facts: { n: 1, promised: 2 } }]);
  await tap(m.letter_anyway());
  expect(stoppedMovesWords(stoppedMovesIn('game', 'A2'), 1)).toBe('');
});
