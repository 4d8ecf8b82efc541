/** The warm-up: every student solves a puzzle alone, and the instructor projects attempts or a model solution. */
import * as v from 'valibot';
import type { Outline } from '#shared/engine/game/outline.ts';
import {
  allClassPuzzles,
  classPuzzlesOf,
  isAttempt,
  solvesPuzzle,
  type PuzzleId,
} from '#shared/learning/puzzles/puzzles.ts';
import { closeActivity, offerActivity, type OpenActivity } from '../participation/counting.ts';
import type { ShownAttempt, SolveCommand, TryCommand } from '../puzzles/puzzle-attempts.ts';
import type {
  MeetingsDecision,
  MeetingsContext,
  MeetingsPart,
  MeetingsState,
  MeetingsEvent,
  MeetingsCommand,
} from '../types.ts';
import { workIn, scopeKey, type Portfolio } from '../../evidence/evidence.ts';
import type { Activity } from '../../base/activities.ts';
import type { RecordId, Student } from '../../base/people.ts';
import { namedPuzzle, stepId, type Agenda, type StoredStep, type WarmUpStep } from '../agenda/agenda.ts';
import { stepSchema, type StepRules } from './step-rules.ts';
import { defaultPuzzle, activityPuzzleOf, stepPuzzleOf } from '../puzzles/puzzle-work.ts';
import { meetingsIn } from '../meeting-list.ts';
import { sittingOf, sittingsOf } from '../sittings.ts';
import { currentTraits } from '../agenda/step-traits.ts';
import { mapped, withEntry, without } from '../../base/collections.ts';
import type { StudentContext, OfType } from '../../base/part.ts';
import type { WarmUp, WarmUpDeclaration } from './types.ts';
import { refuse, done } from '../../base/decision.ts';

const NO_WARM_UP: WarmUp = { solutions: new Map(), shown: null };

export const warmUpPart: MeetingsPart<WarmUpDeclaration> = {
  state: { warmUp: NO_WARM_UP },
  commands: { 'show-attempt': decideShowAttempt, 'show-solution': decideShowSolution },
  studentCommands: { solve: decideWarmUp, try: decideWarmUp },
  events: {
    'warmed-up'(state, { student, moves }) {
      const { solutions, shown } = currentWarmUp(state);
      return withWarmUp(state, { solutions: withEntry(solutions, student, moves), shown });
    },
    'solution-shown'(state, { student, attempt = null }) {
      const { solutions } = currentWarmUp(state);
      const shown = student === null ? attempt : { student, moves: solutions.get(student) ?? [] };
      return withWarmUp(state, { solutions, shown });
    },
  },
  follows: {
    'meeting-ended': ({ namedWarmUps }) => ({ warmUp: NO_WARM_UP, namedWarmUps: namedWarmUps && new Map() }),
    deleted({ warmUp, namedWarmUps }, { who }) {
      const unsolved = ({ solutions, shown }: WarmUp): WarmUp => ({
        solutions: without(solutions, who),
        shown: who.includes(shown?.student ?? '') ? null : shown,
      });
      return { warmUp: unsolved(warmUp), namedWarmUps: namedWarmUps && mapped(namedWarmUps, unsolved) };
    },
  },
};

export function currentWarmUp({ agenda, warmUp, namedWarmUps }: MeetingsState): WarmUp {
  const puzzle = namedPuzzle(agenda);
  return puzzle === undefined ? warmUp : (namedWarmUps?.get(puzzle) ?? NO_WARM_UP);
}

function withWarmUp(state: MeetingsState, warmUp: WarmUp): Partial<MeetingsState> {
  const puzzle = namedPuzzle(state.agenda);
  if (puzzle === undefined) return { warmUp };
  return { namedWarmUps: new Map(state.namedWarmUps).set(puzzle, warmUp) };
}

