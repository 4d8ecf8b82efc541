/** The usual sizes of homework with generated questions. */
import type { Concept } from '../../learning/questions/concepts.ts';
import { STREAK_LIMITS, type Task } from './homework.ts';
import { MAX_SET_QUESTIONS } from '../evidence/quiz.ts';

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
