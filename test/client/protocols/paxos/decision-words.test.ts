import { expect, test } from 'vitest';
import { lessons } from '#shared/protocols/paxos/lessons/lessons.ts';
import { wasRightFirstTry, noteChoice } from '#client/learning/lessons/choices.ts';
import { whyRightWords } from '#client/protocols/paxos/lessons/decision-words.ts';
import type { PlayerCommand } from '#shared/protocols/paxos/play/commands.ts';
import { paxos, prepare, proposedTo } from '../../support/seated-game.ts';

test('feedback on a correct proposal names the highest-numbered report, or says that no time was reported', () => {
  const accept = (n: number): PlayerCommand => ({ type: 'accept', to: ['A1', 'A2'], n, value: '07:00' });
  const seat = paxos('P1');
  seat.by('P1', { type: 'prepare', to: ['A1', 'A2', 'A3'], n: 1 });
  seat.answer('A1');
  seat.answer('A2');
  expect(whyRightWords(accept(1), seat.play.view)).toBe('Correct: no time was reported, so you can pick your own.');
  seat.by('P1', accept(1));
  seat.answer('A2');
  seat.by('P1', { type: 'prepare', to: ['A1', 'A2', 'A3'], n: 4 });
  seat.answer('A1');
  seat.answer('A2');
  expect(whyRightWords(accept(4), seat.play.view)).toBe('Correct: 07:00 was reported under the highest number, #1.');
});

test('feedback on a general’s correct promise or refusal explains it by the number already promised', () => {
  const game = paxos('A2')
    .by('P2', prepare(2, ['A2']))
    .wait();
  const { view } = game.play;
  const answer = (reply) =>
    whyRightWords({ type: 'answer', re: [...view.received.keys()].at(-1), entry: {}, reply }, view);
  expect(answer({ kind: 'promise', accepted: null })).toBe('Correct: you haven’t promised a number higher than 2.');
  proposedTo(game.answer('A2'));
  expect(answer({ kind: 'reject', promised: 2 })).toBe('Correct: you’ve promised 2, so 1 is too low.');
});

test('a lesson’s decision counts as right at the first try only if that move was recorded as the first choice', () => {
  const { view } = paxos('P1').play;
  const decisions = [{ by: 'P1', act: 'prepare', n: 2 }] as const;
  const well = (n: number): boolean => wasRightFirstTry(lessons, decisions, 'g', view, prepare(n));
  expect([well(1), well(4)]).toEqual([false, false]);
  noteChoice(lessons, decisions, 'g', view, prepare(4));
  expect([well(1), well(4)]).toEqual([false, true]);
});
