import type { Lesson } from '../../learning/lessons/lesson.ts';
import { findItem } from '../../learning/course/course.ts';
import { roleInLesson } from '../../learning/course/lesson-outlines.ts';
import type { LessonRole } from '../../learning/lessons/goals.ts';
import { questionStepIndexes } from '../../learning/lessons/scene-questions.ts';
import type { Concept } from '../../learning/questions/concepts.ts';
import { memo, withEntry } from '../base/collections.ts';
import { workIn } from '../evidence/evidence.ts';
import {
  contentsOf,
  MAX_ATTEMPTS,
  STREAK_LIMITS,
  type Assignment,
  type AssignmentTerms,
  type Attempt,
  type AttemptStart,
  type HomeworkDraft,
  type Starter,
  type Task,
  type Worksheet,
  type WorkTerms,
} from './homework.ts';
import { MAX_SET_QUESTIONS } from '../evidence/quiz.ts';
import type { RecordId, Person } from '../base/people.ts';
import type { Section, SectionDeadline } from '../base/sections.ts';
import type { HomeworkState } from './types.ts';
import type { SchemeField } from '../evidence/mark-pair.ts';
import type { KeyedOwn } from '../base/questions.ts';

/** A generated set that is long enough to tell a misconception from a slip: about two questions on each non-core concept. */
export function questionSet(concepts: readonly Concept[]): Extract<Task, { kind: 'questions' }> {
  return { kind: 'questions', concepts, count: Math.min(25, Math.max(6, 3 * concepts.length)) };
}

/** A set that goes on until it is mastered. Without mistakes, it is about as long as a `questionSet`. */
export function masterySet(concepts: readonly Concept[]): Extract<Task, { kind: 'questions' }> {
  const each = Math.floor(questionSet(concepts).count / concepts.length);
  const inARow = Math.min(STREAK_LIMITS.most, Math.max(STREAK_LIMITS.least, each));
  return { kind: 'questions', concepts, count: masteryCount(concepts, inARow), inARow };
}

/** The `count` of a set that goes on until it is mastered: the questions that it takes without a mistake. */
export function masteryCount(concepts: readonly Concept[], inARow: number): number {
  return Math.min(MAX_SET_QUESTIONS, inARow * concepts.length);
}

type Assigning = Pick<HomeworkState, 'assignments' | 'attempts' | 'worksheets'>;

export function draftIn({ drafts = [] }: HomeworkState, id: number | undefined): HomeworkDraft | undefined {
  return drafts.find((one) => one.id === id)?.homework;
}

export function homeworkCount({ assignments, drafts = [] }: HomeworkState): number {
  return assignments.filter(({ gone }) => !gone).length + drafts.length;
}

/** Null if the assignment does not exist or was removed. */
export function assignmentIn({ assignments }: Assigning, number: number): Assignment | null {
  const found = assignments[number - 1];
  return found === undefined || found.gone ? null : found;
}

/** What homework needs of a student's record. */
interface Assignee {
  readonly pseudonyms: readonly string[];
  readonly parts: readonly {
    readonly id: RecordId;
    readonly pseudonyms: readonly string[];
    readonly unknown?: true | undefined;
  }[];
  readonly since?: number;
}

/**
 * Whether this student gets the assignment. A chosen record passes it on to the one that it is merged into, and whoever has
 * begun it keeps it when their work is moved to another record. `record` is null for a stranger, who may do any of them, or
 * trying names would show who was chosen.
 */
export function isAssignedTo(state: HomeworkState, number: number, record: Assignee | null): boolean {
  const chosen = state.assignments[number - 1]?.records;
  if (chosen === undefined || record === null || cameAfter(record, number)) return true;
  const hasWorked = (who: string): boolean => hasBegun(state, number, who) || isRestarted(state, number, who);
  return record.parts.some(({ id }) => chosen.includes(id)) || givenTo(state, number, record).some(hasWorked);
}

