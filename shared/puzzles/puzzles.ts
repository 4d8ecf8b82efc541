/** The puzzles of all protocols. Load a protocol's `puzzles` part before you check or solve one. */
import { protocolIdOf, type Named } from '../game/protocol-id.ts';
import { OUTLINES, partOf } from '../protocols.ts';
import { startIn } from './part.ts';
import { search } from './search.ts';

export type PuzzleId = string;

const LISTS: readonly { readonly id: string; readonly puzzles: readonly string[] }[] = OUTLINES;

export const ALL_PUZZLES: readonly PuzzleId[] = OUTLINES.flatMap(({ puzzles }) => puzzles);
export const CLASS_PUZZLES: readonly PuzzleId[] = OUTLINES.flatMap(({ classPuzzles }) => classPuzzles);

export function isPuzzleId(id: string | undefined): id is PuzzleId {
  return ALL_PUZZLES.some((one) => one === id);
}

export function protocolOfPuzzle(id: PuzzleId): { readonly protocol: string } {
  const owner = LISTS.find(({ puzzles }) => puzzles.includes(id));
  if (owner === undefined) throw new RangeError(`unknown puzzle: ${id}`);
  return { protocol: owner.id };
}

/** One protocol's puzzles that a class can set. */
export function classPuzzlesOf(named: Named): readonly PuzzleId[] {
  return CLASS_PUZZLES.filter((id) => protocolOfPuzzle(id).protocol === protocolIdOf(named));
}

/** Whether the moves with these ids are all legal, and win the puzzle. */
export function solves(id: PuzzleId, ids: readonly string[]): boolean {
  const model = partOf(protocolOfPuzzle(id), 'puzzles');
  const puzzle = model.puzzle(id);
  const start = startIn(model, puzzle);
  const moves = model.movesNamed(puzzle, ids, start);
  return moves.length === ids.length && model.isWon(puzzle, model.positionsOf(puzzle, moves, start).at(-1) ?? start);
}

/** The ids of the moves of a shortest solution. */
export function shortestSolution(id: PuzzleId): readonly string[] {
  const model = partOf(protocolOfPuzzle(id), 'puzzles');
  const steps = search(model, model.puzzle(id));
  let step = steps.next();
  while (step.done !== true) step = steps.next();
  return step.value.kind === 'win' ? step.value.moves.map(model.moveId) : [];
}
