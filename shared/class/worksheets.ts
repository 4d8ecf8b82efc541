/**
 * Worksheets: a person's work on an assignment of generated questions or puzzles. Unlike a lesson, it needs no room, and
 * each person has only one, which they can continue until the assignment closes.
 */
import { solves, type PuzzleId } from '../puzzles/puzzles.ts';
import { assignmentIn, isTaking, MOST_ATTEMPTS, type Person, type Task } from './assignments.ts';
import { coveringBlueprint } from './blueprint.ts';
import type { ClassDecision } from './decision.ts';
import type { ClassEvent, Student } from './events.ts';
import { NO_WORK, workIn, type Scope, type Work } from './evidence.ts';
import { gradedMarks, marksOf, type Marks } from './marks.ts';
import { meetingMarks } from './meetings.ts';
import { withEntry } from './persistent-map.ts';
import { decideQuiz, quizView, type Quiz, type QuizCommand, type QuizView } from './quiz.ts';
import type { ClassState } from './state.ts';
import type { Solve } from './steps/warm-up.ts';

/** How many browsers can have one worksheet open. */
const MOST_TOKENS = 4;

export interface Worksheet {
  readonly assignment: number;
  readonly person: Person;
  /** When it was begun, in milliseconds since 1970. */
  readonly at: number;
  /** Hashes of the tokens that open it. */
  readonly tokens: readonly string[];
  readonly solved: readonly PuzzleId[];
}

interface Beginning {
  readonly assignment: number;
  readonly person: Person;
  readonly token: string;
  readonly at: number;
}

/** Begins a person's worksheet, or opens it in another browser. */
export type BeginWorksheet = Beginning & { readonly type: 'begin-worksheet'; readonly extension?: number | undefined };

export type WorksheetCommand = QuizCommand | Solve;

export type WorksheetEvent =
  | (Beginning & { readonly type: 'worksheet-begun' })
  | { readonly type: 'solved'; readonly assignment: number; readonly person: Person; readonly puzzle: PuzzleId };

/** A worksheet as its owner sees it. */
export interface WorksheetView {
  /** Null for puzzles. */
  readonly quiz: QuizView | null;
  readonly solved: readonly PuzzleId[];
}

export interface WorksheetScore {
  /** The number of questions or puzzles, and how many of them are answered or solved. */
  readonly size: number;
  readonly done: number;
  readonly right: number;
  /** From 0 to 100: the share of the puzzles solved, or the understanding mark for the questions. */
  readonly grade: number;
}

export function worksheetsAt({ worksheets }: ClassState, assignment: number): readonly Worksheet[] {
  return [...(worksheets.get(assignment)?.values() ?? [])];
}

/** The worksheet that the token with this hash opens. */
export function worksheetWith(state: ClassState, assignment: number, tokenHash: string): Worksheet | null {
  return worksheetsAt(state, assignment).find(({ tokens }) => tokens.includes(tokenHash)) ?? null;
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
      ? decideSolve(task, sheet, command)
      : decideQuiz(state, quizOf(state, task, sheet, student), command);
  if (!decision.ok || decision.events.length === 0 || command.type === 'pose') return decision;
  // As with a lesson, starting and finishing each earn half of the participation mark.
  const { done, size } = worksheetScore(state, task, sheet);
  const part = { type: 'participated', scope: { assignment: number }, who: [person] } as const;
  const isLast = done + 1 === size;
  const participation: readonly ClassEvent[] = [
    { ...part, activity: 'homework', done: true },
    { ...part, activity: 'homework end', done: isLast },
  ];
  return done === 0 || isLast ? { ok: true, events: [...decision.events, ...participation] } : decision;
}

function decideSolve(task: Task, { assignment, person, solved }: Worksheet, { puzzle, moves }: Solve): ClassDecision {
  if (task.kind !== 'puzzles' || !task.puzzles.includes(puzzle)) return { ok: false, code: 'not-offered' };
  if (!solves(puzzle, moves)) return { ok: false, code: 'not-solved' };
  return { ok: true, events: solved.includes(puzzle) ? [] : [{ type: 'solved', assignment, person, puzzle }] };
}

