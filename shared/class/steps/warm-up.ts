/** The warm-up: every student solves a puzzle alone, and the instructor projects attempts or a model solution. */
import * as v from 'valibot';
import type { Outline } from '../../engine/game/outline.ts';
import { allClassPuzzles, classPuzzlesOf, isAttempt, solves, type PuzzleId } from '../../learning/puzzles/puzzles.ts';
import { closing, offering, type OpenActivity } from '../marks/counting.ts';
import type { ShowAttempt, ShowSolution, Solve, Try } from '../model/commands.ts';
import type { ClassDecision } from '../model/decision.ts';
import type { ClassEvent } from '../model/events.ts';
import { workIn, type Activity } from '../model/evidence.ts';
import { contentsOf } from '../model/homework.ts';
import type { Student } from '../model/people.ts';
import { namedPuzzle, stepId, type Plan, type StoredStep, type WarmUpStep } from '../model/plan.ts';
import type { ShownAttempt } from '../model/puzzle-attempts.ts';
import { currentWarmUp, type ClassState } from '../model/state.ts';
import type { ClassProtocol } from '../protocol.ts';
import { stepSchema, type StepRules } from './step-rules.ts';
import { defaultPuzzle, puzzleIn } from '../state/puzzle-work.ts';
import { meetingsIn } from '../state/meeting-list.ts';
import { sittingOf, sittingsOf } from '../state/sittings.ts';
import { traitsAt } from './traits.ts';

export const warmUp: StepRules<WarmUpStep> = {
  schema: (protocols) => stepSchema('warm-up', { puzzle: v.exactOptional(v.picklist(allClassPuzzles(protocols))) }),
  activity: {
    kind: 'warm-up',
    open: openWarmUp,
    expected: ({ students }) => [...students.keys()],
    close: (_outline, state, now) => closeWarmUp(state, now),
    // A warm-up's name includes its puzzle only if the plan names that.
    answeredBy: (command) => ('puzzle' in command ? [`warm-up ${command.puzzle}`, 'warm-up'] : []),
    describe(protocols, state, { sitting, activity, work }) {
      const puzzle = puzzleIn(protocols, state, sitting, activity);
      return { kind: 'warm-up', ...(puzzle !== undefined && { puzzle, solved: activity in (work.solutions ?? {}) }) };
    },
  },
};

/**
 * If the step at this index is a warm-up whose default puzzle the class has been set elsewhere, names one that it hasn't.
 * Once anybody may have seen the default in this meeting, it stays, so that every section gets the same.
 */
export function nameFreshPuzzle(outline: Outline, state: ClassState, at: number): readonly ClassEvent[] {
  const { plan } = state;
  const unnamed = [...plan.steps.keys()].filter((index) => takesDefault(plan.steps[index]));
  if (!unnamed.includes(at)) return [];
  const isSeen =
    sittingsOf(state, sittingOf(state).meeting).length > 1 ||
    unnamed.some((index) => index === plan.at || plan.finished.includes(stepId(plan, index))) ||
    [...workIn(state.portfolio, { meeting: state.meeting }).values()].some(({ activities }) => 'warm-up' in activities);
  const set = puzzlesSet(outline, state);
  const puzzle = classPuzzlesOf(outline).find((one) => !set.includes(one));
  if (isSeen || puzzle === undefined || !set.includes(puzzleOf(outline, state, at))) return [];
  return [{ type: 'planned', steps: plan.steps.map((step, index) => (index === at ? { ...step, puzzle } : step)) }];
}

const takesDefault = (step: StoredStep | undefined): boolean => step?.kind === 'warm-up' && step.puzzle === undefined;

/** Those of homework and its drafts, those that any plan names, and the defaults of the other meetings that were held. */
function puzzlesSet(outline: Outline, state: ClassState): readonly string[] {
  const homework = [
    ...state.assignments.filter(({ gone }) => !gone),
    ...(state.drafts ?? []).map((one) => one.homework),
  ];
  return [
    ...homework.flatMap((one) => ('task' in one && one.task.kind !== 'own' ? contentsOf(one.task).items : [])),
    ...meetingsIn(state).flatMap(({ number, protocol, steps }) => {
      const [sitting = state.meeting] = number === null ? [] : sittingsOf(state, number);
      const hadDefault = sitting < state.meeting && protocol === outline.id && steps.some(takesDefault);
      const named = steps.flatMap((_, at) => namedPuzzle({ steps, at }) ?? []);
      return named.concat((hadDefault ? defaultPuzzle(outline, state, sitting) : undefined) ?? []);
    }),
  ];
}

export function warmUpActivity(plan: Plan): Activity {
  const puzzle = namedPuzzle(plan);
  return puzzle ? `warm-up ${puzzle}` : 'warm-up';
}

function openWarmUp({ plan }: ClassState): OpenActivity {
  return { activity: warmUpActivity(plan), since: plan.since };
}

