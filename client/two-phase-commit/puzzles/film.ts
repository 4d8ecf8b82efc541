/** What a film of a two-phase commit puzzle dwells on, and how its night ends. */
import { decisionIn } from '../../../shared/two-phase-commit/letters.ts';
import {
  campIn,
  generalsIn,
  isSplit,
  seatAt,
  type Challenge,
  type Position,
} from '../../../shared/two-phase-commit/puzzles/position.ts';
import { m } from '../../i18n/generated/messages.js';
import type { Ending } from '../../puzzles/dawn.svelte.ts';
import { turnWords } from './words.ts';

export function highlight(challenge: Challenge, positions: readonly Position[]): string | null {
  const [before, after] = positions.slice(-2);
  if (before === undefined || !after?.move) return null;
  for (const [camp, { state }] of after.camps.entries()) {
    const letter = decisionIn(state);
    if (letter === null || decisionIn(campIn(before, camp).state) !== null) continue;
    if (camp === 0) return m.tpc_puzzle_short_decides({ letter });
    return (letter === 'commit' ? m.tpc_puzzle_then_attacks : m.tpc_puzzle_then_leaves)({ army: camp });
  }
  return after.move.kind === 'deliver' || after.move.kind === 'vote' ? null : turnWords(challenge, positions);
}

export function endingOf(_: Challenge, position: Position): Ending {
  const states = generalsIn(position).map((general) => campIn(position, general).state);
  const won = states.every((state) => state === 'committed');
  const orders = states.map((state, index): Ending['orders'][number] => {
    const seat = seatAt(index + 1);
    if (state === 'committed') return { seat, words: m.tpc_dawn_attacks(), fate: won ? 'attacks' : 'repelled' };
    const words =
      state === 'aborted' ? m.tpc_dawn_home() : state === 'prepared' ? m.tpc_in_doubt() : m.puzzle_dawn_stays();
    return { seat, words, fate: 'stays' };
  });
  if (won) return { won, orders, words: m.puzzle_dawn_together() };
  if (isSplit(position)) return { won, orders, words: m.tpc_puzzle_dawn_split() };
  if (states.includes('committed')) return { won, orders, words: m.tpc_puzzle_dawn_few() };
  return { won, orders, words: states.includes('aborted') ? m.dawn_no_charge() : m.puzzle_dawn_still() };
}
