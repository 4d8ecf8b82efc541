import { decisionIn } from '#shared/protocols/two-phase-commit/letters.ts';
import {
  campIn,
  GAME,
  seatOfCamp,
  type Challenge,
  type TwoPhasePosition,
} from '#shared/protocols/two-phase-commit/puzzles/position.ts';
import { m } from '#messages';
import type { MovePrediction } from '#client/learning/puzzles/kit.ts';
import { cast } from '../cast.ts';
import { kindWords } from '../words.ts';
import { turnWords } from './words.ts';

export function highlight(challenge: Challenge, positions: readonly TwoPhasePosition[]): string | null {
  const [before, after] = positions.slice(-2);
  if (before === undefined || !after?.move) return null;
  for (const [camp, { state }] of after.camps.entries()) {
    const letter = decisionIn(state);
    if (letter === null || decisionIn(campIn(before, camp).state) !== null) continue;
    if (camp === 0) return m.tpc_puzzle_short_decides({ letter: kindWords(letter) });
    return (letter === 'commit' ? m.tpc_puzzle_then_attacks : m.tpc_puzzle_then_leaves)({ army: camp });
  }
  return after.move.kind === 'deliver' || after.move.kind === 'vote' ? null : turnWords(challenge, positions);
}

/** Asks about a vote that reaches the officer, or about a time-out that makes the plan decide. */
export function predictionOf(challenge: Challenge, positions: readonly TwoPhasePosition[]): MovePrediction | null {
  const [before, after] = positions.slice(-2);
  if (before === undefined || !after?.move) return null;
  const { kind, camp } = after.move;
  if (kind === 'deliver' || kind === 'raid') return null;
  const decider = kind === 'time-out' ? camp : 0;
  if (campIn(before, decider).state !== (decider === 0 ? 'working' : 'prepared')) return null;
  const [commit, abort] =
    decider === 0
      ? [m.tpc_puzzle_predict_commit(), m.tpc_puzzle_predict_abort()]
      : [m.tpc_puzzle_predict_attack(), m.tpc_puzzle_predict_leave()];
  const answers = { commit, abort, wait: m.tpc_puzzle_predict_wait() };
  const who = cast.label(seatOfCamp(camp));
  return {
    move: GAME.moveId(after.move),
    question: kind === 'time-out' ? m.tpc_puzzle_predict_time_out({ who }) : m.tpc_puzzle_predict_vote({ who }),
    options: Object.values(answers),
    answer: answers[decisionIn(campIn(after, decider).state) ?? 'wait'],
    outcome: turnWords(challenge, positions),
  };
}
