/** Worksheets: a person's work on homework of questions, puzzles or course items. Each has one, until the homework closes. */
import { solvesPuzzle, type PuzzleSources } from '../../learning/puzzles/puzzles.ts';
import type { LessonResult } from '../../learning/lessons/result.ts';
import { generatorField, type QuestionSources } from '../../learning/questions/question.ts';
import { worksheetScore } from './worksheet-score.ts';
import {
  contentsOf,
  ownTask,
  requiredStreakOf,
  type Attempt,
  type CheckedCommand,
  type Task,
  type Worksheet,
  type WorkTerms,
} from './homework.ts';
import type { QuizCommand } from '../base/questions.ts';
import { done, eventsOf, refuse } from '../base/decision.ts';
import type { HomeworkDecision, HomeworkState, HomeworkEvent } from './types.ts';
import { workIn } from '../evidence/evidence.ts';
import type { Student } from '../base/people.ts';
import type { ClassProtocols } from '../base/protocol.ts';
import { assignmentIn, hasSharedBlueprint, assignmentScheme, ownQuestionsOf } from './assignments.ts';
import { isOpenForStudent } from './deadlines.ts';
import { coveringBlueprint } from '../evidence/blueprint.ts';
import { masteryOf, questionsLeft, waitAfterMistake, waitForTomorrow, type Mastery } from '../evidence/mastery.ts';
import { answersTo, decideQuiz, posedIn, quizView, sealedQuiz, type Quiz, type QuizView } from '../evidence/quiz.ts';
import { backInTime } from './overdue-work.ts';

export interface WorksheetView {
  readonly quiz: QuizView | null;
  readonly solved: readonly string[];
}

/** `student`: the student of the class who is this person, if there is one. `now`: milliseconds since 1970. */
export function decideWorksheet(
  protocols: ClassProtocols,
  state: HomeworkState,
  { assignment: number, person }: Worksheet,
  command: CheckedCommand,
  { student, now, extension, section }: WorkTerms & { readonly student: Student | null; readonly now: number },
): HomeworkDecision {
  const assignment = assignmentIn(state, number);
  const sheet = state.worksheets.get(number)?.get(person);
  if (assignment === null || !('task' in assignment) || !sheet) return refuse('unknown-assignment');
  if (!isOpenForStudent(assignment, now, extension, section)) return refuse('assignment-closed');
  const decision = decideOnSheet(protocols, state, assignment.task, sheet, command, { student, now });
  if (!decision.ok || decision.events.length === 0) return decision;
  return done(...backInTime(state, number, person), ...decision.events);
}

function decideOnSheet(
  protocols: ClassProtocols,
  state: HomeworkState,
  task: Task,
  sheet: Worksheet,
  command: CheckedCommand,
  { student, now }: { readonly student: Student | null; readonly now: number },
): HomeworkDecision {
  // A shelved worksheet is finished, and its questions are no longer in the state.
  if (workIn(state.portfolio, { assignment: sheet.assignment }).get(sheet.person)?.shelved) return done();
  const quiz = quizOf(state, task, sheet, student);
  if (quiz?.mastery && command.type === 'pose') return decidePose(protocols, state, quiz, quiz.mastery, now);
  const decision =
    command.type === 'solve' || command.type === 'design'
      ? decideSolve(protocols, task, sheet, command)
      : decideQuiz(protocols, state, quiz, command);
  if (!decision.ok || decision.events.length === 0 || command.type === 'pose' || command.type === 'skip')
    return decision;
  const [event] = decision.events;
  const mustGoOn = quiz?.mastery !== undefined && event?.type === 'observed' && event.evidence[0]?.right === false;
  return done(...decision.events, ...participation(protocols, state, task, sheet, mustGoOn));
}

/** Poses the next question of homework that goes on until it is mastered, unless the student has to wait. */
function decidePose(
  protocols: QuestionSources,
  state: HomeworkState,
  quiz: Quiz,
  mastery: Mastery,
  now: number,
): HomeworkDecision {
  const posed = posedIn(state, quiz);
  const answers = answersTo(state, quiz);
  if (answers.length < posed.length || answers.length === quiz.size) return done();
  const hours = Math.ceil(waitForTomorrow(posed, now) / 3_600_000);
  if (hours > 0) return { ok: false, code: 'daily-limit', params: { hours } };
  const seconds = Math.ceil(waitAfterMistake(mastery, posed, answers, now) / 1000);
  if (seconds > 0) return { ok: false, code: 'too-fast', params: { seconds } };
  const events = eventsOf(decideQuiz(protocols, state, quiz, { type: 'pose' }));
  return done(...events.map((event) => (event.type === 'posed' ? { ...event, at: now } : event)));
}