export function starterOf(state: HomeworkState, number: number, record: Assignee | null, by: Starter): Starter {
  const chosen = state.assignments[number - 1]?.records ?? [];
  return record?.parts.some(({ id }) => chosen.includes(id)) ? { ...by, isChosen: true } : by;
}

/**
 * The pseudonyms whose work on an assignment shows that it was given to the student. A device that has only typed a name may do any
 * assignment, and that changes neither whom it is for nor their concepts. Earlier releases didn't note under whose name work began.
 */
function givenTo(state: HomeworkState, number: number, { pseudonyms, parts }: Assignee): readonly string[] {
  const unknown = parts.flatMap((part) => (part.unknown ? part.pseudonyms : []));
  return pseudonyms.filter((who) => {
    const by = startsAt(state, number, who)[0]?.by;
    return !unknown.includes(who) && (by === undefined || (by.trust !== 'unknown' && by.isChosen === true));
  });
}

/** The student's worksheets that have the concepts which they were given. */
export function givenSheets(state: HomeworkState, number: number, record: Assignee): readonly Worksheet[] {
  return givenTo(state, number, record)
    .flatMap((who) => state.worksheets.get(number)?.get(who) ?? [])
    .filter(({ by, concepts }) => by === undefined || concepts !== undefined);
}

/** Whether a device without proof came after the assignment was given. It then isn't told whom that is for. */
export const cameAfter = ({ since = 0 }: Assignee, number: number): boolean => number <= since;

/** The concepts of an assignment's `practice` that are this student's. Undefined if they get the whole task. */
export function conceptsFor(
  state: HomeworkState,
  number: number,
  record: Assignee | null,
): readonly Concept[] | undefined {
  if (state.assignments[number - 1]?.practice === undefined || record === null) return undefined;
  const [sheet] = givenSheets(state, number, record);
  return sheet === undefined ? practiceFor(state, number, record) : sheet.concepts;
}

/** The concepts that the instructor chose for this student, if any. */
export function practiceFor(state: HomeworkState, number: number, record: Assignee): readonly Concept[] | undefined {
  const { practice = [] } = state.assignments[number - 1] ?? {};
  const own = practice.filter(({ records }) => record.parts.some(({ id }) => records.includes(id)));
  return own.length === 0 || cameAfter(record, number) ? undefined : own.map(({ concept }) => concept);
}

export function hasBegun({ worksheets, attemptRooms }: HomeworkState, assignment: number, who: Person): boolean {
  return [worksheets, attemptRooms].some((all) => all.get(assignment)?.has(who));
}

/** This person's worksheet, and each of their stored attempts. */
export function startsAt(
  { worksheets, attemptRooms, attempts }: HomeworkState,
  assignment: number,
  who: Person,
): readonly (Worksheet | Attempt)[] {
  const rooms = attemptRooms.get(assignment)?.get(who) ?? [];
  return [worksheets.get(assignment)?.get(who), ...rooms.map((room) => attempts.get(room))].filter(
    (one) => one !== undefined,
  );
}

export function isRestarted({ assignments }: Assigning, assignment: number, who: Person): boolean {
  return assignments[assignment - 1]?.restarted?.includes(who) ?? false;
}

/** Whether the student has answered the last question, solved the last puzzle or played the lesson to its end. */
export function hasFinished({ portfolio }: HomeworkState, assignment: number, record: Assignee | null): boolean {
  const isDone = (who: string) => workIn(portfolio, { assignment }).get(who)?.activities['homework end'] === true;
  return record?.pseudonyms.some((who) => who.startsWith('p') && isDone(who)) ?? false;
}

/** The lesson that an attempt plays and is marked by. Null on a worksheet, where a lesson is only passed or not. */
export function lessonOf({ assignments }: Assigning, { assignment: number, scripted }: Attempt): Lesson | null {
  const assignment = assignments[number - 1];
  if (assignment === undefined || 'task' in assignment) return null;
  return (scripted && assignment.script) ?? assignment.lesson;
}

