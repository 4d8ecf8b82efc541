/** The puzzles of all protocols. Load a protocol's `puzzles` part before you check or solve one. */
import { OUTLINES, partOf, protocolIdOf, type Named, type ProtocolId } from '../protocols.ts';
import type { PuzzleList } from './part.ts';

export type PuzzleId = (typeof OUTLINES)[number]['puzzles'][number];

const LISTS: readonly (PuzzleList & { readonly id: ProtocolId })[] = OUTLINES;

export const ALL_PUZZLES: readonly PuzzleId[] = OUTLINES.flatMap(({ puzzles }) => puzzles);
export const ALL_SOLVABLE = ALL_PUZZLES.filter((id) => !LISTS.some(({ unbreakable }) => unbreakable.includes(id)));

export function isPuzzleId(id: string | undefined): id is PuzzleId {
  return ALL_PUZZLES.some((one) => one === id);
}

export function protocolOfPuzzle(id: PuzzleId): { readonly protocol: ProtocolId } {
  const owner = LISTS.find(({ puzzles }) => puzzles.includes(id));
  if (owner === undefined) throw new RangeError(`unknown puzzle: ${id}`);
  return { protocol: owner.id };
}

/** One protocol's puzzles that have a solution. */
export function solvableOf(named: Named): readonly PuzzleId[] {
  return ALL_SOLVABLE.filter((id) => protocolOfPuzzle(id).protocol === protocolIdOf(named));
}

/** Whether the moves with these ids are all legal, and win the puzzle. */
export function solves(id: PuzzleId, moves: readonly string[]): boolean {
  return partOf(protocolOfPuzzle(id), 'puzzles').isSolution(id, moves);
}

/** The ids of the moves of a shortest solution. */
export function shortestSolution(id: PuzzleId): readonly string[] {
  return partOf(protocolOfPuzzle(id), 'puzzles').solve(id);
}
