/** Looks up the attempts and worksheets that students have begun, and says whether another may begin. */
import type { Lesson } from '../../learning/lessons/lesson.ts';
import { findItem } from '../../learning/course/course.ts';
import { roleInLesson } from '../../learning/course/lesson-outlines.ts';
import type { LessonRole } from '../../learning/lessons/goals.ts';
import { memo, withEntry } from '../base/collections.ts';
import {
  contentsOf,
  MAX_ATTEMPTS,
  type Assignment,
  type Attempt,
  type AttemptStart,
  type Worksheet,
} from './homework.ts';
import type { Person } from '../base/people.ts';
import type { HomeworkState } from './types.ts';
import { isOpenForStudent } from './deadlines.ts';
import { assignmentIn } from './assignments.ts';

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

/** The lesson that an attempt plays and is marked by. Null on a worksheet, where a lesson is only passed or not. */
export function lessonOf({ assignments }: HomeworkState, { assignment: number, scripted }: Attempt): Lesson | null {
  const assignment = assignments[number - 1];
  if (assignment === undefined || 'task' in assignment) return null;
  return (scripted && assignment.script) ?? assignment.lesson;
}

export function attemptsAt({ attempts }: HomeworkState, assignment: number): readonly Attempt[] {
  return [...attempts.values()].filter((attempt) => attempt.assignment === assignment);
}

export function attemptRoomsOf({ attempts }: HomeworkState, who: readonly Person[]): readonly string[] {
  return [...attempts.values()].filter(({ person }) => who.includes(person)).map(({ room }) => room);
}

/** The people with attempts or worksheets at assignments that were not removed. `known`: from this state's snapshot. */
export function peopleIn(state: HomeworkState, known?: ReadonlySet<Person>): ReadonlySet<Person> {
  return PEOPLE([state.assignments, state.attempts, state.worksheets], () => known ?? findPeople(state));
}

const PEOPLE = memo<ReadonlySet<Person>>();

function findPeople(state: HomeworkState): ReadonlySet<Person> {
  // Include people whose homework was restarted, or they would lose their name and record.
  const seen = new Set(state.assignments.flatMap(({ gone, restarted = [] }) => (gone ? [] : restarted)));
  for (const [assignment, sheets] of state.worksheets) {
    if (assignmentIn(state, assignment) !== null) for (const person of sheets.keys()) seen.add(person);
  }
  for (const { assignment, person } of state.attempts.values()) if (assignmentIn(state, assignment)) seen.add(person);
  return seen;
}

/** This person's last attempt at an assigned lesson, or at this lesson of a worksheet. */
export function lastAttempt(
  { attemptRooms, attempts }: HomeworkState,
  assignment: number,
  who: Person,
  lesson?: string,
): Attempt | undefined {
  const rooms = attemptRooms.get(assignment)?.get(who) ?? [];
  return rooms.flatMap((room) => attempts.get(room) ?? []).findLast((attempt) => attempt.lesson === lesson);
}

export function attemptRefusal(
  state: HomeworkState,
  { assignment: number, role, lesson, at, isExpected, extension, section }: AttemptStart,
): 'unknown-assignment' | 'assignment-closed' | 'attempts-used' | 'no-such-seat' | null {
  const assignment = assignmentIn(state, number);
  const seats = assignment && seatsAt(assignment, lesson);
  if (assignment === null || seats === null) return 'unknown-assignment';
  if (!isOpenForStudent(assignment, at, extension, section)) return 'assignment-closed';
  if (!seats.includes(role)) return 'no-such-seat';
  return !isExpected && attemptsAt(state, number).length >= MAX_ATTEMPTS ? 'attempts-used' : null;
}

export function worksheetRefusal(
  state: HomeworkState,
  { assignment: number, person, at, isExpected, extension, section }: Omit<AttemptStart, 'role'>,
): 'unknown-assignment' | 'assignment-closed' | 'attempts-used' | null {
  const assignment = assignmentIn(state, number);
  if (assignment === null || !('task' in assignment)) return 'unknown-assignment';
  if (!isOpenForStudent(assignment, at, extension, section)) return 'assignment-closed';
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
 * Picks the attempt to evict from a full assignment. Candidates have ended without a move, so they are nobody's try. The one
 * whose room has been empty longest is picked. `leftFor`: how long a room has been empty.
 */
export function attemptToEvict(
  state: HomeworkState,
  assignment: number,
  leftFor: (room: string) => number,
): Attempt | null {
  let spare: Attempt | null = null;
  let longest = 0;
  for (const attempt of attemptsAt(state, assignment)) {
    const left = attempt.result?.acted === false ? leftFor(attempt.room) : 0;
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

export function withAttempt(
  { attempts }: HomeworkState,
  room: string,
  change: Partial<Attempt>,
): HomeworkState['attempts'] {
  const attempt = attempts.get(room);
  return attempt === undefined ? attempts : withEntry(attempts, room, { ...attempt, ...change });
}