export function questionCount(lesson: Lesson): number {
  return (lesson.scene === undefined ? (lesson.questions ?? []) : questionStepIndexes(lesson.scene)).length;
}

export function attemptsAt({ attempts }: Assigning, assignment: number): readonly Attempt[] {
  return [...attempts.values()].filter((attempt) => attempt.assignment === assignment);
}

export function attemptRoomsOf({ attempts }: Assigning, who: readonly Person[]): readonly string[] {
  return [...attempts.values()].filter(({ person }) => who.includes(person)).map(({ room }) => room);
}

/** The people with attempts or worksheets at assignments that were not removed. `known`: from this state's snapshot. */
export function peopleIn(state: Assigning, known?: ReadonlySet<Person>): ReadonlySet<Person> {
  return PEOPLE([state.assignments, state.attempts, state.worksheets], () => known ?? findPeople(state));
}

const PEOPLE = memo<ReadonlySet<Person>>();

function findPeople(state: Assigning): ReadonlySet<Person> {
  // Include people whose homework was restarted, or they would lose their name and record.
  const seen = new Set(state.assignments.flatMap(({ gone, restarted = [] }) => (gone ? [] : restarted)));
  for (const [assignment, sheets] of state.worksheets) {
    if (assignmentIn(state, assignment) !== null) for (const person of sheets.keys()) seen.add(person);
  }
  for (const { assignment, person } of state.attempts.values()) if (assignmentIn(state, assignment)) seen.add(person);
  return seen;
}

export function attemptByToken({ attempts }: Assigning, tokenHash: string): Attempt | null {
  for (const attempt of attempts.values()) if (attempt.token === tokenHash) return attempt;
  return null;
}

/** Whether a student may still work on the assignment. An extension holds even after the assignment was closed by hand. */
export function isAcceptingWork(
  terms: Pick<AssignmentTerms, 'open' | 'until' | 'deadlines'>,
  now: number,
  extension = 0,
  section: Section | null = null,
): boolean {
  return now < extension || (terms.open && now < (deadlineFor(terms, section) ?? Infinity));
}

export function takesWork(terms: AssignmentTerms, now: number, { extension, section, mayBeLate }: WorkTerms): boolean {
  return mayBeLate === true || isAcceptingWork(terms, now, extension, section);
}

export function isAssignmentOpen(terms: Pick<AssignmentTerms, 'open' | 'until' | 'deadlines'>, now: number): boolean {
  const sections = terms.deadlines?.map(({ section }) => section) ?? [];
  return [null, ...sections].some((section) => isAcceptingWork(terms, now, 0, section));
}

export function deadlineFor(
  { until, deadlines }: Pick<AssignmentTerms, 'until' | 'deadlines'>,
  section: Section | null,
): number | null {
  return deadlines?.find((one) => one.section === section)?.until ?? until;
}

/** The sections' deadlines once this one has been set. Null restores the class's. */
export function deadlinesAfter(
  { assignments }: Assigning,
  { assignment, section, until }: { assignment: number; section: Section; until: number | null },
): readonly SectionDeadline[] {
  const others = assignments[assignment - 1]?.deadlines?.filter((one) => one.section !== section) ?? [];
  return until === null ? others : [...others, { section, until }];
}

export function attemptRefusal(
  state: Assigning,
  { assignment: number, role, lesson, at, isExpected, ...terms }: AttemptStart,
): 'unknown-assignment' | 'assignment-closed' | 'attempts-used' | 'no-such-seat' | null {
  const assignment = assignmentIn(state, number);
  const seats = assignment && seatsAt(assignment, lesson);
  if (assignment === null || seats === null) return 'unknown-assignment';
  if (!takesWork(assignment, at, terms)) return 'assignment-closed';
  if (!seats.includes(role)) return 'no-such-seat';
  return !isExpected && attemptsAt(state, number).length >= MAX_ATTEMPTS ? 'attempts-used' : null;
}

