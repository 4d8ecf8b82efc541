/** Students' attempts at a meeting's puzzle, as phones report them and as the instructor sees them. */
import type { Student } from '../../base/people.ts';
import type { PuzzleId } from '#shared/learning/puzzles/puzzles.ts';

export interface PuzzleReport {
  readonly puzzle: string;
  readonly moves: readonly string[];
  /** The phone's search has found that the goal is out of reach from here. */
  readonly lost: boolean;
  readonly hinted: boolean;
}

export interface PuzzleAttempt {
  readonly student: Student;
  readonly status: 'not-begun' | 'working' | 'stuck' | 'solved';
  /** Why the student counts as stuck. */
  readonly why?: 'dead-end' | 'idle' | 'retrying';
  /** The shortest solution, or else the moves on the student's board. Missing if their phone hasn't reported any. */
  readonly moves?: readonly string[];
  readonly hinted?: boolean;
}

export interface AttemptChanges {
  readonly revision: number;
  readonly attempts: readonly PuzzleAttempt[];
}

export interface ShownAttempt {
  readonly moves: readonly string[];
  /** How many of the moves have been played. By default, all of them. */
  readonly at?: number;
  /** It is a model solution, rather than a student's work. */
  readonly model?: boolean;
}

export const MAX_MOVES = 200;

/** Hands in a solution, in the warm-up or as homework. `moves` are named as `moveId` names them. */
export interface SolveCommand {
  readonly type: 'solve';
  readonly puzzle: PuzzleId;
  readonly moves: readonly string[];
}

/** Shows that the student has attempted the warm-up. The moves must be legal, but needn't win. */
export interface TryCommand extends Omit<SolveCommand, 'type'> {
  readonly type: 'try';
}
