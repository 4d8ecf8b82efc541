import { m } from '#messages';
import type { StoppedMove } from '../../ui/board/player-game.ts';
import { sentences } from '../../ui/words/text.ts';
import { wrongMoveWords } from '../../ui/words/wrong-move.ts';

/**
 * Tells a player of their two gravest moves that the referee stopped. Empty if there were none. `moves` is null if they
 * played in another tab, and then only the room's count of `warnings` is known.
 */
export function stoppedMovesWords(moves: readonly StoppedMove[] | null, warnings: number): string {
  if (moves === null) return warnings === 0 ? '' : m.dawn_warned({ count: warnings });
  const gravestFirst = moves.toSorted((a, b) => Number(b.isMistake) - Number(a.isMistake));
  const [first, second, ...others] = new Set(gravestFirst.flatMap((move) => wrongMoveWords(move) ?? []));
  if (first === undefined) return '';
  if (second === undefined) return m.dawn_stopped_move({ move: first });
  return sentences([
    m.dawn_stopped_moves({ first, second }),
    others.length > 0 && m.dawn_stopped_others({ count: others.length }),
  ]);
}
