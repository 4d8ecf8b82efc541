/** The warm-up: every student solves the meeting's puzzle alone, and the instructor shows the shortest solution. */
import { protocolIdOf } from '../../game/protocol-id.ts';
import { classPuzzlesOf, solves, type PuzzleId } from '../../puzzles/puzzles.ts';
import type { ClassDecision } from '../decision.ts';
import type { ClassEvent, Student } from '../events.ts';
import { withEntry } from '../persistent-map.ts';
import { stepId } from '../plan.ts';
import type { ClassState } from '../state.ts';
import { stepSchema, type StepBase, type StepRules } from './step-rules.ts';

export const warmUp: StepRules<StepBase<'warm-up'>> = { schema: stepSchema('warm-up', {}), leave: closeWarmUp };

export const MOST_MOVES = 200;

export interface WarmUp {
  /** Each student's shortest solution as move ids, in the order in which they first solved the puzzle. */
  readonly solutions: ReadonlyMap<Student, readonly string[]>;
  /** The solution on the projector. */
  readonly shown: { readonly student: Student; readonly moves: readonly string[] } | null;
}

export const NO_WARM_UP: WarmUp = { solutions: new Map(), shown: null };

/** Hands in a solution, in the warm-up or as homework. `moves` are named as `moveId` names them. */
export interface Solve {
  readonly type: 'solve';
  readonly puzzle: PuzzleId;
  readonly moves: readonly string[];
}

export interface ShowSolution {
  readonly type: 'show-solution';
  readonly on: boolean;
}

export type WarmUpEvent =
  | { readonly type: 'warmed-up'; readonly student: Student; readonly moves: readonly string[] }
  /** Null hides the solution again. */
  | { readonly type: 'solution-shown'; readonly student: Student | null };

export interface WarmUpView {
  readonly puzzle: PuzzleId;
  readonly solved: number;
  /** Null until the instructor shows a solution. */
  readonly shown: { readonly name: string | null; readonly moves: readonly string[] } | null;
}

export interface OwnWarmUp {
  readonly puzzle: PuzzleId;
  /** This student's shortest solution. */
  readonly moves: readonly string[] | null;
}

export function decideWarmUp(state: ClassState, { puzzle, moves }: Solve, student: Student): ClassDecision {
  if (!isOn(state) || puzzle !== puzzleOf(state)) return { ok: false, code: 'not-offered' };
  if (!solves(puzzle, moves)) return { ok: false, code: 'not-solved' };
  const best = state.warmUp.solutions.get(student);
  if (best !== undefined && best.length <= moves.length) return { ok: true, events: [] };
  return { ok: true, events: [{ type: 'warmed-up', student, moves }, participation(state, [student], true)] };
}

export function decideShowSolution({ warmUp: { solutions, shown } }: ClassState, { on }: ShowSolution): ClassDecision {
  if (on === (shown !== null)) return { ok: true, events: [] };
  const [shortest] = [...solutions].toSorted(([, a], [, b]) => a.length - b.length);
  if (shortest === undefined) return { ok: false, code: 'not-solved' };
  return { ok: true, events: [{ type: 'solution-shown', student: on ? shortest[0] : null }] };
}

/**
 * When the class first moves on, the warm-up counts for everyone present. One that nobody solved was skipped. Passing
 * through it again must not count against those who came later.
 */
function closeWarmUp(state: ClassState): readonly ClassEvent[] {
  const counts = state.warmUp.solutions.size > 0 && !state.plan.finished.includes(stepId(state.plan));
  return counts ? [participation(state, [...state.students.keys()], false)] : [];
}

export function evolveWarmUp({ solutions, shown }: WarmUp, event: WarmUpEvent): WarmUp {
  if (event.type === 'warmed-up') return { solutions: withEntry(solutions, event.student, event.moves), shown };
  const { student } = event;
  return { solutions, shown: student === null ? null : { student, moves: solutions.get(student) ?? [] } };
}

export function warmUpView(state: ClassState, nameOf: (student: Student) => string | null): WarmUpView {
  const { solutions, shown } = state.warmUp;
  return {
    puzzle: puzzleOf(state),
    solved: [...solutions.keys()].filter((student) => state.students.has(student)).length,
    shown: shown && { name: nameOf(shown.student), moves: shown.moves },
  };
}

/** Null outside the warm-up step. */
export function ownWarmUp(state: ClassState, student: Student): OwnWarmUp | null {
  return isOn(state) ? { puzzle: puzzleOf(state), moves: state.warmUp.solutions.get(student) ?? null } : null;
}

function isOn({ plan }: ClassState): boolean {
  return plan.steps[plan.at]?.kind === 'warm-up';
}

/** Each meeting on a protocol has that protocol's next puzzle. */
function puzzleOf({ settings: { room }, term }: ClassState): PuzzleId {
  const puzzles = classPuzzlesOf(room);
  const earlier = term.ended.filter((meeting) => protocolIdOf(meeting) === protocolIdOf(room)).length;
  const puzzle = puzzles[earlier % puzzles.length];
  if (puzzle === undefined) throw new RangeError(`${protocolIdOf(room)} has no puzzle for a warm-up`);
  return puzzle;
}

function participation({ meeting }: ClassState, who: readonly Student[], done: boolean): ClassEvent {
  return { type: 'participated', scope: { meeting }, who, activity: 'warm-up', done };
}