export function evolveWorksheets(state: ClassState, event: WorksheetEvent): ClassState {
  const { assignment, person } = event;
  const sheets = state.worksheets.get(assignment);
  const known = sheets?.get(person);
  const withSheet = (sheet: Worksheet): ClassState => ({
    ...state,
    worksheets: withEntry(state.worksheets, assignment, withEntry(sheets, person, sheet)),
    people: Math.max(state.people, Number(person.slice(1))),
  });
  if (event.type === 'solved') return known ? withSheet({ ...known, solved: [...known.solved, event.puzzle] }) : state;
  const sheet = known ?? { assignment, person, at: event.at, tokens: [], solved: [] };
  return withSheet({ ...sheet, tokens: [...sheet.tokens, event.token].slice(-MOST_TOKENS) });
}

export function worksheetView(state: ClassState, task: Task, sheet: Worksheet): WorksheetView {
  const quiz = quizOf(state, task, sheet, null);
  return { quiz: quiz && quizView(state, quiz), solved: sheet.solved };
}

export function worksheetScore(state: ClassState, task: Task, sheet: Worksheet): WorksheetScore {
  if (task.kind === 'puzzles') {
    const [size, done] = [task.puzzles.length, sheet.solved.length];
    return { size, done, right: done, grade: Math.round((100 * done) / size) };
  }
  const work = workIn(state.portfolio, { assignment: sheet.assignment }).get(sheet.person) ?? NO_WORK;
  if (work.shelved) {
    const { answered: done, right, understanding: grade } = work.shelved;
    return { size: task.count, done, right, grade };
  }
  const { understanding, graded } = gradedMarks(work, task.count);
  const { size, answered: done, right } = graded;
  // Earlier releases took the mean of the concepts, times the share of the set that was answered.
  const grade = isUniform(state, sheet.assignment)
    ? understanding
    : Math.round((marksOf(work).understanding * done) / size);
  return { size, done, right, grade };
}

/** Everyone's marks in a scope. */
export function marksIn(
  state: ClassState,
  scope: Scope,
  studentOf: (person: Person) => Student | null = () => null,
): Readonly<Record<string, Marks>> {
  const sheets = 'assignment' in scope ? worksheetsAt(state, scope.assignment) : [];
  const everyone = new Set([...sheets.map(({ person }) => person), ...workIn(state.portfolio, scope).keys()]);
  return Object.fromEntries([...everyone].map((who) => [who, marksFor(state, scope, who, studentOf)]));
}

/** One student's or person's marks, under the scope's rule. On a worksheet, the understanding mark is its grade. */
export function marksFor(
  state: ClassState,
  scope: Scope,
  who: string,
  studentOf: (person: Person) => Student | null = () => null,
): Marks {
  const work = workIn(state.portfolio, scope).get(who) ?? NO_WORK;
  if ('meeting' in scope) return meetingMarks(state, scope.meeting, work);
  const assignment = assignmentIn(state, scope.assignment);
  const sheet = state.worksheets.get(scope.assignment)?.get(who);
  if (assignment === null || !('task' in assignment) || !sheet) return marksOf(work);
  const { task, uniform } = assignment;
  const { size, done: answered, right, grade } = worksheetScore(state, task, sheet);
  return {
    ...marksOf(work),
    understanding: grade,
    ...(uniform && task.kind === 'questions' && { graded: { size, answered, right } }),
    weakest: weakestSince(state, task, work, studentOf(who)),
  };
}

/** Homework has few questions on each concept, so its diagnosis also rests on the last two meetings. */
function weakestSince(
  { portfolio, meeting }: ClassState,
  task: Task,
  homework: Work,
  student: Student | null,
): Marks['weakest'] {
  const earlier = [meeting - 1, meeting]
    .flatMap((number) => workIn(portfolio, { meeting: number }).get(student ?? '')?.evidence ?? [])
    .filter(({ concept }) => concept !== null && task.kind === 'questions' && task.concepts.includes(concept));
  return marksOf({ ...homework, evidence: [...earlier, ...homework.evidence] }).weakest;
}

function isUniform(state: ClassState, number: number): boolean {
  const assignment = assignmentIn(state, number);
  return assignment !== null && 'uniform' in assignment;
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
    blueprint: isUniform(state, assignment) ? () => coveringBlueprint(task.concepts, task.count, assignment) : null,
  };
}