export const warmUpStepRules: StepRules<WarmUpStep> = {
  schema: (protocols) => stepSchema('warm-up', { puzzle: v.exactOptional(v.picklist(allClassPuzzles(protocols))) }),
  approach: nameFreshPuzzle,
  activity: {
    kind: 'warm-up',
    open: openWarmUp,
    expected: ({ present }) => [...present.keys()],
    close: (_outline, state, now) => closeWarmUp(state, now),
    file: withSolutions,
    // A warm-up's activity name includes the puzzle only if the agenda names one, so try both.
    answeredBy: (command) => ('puzzle' in command ? [`warm-up ${command.puzzle}`, 'warm-up'] : []),
    describe(protocols, state, { sitting, activity, work }) {
      const puzzle = activityPuzzleOf(protocols, state, sitting, activity);
      return { kind: 'warm-up', ...(puzzle !== undefined && { puzzle, solved: activity in (work.solutions ?? {}) }) };
    },
  },
};

/** Adds the current sitting's solutions to their students' other work, so that they are shelved and deleted with it. */
function withSolutions({ portfolio, sitting, warmUp, namedWarmUps }: MeetingsState): Portfolio {
  const named = [...(namedWarmUps ?? [])].map(([puzzle, one]) => [`warm-up ${puzzle}`, one] as const);
  const before = workIn(portfolio, { meeting: sitting });
  let everyone = before;
  for (const [activity, { solutions }] of [['warm-up', warmUp] as const, ...named]) {
    for (const [who, moves] of solutions) {
      const work = everyone.get(who);
      if (work) everyone = withEntry(everyone, who, { ...work, solutions: { ...work.solutions, [activity]: moves } });
    }
  }
  return everyone === before ? portfolio : withEntry(portfolio, scopeKey({ meeting: sitting }), everyone);
}

/**
 * If the step at this index is a warm-up whose default puzzle the class has been given elsewhere, picks an unused puzzle
 * for it. Once anybody may have seen the default in this meeting, it stays, so that every section gets the same.
 */
function nameFreshPuzzle(state: MeetingsState, at: number, context: MeetingsContext): readonly MeetingsEvent[] {
  const { outline } = context.protocol;
  const { agenda } = state;
  const unnamed = [...agenda.steps.keys()].filter((index) => takesDefault(agenda.steps[index]));
  if (!unnamed.includes(at)) return [];
  const isSeen =
    sittingsOf(state, sittingOf(state).meeting).length > 1 ||
    unnamed.some((index) => index === agenda.at || agenda.finished.includes(stepId(agenda, index))) ||
    [...workIn(state.portfolio, { meeting: state.sitting }).values()].some(({ activities }) => 'warm-up' in activities);
  const set = [...context.puzzlesInHomework(), ...puzzlesInMeetings(outline, state)];
  const puzzle = classPuzzlesOf(outline).find((one) => !set.includes(one));
  if (isSeen || puzzle === undefined || !set.includes(stepPuzzleOf(outline, state, at))) return [];
  return [{ type: 'planned', steps: agenda.steps.map((step, index) => (index === at ? { ...step, puzzle } : step)) }];
}

const takesDefault = (step: StoredStep | undefined): boolean => step?.kind === 'warm-up' && step.puzzle === undefined;

/** The puzzles that any agenda names, and the defaults of other meetings that were held. */
function puzzlesInMeetings(outline: Outline, state: MeetingsState): readonly string[] {
  return meetingsIn(state).flatMap(({ number, protocol, steps }) => {
    const [sitting = state.sitting] = number === null ? [] : sittingsOf(state, number);
    const hadDefault = sitting < state.sitting && protocol === outline.id && steps.some(takesDefault);
    const named = steps.flatMap((_, at) => namedPuzzle({ steps, at }) ?? []);
    return named.concat((hadDefault ? defaultPuzzle(outline, state, sitting) : undefined) ?? []);
  });
}

export function warmUpActivity(agenda: Agenda): Activity {
  const puzzle = namedPuzzle(agenda);
  return puzzle ? `warm-up ${puzzle}` : 'warm-up';
}

