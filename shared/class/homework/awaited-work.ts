/** What a homework's deadlines mean for its marks: whose work is still awaited, and whether its keys are sealed. */
import { finalAt, type ClockGap } from '../base/clock-gaps.ts';
import type { Assignment } from './homework.ts';
import type { Section } from '../base/sections.ts';
import { assignmentIn } from './assignments.ts';
import { deadlineFor, isOpenForStudent, extensionOf } from './deadlines.ts';
import { recordsIn, type Register, type StudentRecord } from '../people/records/records.ts';
import { sectionOf } from '../people/sections.ts';
import type { HomeworkState } from './types.ts';

/** For this long after the clock has jumped ahead, a deadline that it has jumped over may turn out not to have passed. */
const DOUBT_MS = 24 * 60 * 60_000;

/** The assignment, if its keys are hidden for as long as anybody can answer. */
export function sealingAssignment(state: HomeworkState, number: number): Assignment | null {
  const assignment = assignmentIn(state, number);
  const task = assignment !== null && 'task' in assignment ? assignment.task : null;
  return task?.kind === 'own' && task.sealed ? assignment : null;
}

/** Whether students must not see this homework's keys and marks yet, because somebody may still answer. */
export function isSealed(state: HomeworkState, register: Register, number: number, now: number): boolean {
  const assignment = sealingAssignment(state, number);
  if (assignment === null) return false;
  const doubted = state.clockGaps?.filter((gap) => now < Math.min(gap.to + DOUBT_MS, finalAt(gap))) ?? [];
  const mayAnswer = (record: StudentRecord | null): boolean => {
    const extension = extensionOf(record, number);
    const section = record && sectionOf(state, register, record.id);
    const isOpenAt = (time: number): boolean => isOpenForStudent(assignment, time, extension, section);
    // A gap moves every deadline out of itself, so one that lies in it was set afterwards, perhaps by the right time.
    const hasSkipped = ({ from, to }: ClockGap): boolean => isOpenAt(from) && !isOpenAt(to);
    return isAwaited(assignment, now, extension, section) || doubted.some(hasSkipped);
  };
  return [null, ...recordsIn(register)].some(mayAnswer);
}

/** Whether a student's unfinished work is still blank, rather than 0. */
export function isAwaited(
  assignment: Assignment,
  now: number,
  extension: number | undefined,
  section: Section | null,
): boolean {
  const isLapsed = assignment.lapsed?.includes(Math.max(extension ?? 0, deadlineFor(assignment, section) ?? 0));
  return isLapsed === true || isOpenForStudent(assignment, now, extension, section);
}
