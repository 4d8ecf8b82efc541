import type { Puzzles } from '../../puzzles/part.ts';
import { isSolution, startOf } from './challenge.ts';
import { moveId } from './position.ts';
import { PUZZLES, type PuzzleId } from './puzzles.ts';
import { search } from './search.ts';

export const puzzles: Puzzles = {
  isSolution: (id, moves) => isSolution(PUZZLES[id as PuzzleId], moves),
  solve(id) {
    const puzzle = PUZZLES[id as PuzzleId];
    const steps = search(puzzle, startOf(puzzle));
    let step = steps.next();
    while (step.done !== true) step = steps.next();
    return step.value.kind === 'win' ? step.value.moves.map(moveId) : [];
  },
};
