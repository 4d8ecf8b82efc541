/** What a homework's deadlines mean for its marks: whose work is still awaited, and whether its keys are sealed. */
import type { ClassState } from '../model/class.ts';
import type { Assignment } from '../model/homework.ts';
import type { Section } from '../model/sections.ts';
import { assignmentIn, deadlineFor, isAcceptingWork } from '../state/assignments.ts';
import { recordsIn, type Register, type StudentRecord } from '../students/records.ts';
import { sectionOf } from '../students/sections.ts';
import { homeworkColumnId } from './gradebook.ts';

export function extensionOf(record: StudentRecord | null, assignment: number): number | undefined {
  return record?.adjustments[homeworkColumnId(assignment)]?.until;
}

/** Whether students must not see this homework's keys and marks yet, because somebody may still answer. */
export function isSealed(state: ClassState, register: Register, number: number, now: number): boolean {
  const assignment = assignmentIn(state, number);
  if (assignment === null || !('task' in assignment) || assignment.task.kind !== 'own') return false;
  const mayAnswer = (record: StudentRecord | null): boolean =>
    isAcceptingWork(assignment, now, extensionOf(record, number), record && sectionOf(state, register, record.id));
  return assignment.task.sealed && [null, ...recordsIn(register)].some(mayAnswer);
}

/** Whether a student's unfinished work is still blank, rather than 0. */
export function isAwaited(
  assignment: Assignment,
  now: number,
  extension: number | undefined,
  section: Section | null,
): boolean {
  const isLapsed = assignment.lapsed?.includes(Math.max(extension ?? 0, deadlineFor(assignment, section) ?? 0));
  return isLapsed === true || isAcceptingWork(assignment, now, extension, section);
}
