/** Plays a student's attack again, against a repaired plan. */
import { armiesOf } from '../../game/seats.ts';
import type { Rematch } from '../../puzzles/part.ts';
import { isWon, wayToAgree, type Challenge } from './challenge.ts';
import {
  generalIn,
  legalMove,
  moveId,
  officerIn,
  opening,
  play,
  positionsOf,
  type Move,
  type Position,
  type Setup,
} from './position.ts';

/**
 * Moves that the repair has made impossible are left out. If an officer now needs more replies before it proposes, its
 * extra questions get through, first to the generals who have something to report.
 */
export function rematch(original: Challenge, attack: readonly Move[], repaired: Setup): Rematch<Position> {
  let position = opening(repaired);
  const positions = [position];
  const attempt = (move: Move): void => {
    if (legalMove(repaired, position, moveId(move)) === undefined) return;
    position = play(repaired, position, move);
    positions.push(position);
  };
  for (const { last } of positionsOf(original, attack)) {
    if (last === null) continue;
    const { move, request } = last;
    if (move.kind !== 'deliver') {
      attempt(move);
      continue;
    }
    const isAsking = (): boolean => officerIn(position, move.officer).value === null;
    const wasAsking = request?.value === null;
    const report = (general: number): number => generalIn(position, general).accepted?.n ?? 0;
    for (const general of armiesOf(repaired.cast.generals).toSorted((a, b) => report(b) - report(a))) {
      if (!wasAsking && isAsking()) attempt({ ...move, general });
    }
    if (wasAsking === isAsking()) attempt(move);
  }
  const isBroken = isWon({ ...repaired, goal: original.goal }, position);
  const agreeing = isBroken ? [] : (wayToAgree(repaired, position) ?? []);
  return { positions: [...positions, ...agreeing], isBroken, attackEnds: positions.length - 1 };
}
