/** Looks up a class's assignments and drafts. */
import type { Lesson } from '../../learning/lessons/lesson.ts';
import { questionStepIndexes } from '../../learning/lessons/scene-questions.ts';
import { contentsOf, type Assignment, type AssignmentTerms, type HomeworkDraft } from './homework.ts';
import type { Person } from '../base/people.ts';
import type { HomeworkState } from './types.ts';
import type { SchemeField } from '../evidence/mark-pair.ts';
import type { InstructorQuestion } from '../base/questions.ts';

export function draftIn({ drafts = [] }: HomeworkState, id: number | undefined): HomeworkDraft | undefined {
  return drafts.find((one) => one.id === id)?.homework;
}

export function homeworkCount({ assignments, drafts = [] }: HomeworkState): number {
  return assignments.filter(({ gone }) => !gone).length + drafts.length;
}

/** Null if the assignment does not exist or was removed. */
export function assignmentIn({ assignments }: HomeworkState, number: number): Assignment | null {
  const found = assignments[number - 1];
  return found === undefined || found.gone ? null : found;
}

export function isRestarted({ assignments }: HomeworkState, assignment: number, who: Person): boolean {
  return assignments[assignment - 1]?.restarted?.includes(who) ?? false;
}

export function questionCount(lesson: Lesson): number {
  return (lesson.scene === undefined ? (lesson.questions ?? []) : questionStepIndexes(lesson.scene)).length;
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
export function ownQuestionsOf({ assignments }: HomeworkState, number: number): readonly InstructorQuestion[] {
  const assignment = assignments[number - 1];
  return assignment !== undefined && 'task' in assignment ? (assignment.questions ?? []) : [];
}
