import { armiesOf } from '#shared/engine/game/seats.ts';
import type { Rematch } from '#shared/learning/puzzles/part.ts';
import { isWon, wayToAgree, type Challenge } from './challenge.ts';
import { legalMove, moveId, play, positionsOf } from './moves.ts';
import { generalIn, officerIn, opening, type Move, type PaxosPosition, type Setup } from './position.ts';

/**
 * Replays an attack against the repaired plan, leaving out moves that have become impossible. If an officer needs more
 * replies than before to propose, its extra prepares are delivered, first to the generals who have something to report.
 */
export function replayAttack(original: Challenge, attack: readonly Move[], repaired: Setup): Rematch<PaxosPosition> {
  // An attack begins with its prologue, in which every officer may act.
  const unrestricted = { ...repaired, cast: { ...repaired.cast, only: undefined } };
  let position = opening(repaired);
  const positions = [position];
  let turnsAt: number | undefined;
  for (const before of positionsOf(original, attack)) {
    if (before.last === null) continue;
    // Once a time is chosen, the deadlock has failed. Further moves could show the repair's own flaw, which is a later puzzle.
    if (original.goal.kind === 'deadlock' && position.chosen.length > 0) break;
    const { move, request } = before.last;
    const attempt = (next: Move): void => {
      if (legalMove(unrestricted, position, moveId(next)) === undefined) return;
      position = play(repaired, position, next);
      positions.push(position);
      if (differs(before, position)) turnsAt ??= positions.length - 1;
    };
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
  const attackEnds = positions.length - 1;
  positions.push(...(isBroken ? [] : (wayToAgree(repaired, position) ?? [])));
  // An attack on progress may play out unchanged. The repair's effect is then that a time is still chosen.
  return { positions, isBroken, attackEnds, turnsAt: turnsAt ?? positions.length - 1 };
}

/** Whether the last move has turned out differently: a proposal isn't made, gets the other answer, or carries another time. */
function differs(before: PaxosPosition, { last }: PaxosPosition): boolean {
  if (last?.move.kind === 'late' && before.last?.proposed !== undefined) return last.proposed === undefined;
  if (last?.proposed !== undefined) {
    const { value } = officerIn(before, last.move.officer ?? 0);
    return value !== null && value !== last.proposed.value;
  }
  return (last?.reply?.kind === 'reject') !== (before.last?.reply?.kind === 'reject');
}