/** A worksheet's lesson is passed by any attempt that reaches all its goals, even if it ends after the deadline. */
export function passLesson(
  protocols: ClassProtocols,
  state: HomeworkState,
  { assignment: number, person, lesson }: Attempt,
  { goals }: LessonResult,
): readonly HomeworkEvent[] {
  const assignment = assignmentIn(state, number);
  const sheet = state.worksheets.get(number)?.get(person);
  if (assignment === null || !('task' in assignment) || sheet === undefined) return [];
  if (lesson === undefined || sheet.solved.includes(lesson) || goals.includes(false)) return [];
  return [
    { type: 'solved', assignment: number, person, puzzle: lesson },
    ...participation(protocols, state, assignment.task, sheet),
  ];
}

/** What one more answer or solution earns. As with a lesson, starting and finishing each give half of the mark. */
function participation(
  protocols: ClassProtocols,
  state: HomeworkState,
  task: Task,
  sheet: Worksheet,
  mustGoOn = false,
): readonly HomeworkEvent[] {
  const { done: before, size } = worksheetScore(protocols, state, task, sheet);
  const isLast = before + 1 === size && !mustGoOn;
  if (before > 0 && !isLast) return [];
  const part = { type: 'participated', scope: { assignment: sheet.assignment }, who: [sheet.person] } as const;
  return [
    { ...part, activity: 'homework', done: true },
    { ...part, activity: 'homework end', done: isLast },
  ];
}

function decideSolve(
  protocols: PuzzleSources,
  task: Task,
  { assignment, person, solved }: Worksheet,
  command: Exclude<CheckedCommand, QuizCommand>,
): HomeworkDecision {
  const id = command.type === 'solve' ? command.puzzle : command.item;
  if (!contentsOf(task).items.includes(id)) return refuse('not-offered');
  const passes = command.type === 'solve' ? solvesPuzzle(protocols, id, command.moves) : command.passes;
  if (!passes) return refuse('not-solved');
  return solved.includes(id) ? done() : done({ type: 'solved', assignment, person, puzzle: id });
}

export function worksheetView(
  protocols: QuestionSources,
  state: HomeworkState,
  task: Task,
  sheet: Worksheet,
  isSealed: boolean,
  now: number,
): WorksheetView {
  const quiz = quizOf(state, task, sheet, null);
  const { solved } = sheet;
  if (quiz === null) return { quiz, solved };
  const view = quizView(protocols, state, quiz);
  if (quiz.mastery === undefined) return { quiz: isSealed ? sealedQuiz(view) : view, solved };
  const waitMs = waitAfterMistake(quiz.mastery, posedIn(state, quiz), answersTo(state, quiz), now);
  return { quiz: { ...view, mastery: { ...quiz.mastery, waitMs } }, solved };
}

function quizOf(
  state: HomeworkState,
  task: Task,
  { assignment, person, concepts: own, carried }: Worksheet,
  student: Student | null,
): Quiz | null {
  const { concepts, count } = contentsOf(ownTask(task, own));
  if (count === 0) return null;
  const { generator, introductory = false } = assignmentIn(state, assignment) ?? {};
  const inARow = requiredStreakOf(task);
  const answers = workIn(state.portfolio, { assignment }).get(person)?.evidence ?? [];
  const mastery = inARow === undefined ? undefined : masteryOf(concepts, inARow, answers, carried);
  return {
    purpose: 'homework',
    scope: { assignment },
    who: person,
    student,
    sitting: state.sitting,
    ...assignmentScheme(state, assignment),
    concepts,
    ...generatorField(generator),
    isIntroductory: () => introductory,
    size: mastery ? answers.length + questionsLeft(mastery) : count,
    ...(mastery && { mastery }),
    own: ownQuestionsOf(state, assignment),
    blueprint: hasSharedBlueprint(state, assignment)
      ? (protocols) => coveringBlueprint(protocols, concepts, count, assignment)
      : null,
  };
}