export interface WarmUpView {
  readonly puzzle: PuzzleId;
  readonly solved: number;
  /** Null until the instructor projects something. */
  readonly shown: (ShownAttempt & { readonly name: string | null }) | null;
}

export interface OwnWarmUp {
  readonly puzzle: PuzzleId;
  /** This student's shortest solution. */
  readonly moves: readonly string[] | null;
}

export function decideWarmUp(
  protocol: ClassProtocol,
  state: ClassState,
  { type, puzzle, moves }: Solve | Try,
  student: Student,
): ClassDecision {
  if (puzzle !== openPuzzle(protocol.outline, state)) return { ok: false, code: 'not-offered' };
  if (type === 'try') {
    if (!isAttempt([protocol], puzzle, moves)) return { ok: false, code: 'not-offered' };
    const { activities } = workIn(state.portfolio, { meeting: state.meeting }).get(student) ?? {};
    // Under the earlier rule, only a solution earns it.
    const isEarlier = state.plan.since !== null && state.term.counted?.[state.meeting] === undefined;
    const earns = !isEarlier && activities?.[warmUpActivity(state.plan)] !== true;
    return { ok: true, events: earns ? [participation(state, student)] : [] };
  }
  if (!solves([protocol], puzzle, moves)) return { ok: false, code: 'not-solved' };
  const best = currentWarmUp(state).solutions.get(student);
  if (best !== undefined && best.length <= moves.length) return { ok: true, events: [] };
  return { ok: true, events: [{ type: 'warmed-up', student, moves }, participation(state, student)] };
}

export function decideShowSolution(state: ClassState, { on }: ShowSolution): ClassDecision {
  const { solutions, shown } = currentWarmUp(state);
  if (on ? shown?.student !== undefined : shown === null) return { ok: true, events: [] };
  if (!on) return { ok: true, events: [{ type: 'solution-shown', student: null }] };
  const [shortest] = [...solutions].toSorted(([, a], [, b]) => a.length - b.length);
  if (shortest === undefined) return { ok: false, code: 'not-solved' };
  return { ok: true, events: [{ type: 'solution-shown', student: shortest[0] }] };
}

export function decideShowAttempt(
  protocol: ClassProtocol,
  state: ClassState,
  { puzzle, attempt }: ShowAttempt,
): ClassDecision {
  const { moves, at = 0, model = false } = attempt;
  if (puzzle !== openPuzzle(protocol.outline, state) || at > moves.length || !isAttempt([protocol], puzzle, moves))
    return { ok: false, code: 'not-offered' };
  if (model && !solves([protocol], puzzle, moves)) return { ok: false, code: 'not-solved' };
  const isShown = JSON.stringify(attempt) === JSON.stringify(currentWarmUp(state).shown);
  return { ok: true, events: isShown ? [] : [{ type: 'solution-shown', student: null, attempt }] };
}

/** Passing through a warm-up again must not count against those who came later. */
function closeWarmUp(state: ClassState, now: number): readonly ClassEvent[] {
  const { term, meeting, plan, students } = state;
  const counted = term.counted?.[meeting];
  if (plan.finished.includes(stepId(plan)) && (counted === undefined || warmUpActivity(plan) in counted)) return [];
  const turnout = { who: [...students.keys()], anybodyTookPart: currentWarmUp(state).solutions.size > 0 };
  return closing(state, openWarmUp(state), now, turnout, offering(state, warmUpActivity(plan), turnout.who));
}

export function warmUpView(
  outline: Outline,
  state: ClassState,
  nameOf: (student: Student) => string | null,
): WarmUpView {
  const { solutions, shown } = currentWarmUp(state);
  return {
    puzzle: puzzleOf(outline, state),
    solved: [...solutions.keys()].filter((student) => state.students.has(student)).length,
    shown:
      shown &&
      (shown.student === undefined ? { ...shown, name: null } : { name: nameOf(shown.student), moves: shown.moves }),
  };
}

/** Null outside the warm-up step. */
export function ownWarmUp(outline: Outline, state: ClassState, student: Student): OwnWarmUp | null {
  const puzzle = openPuzzle(outline, state);
  return puzzle === null ? null : { puzzle, moves: currentWarmUp(state).solutions.get(student) ?? null };
}

/** Null outside the warm-up step. */
export function openPuzzle(outline: Outline, state: ClassState): PuzzleId | null {
  return traitsAt(state.plan).hasPuzzle ? puzzleOf(outline, state) : null;
}

export function puzzleOf(outline: Outline, state: ClassState, at = state.plan.at): PuzzleId {
  const puzzle = namedPuzzle({ ...state.plan, at }) ?? defaultPuzzle(outline, state);
  if (puzzle === undefined) throw new RangeError(`${outline.id} has no puzzle for a warm-up`);
  return puzzle;
}

function participation({ meeting, plan }: ClassState, student: Student): ClassEvent {
  return { type: 'participated', scope: { meeting }, who: [student], activity: warmUpActivity(plan), done: true };
}
