/** The columns of the gradebook, and the two marks in each. */
import type { Scope } from './activities.ts';

/** The two marks, either of which can be the `grade` column of an export. */
export const MARK_KINDS = ['understanding', 'participation'] as const;
export type MarkKind = (typeof MARK_KINDS)[number];

/** A column of the gradebook: `meeting_1`, `meeting_1_continued`, `homework_1` or `upload_1`. */
export type ColumnId = string;

export function uploadColumnId(number: number): ColumnId {
  return `upload_${number}`;
}

export function meetingColumnId(meeting: number): ColumnId {
  return `meeting_${meeting}`;
}

export function homeworkColumnId(assignment: number): ColumnId {
  return `homework_${assignment}`;
}

export const columnOfScope = (scope: Scope): ColumnId =>
  'meeting' in scope ? meetingColumnId(scope.meeting) : homeworkColumnId(scope.assignment);
