/**
 * Worksheets: a person's work on an assignment of generated questions or puzzles. Unlike a lesson, it needs no room, and
 * each person has only one, which they can continue until the assignment closes.
 */
import { solves, type PuzzleId, type PuzzleSources } from '../../puzzles/puzzles.ts';
import type { QuestionSources } from '../../questions/question.ts';
import { worksheetScore } from '../marks/scope-marks.ts';
import type { BeginWorksheet, Solve, WorksheetCommand } from '../model/commands.ts';
import type { ClassDecision } from '../model/decision.ts';
import type { ClassEvent } from '../model/events.ts';
import { workIn } from '../model/evidence.ts';
import { MOST_ATTEMPTS, type Task, type Worksheet } from '../model/homework.ts';
import type { Student } from '../model/people.ts';
import type { ClassState } from '../model/state.ts';
import type { ClassProtocols } from '../protocol.ts';
import { assignmentIn, isTaking, isUniform, worksheetWith, worksheetsAt } from '../state/assignments.ts';
import { coveringBlueprint } from './blueprint.ts';
import { decideQuiz, quizView, type Quiz, type QuizView } from './quiz.ts';

/** A worksheet as its owner sees it. */
export interface WorksheetView {
  /** Null for puzzles. */
  readonly quiz: QuizView | null;
  readonly solved: readonly PuzzleId[];
}

export function decideBeginWorksheet(state: ClassState, command: BeginWorksheet): ClassDecision {
  const { assignment: number, person, token, at, extension } = command;
  const assignment = assignmentIn(state, number);
  if (assignment === null || !('task' in assignment)) return { ok: false, code: 'unknown-assignment' };
  if (worksheetWith(state, number, token) !== null) return { ok: true, events: [] };
  if (!isTaking(assignment, at, extension)) return { ok: false, code: 'assignment-closed' };
  const others = worksheetsAt(state, number).filter((sheet) => sheet.person !== person);
  if (others.length >= MOST_ATTEMPTS) return { ok: false, code: 'attempts-used' };
  return { ok: true, events: [{ type: 'worksheet-begun', assignment: number, person, token, at }] };
}

/** `student`: the student of the class who is this person, if there is one. `now`: milliseconds since 1970. */
export function decideWorksheet(
  protocols: ClassProtocols,
  state: ClassState,
  { assignment: number, person }: Worksheet,
  command: WorksheetCommand,
  {
    student,
    now,
    extension,
  }: { readonly student: Student | null; readonly now: number; readonly extension?: number | undefined },
): ClassDecision {
  const assignment = assignmentIn(state, number);
  const sheet = state.worksheets.get(number)?.get(person);
  if (assignment === null || !('task' in assignment) || !sheet) return { ok: false, code: 'unknown-assignment' };
  if (!isTaking(assignment, now, extension)) return { ok: false, code: 'assignment-closed' };
  const { task } = assignment;
  // A shelved worksheet is finished, and its questions are no longer in the state.
  if (workIn(state.portfolio, { assignment: number }).get(person)?.shelved) return { ok: true, events: [] };
  const decision =
    command.type === 'solve'
      ? decideSolve(protocols, task, sheet, command)
      : decideQuiz(protocols, state, quizOf(state, task, sheet, student), command);
  if (!decision.ok || decision.events.length === 0 || command.type === 'pose') return decision;
  // As with a lesson, starting and finishing each earn half of the participation mark.
  const { done, size } = worksheetScore(protocols, state, task, sheet);
  const part = { type: 'participated', scope: { assignment: number }, who: [person] } as const;
  const isLast = done + 1 === size;
  const participation: readonly ClassEvent[] = [
    { ...part, activity: 'homework', done: true },
    { ...part, activity: 'homework end', done: isLast },
  ];
  return done === 0 || isLast ? { ok: true, events: [...decision.events, ...participation] } : decision;
}

function decideSolve(
  protocols: PuzzleSources,
  task: Task,
  { assignment, person, solved }: Worksheet,
  { puzzle, moves }: Solve,
): ClassDecision {
  if (task.kind !== 'puzzles' || !task.puzzles.includes(puzzle)) return { ok: false, code: 'not-offered' };
  if (!solves(protocols, puzzle, moves)) return { ok: false, code: 'not-solved' };
  return { ok: true, events: solved.includes(puzzle) ? [] : [{ type: 'solved', assignment, person, puzzle }] };
}

export function worksheetView(
  protocols: QuestionSources,
  state: ClassState,
  task: Task,
  sheet: Worksheet,
): WorksheetView {
  const quiz = quizOf(state, task, sheet, null);
  return { quiz: quiz && quizView(protocols, state, quiz), solved: sheet.solved };
}

function quizOf(
  state: ClassState,
  task: Task,
  { assignment, person }: Worksheet,
  student: Student | null,
): Quiz | null {
  if (task.kind !== 'questions') return null;
  return {
    purpose: 'homework',
    scope: { assignment },
    who: person,
    student,
    concepts: task.concepts,
    size: task.count,
    own: [],
    blueprint: isUniform(state, assignment)
      ? (protocols) => coveringBlueprint(protocols, task.concepts, task.count, assignment)
      : null,
  };
}
