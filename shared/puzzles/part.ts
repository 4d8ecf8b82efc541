/** What a protocol supplies for break-it puzzles. */

/** The part of an outline that lists a protocol's puzzles. No two protocols share a puzzle's id. */
export interface PuzzleList {
  /** In the order of the course. */
  readonly puzzles: readonly string[];
  /** Those of them that have no solution, because the plan is sound. */
  readonly unbreakable: readonly string[];
}

/** Moves are given by their ids. */
export interface Puzzles {
  /** Whether these moves are all legal, and win the puzzle. */
  readonly isSolution: (puzzle: string, moves: readonly string[]) => boolean;
  /** A shortest solution, or no moves if there is none. */
  readonly solve: (puzzle: string) => readonly string[];
}