export function worksheetRefusal(
  state: HomeworkState,
  { assignment: number, person, at, isExpected, ...terms }: Omit<AttemptStart, 'role'>,
): 'unknown-assignment' | 'assignment-closed' | 'attempts-used' | null {
  const assignment = assignmentIn(state, number);
  if (assignment === null || !('task' in assignment)) return 'unknown-assignment';
  if (!takesWork(assignment, at, terms)) return 'assignment-closed';
  const sheets = state.worksheets.get(number);
  return !isExpected && !sheets?.has(person) && (sheets?.size ?? 0) >= MAX_ATTEMPTS ? 'attempts-used' : null;
}

/** The roles on offer. A worksheet's lesson has the one that the course gives it. Null if there is no such lesson. */
function seatsAt(assignment: Assignment, lesson: string | undefined): readonly LessonRole[] | null {
  if ('lesson' in assignment) return lesson === undefined ? assignment.lesson.seats : null;
  const item = findItem(lesson ?? null);
  return item?.kind === 'lesson' && contentsOf(assignment.task).items.includes(item.id)
    ? [roleInLesson(item.id)]
    : null;
}

/**
 * Picks the attempt to evict from a full assignment. Candidates are unfinished, or their player did nothing. The one
 * whose room has been empty longest is picked. `leftFor`: how long a room has been empty.
 */
export function attemptToEvict(
  state: Assigning,
  assignment: number,
  leftFor: (room: string) => number,
): Attempt | null {
  let spare: Attempt | null = null;
  let longest = 0;
  for (const attempt of attemptsAt(state, assignment)) {
    const { session, result, room } = attempt;
    const left = session !== null && (result === null || result.acted === false) ? leftFor(room) : 0;
    if (left > longest) {
      spare = attempt;
      longest = left;
    }
  }
  return spare;
}

export function worksheetsAt({ worksheets }: HomeworkState, assignment: number): readonly Worksheet[] {
  return [...(worksheets.get(assignment)?.values() ?? [])];
}

export function worksheetByToken(state: HomeworkState, assignment: number, tokenHash: string): Worksheet | null {
  return worksheetsAt(state, assignment).find(({ tokens }) => tokens.includes(tokenHash)) ?? null;
}

export function hasSharedBlueprint(state: HomeworkState, number: number): boolean {
  const assignment = assignmentIn(state, number);
  return assignment !== null && 'uniform' in assignment;
}

export function withTerms(
  { assignments }: HomeworkState,
  number: number,
  change: Partial<AssignmentTerms & { script: Lesson }>,
): Pick<HomeworkState, 'assignments'> {
  return { assignments: assignments.map((one, i) => (i + 1 === number ? { ...one, ...change } : one)) };
}

/** The puzzles and course items that homework and its drafts use. */
export function puzzlesInHomework({ assignments, drafts = [] }: HomeworkState): readonly string[] {
  const homework = [...assignments.filter(({ gone }) => !gone), ...drafts.map((one) => one.homework)];
  return homework.flatMap((one) => ('task' in one && one.task.kind !== 'own' ? contentsOf(one.task).items : []));
}

/** An assignment's marking scheme, as a field to pass on. */
export function assignmentScheme({ assignments }: HomeworkState, assignment: number): SchemeField {
  const { scheme } = assignments[assignment - 1] ?? {};
  return scheme === undefined ? {} : { scheme };
}

/** The instructor's own questions in an assignment. */
export function ownQuestionsOf({ assignments }: HomeworkState, number: number): readonly KeyedOwn[] {
  const assignment = assignments[number - 1];
  return assignment !== undefined && 'task' in assignment ? (assignment.questions ?? []) : [];
}

export function withAttempt(
  { attempts }: HomeworkState,
  room: string,
  change: Partial<Attempt>,
): HomeworkState['attempts'] {
  const attempt = attempts.get(room);
  return attempt === undefined ? attempts : withEntry(attempts, room, { ...attempt, ...change });
}