function openWarmUp({ agenda }: MeetingsState): OpenActivity {
  return { activity: warmUpActivity(agenda), since: agenda.since };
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

function decideWarmUp(
  state: MeetingsState,
  { type, puzzle, moves }: SolveCommand | TryCommand,
  { protocol, by: student }: StudentContext,
): MeetingsDecision {
  if (puzzle !== openPuzzle(protocol.outline, state)) return refuse('not-offered');
  if (type === 'try') {
    if (!isAttempt([protocol], puzzle, moves)) return refuse('not-offered');
    const { activities } = workIn(state.portfolio, { meeting: state.sitting }).get(student) ?? {};
    // Under the legacy rule of counting, only a solution earns participation.
    const isEarlier = state.agenda.since !== null && state.term.counted?.[state.sitting] === undefined;
    const earns = !isEarlier && activities?.[warmUpActivity(state.agenda)] !== true;
    return earns ? done(participation(state, student)) : done();
  }
  if (!solvesPuzzle([protocol], puzzle, moves)) return refuse('not-solved');
  const best = currentWarmUp(state).solutions.get(student);
  if (best !== undefined && best.length <= moves.length) return done();
  return done({ type: 'warmed-up', student, moves }, participation(state, student));
}

function decideShowSolution(state: MeetingsState, { on }: OfType<MeetingsCommand, 'show-solution'>): MeetingsDecision {
  const { solutions, shown } = currentWarmUp(state);
  if (on ? shown?.student !== undefined : shown === null) return done();
  if (!on) return done({ type: 'solution-shown', student: null });
  const [shortest] = [...solutions].toSorted(([, a], [, b]) => a.length - b.length);
  if (shortest === undefined) return refuse('not-solved');
  return done({ type: 'solution-shown', student: shortest[0] });
}

function decideShowAttempt(
  state: MeetingsState,
  { puzzle, attempt }: OfType<MeetingsCommand, 'show-attempt'>,
  { protocol }: MeetingsContext,
): MeetingsDecision {
  const { moves, at = 0, model = false } = attempt;
  if (puzzle !== openPuzzle(protocol.outline, state) || at > moves.length || !isAttempt([protocol], puzzle, moves))
    return refuse('not-offered');
  if (model && !solvesPuzzle([protocol], puzzle, moves)) return refuse('not-solved');
  const isShown = JSON.stringify(attempt) === JSON.stringify(currentWarmUp(state).shown);
  return isShown ? done() : done({ type: 'solution-shown', student: null, attempt });
}

/** Passing through a warm-up again must not count against those who came later. */
function closeWarmUp(state: MeetingsState, now: number): readonly MeetingsEvent[] {
  const { term, sitting, agenda, present } = state;
  const counted = term.counted?.[sitting];
  if (agenda.finished.includes(stepId(agenda)) && (counted === undefined || warmUpActivity(agenda) in counted))
    return [];
  const turnout = { who: [...present.keys()], anybodyTookPart: currentWarmUp(state).solutions.size > 0 };
  return closeActivity(
    state,
    openWarmUp(state),
    now,
    turnout,
    offerActivity(state, warmUpActivity(agenda), turnout.who),
  );
}

export function warmUpView(
  outline: Outline,
  state: MeetingsState,
  participant: (student: Student) => { readonly name: string | null; readonly record: RecordId },
): WarmUpView {
  const { solutions, shown } = currentWarmUp(state);
  const solvers = [...solutions.keys()].filter((student) => state.present.has(student));
  return {
    puzzle: stepPuzzleOf(outline, state),
    solved: new Set(solvers.map((student) => participant(student).record)).size,
    shown:
      shown &&
      (shown.student === undefined
        ? { ...shown, name: null }
        : { name: participant(shown.student).name, moves: shown.moves }),
  };
}

export function ownWarmUp(outline: Outline, state: MeetingsState, student: Student): OwnWarmUp | null {
  const puzzle = openPuzzle(outline, state);
  return puzzle === null ? null : { puzzle, moves: currentWarmUp(state).solutions.get(student) ?? null };
}

export function openPuzzle(outline: Outline, state: MeetingsState): PuzzleId | null {
  return currentTraits(state.agenda).hasPuzzle ? stepPuzzleOf(outline, state) : null;
}

function participation({ sitting, agenda }: MeetingsState, student: Student): MeetingsEvent {
  return {
    type: 'participated',
    scope: { meeting: sitting },
    who: [student],
    activity: warmUpActivity(agenda),
    done: true,
  };
}
