/** An attempt at the course's exam, as the browser stores it. The seed is enough to restore its questions. */
import { CONCEPTS } from '../../../shared/paxos/questions/concepts.ts';
import { generateQuestion } from '../../../shared/paxos/questions/generate.ts';
import type { Question } from '../../../shared/paxos/questions/question.ts';
import { examQuestions } from './exam-questions.ts';

export interface Attempt {
  readonly seed: string;
  /** False for an attempt at the longer exam of earlier releases, which had a question on each of nine concepts. */
  readonly short: boolean;
  /** The ids of the picked options, in the order of the questions. */
  readonly answers: readonly string[];
  /** The score has been added to the student's progress. */
  readonly submitted: boolean;
}

export function newAttempt(): Attempt {
  return { seed: String(Math.random()), short: true, answers: [], submitted: false };
}

export function questionsOf(seed: string, short: boolean): readonly Question[] {
  return short ? examQuestions(seed) : CONCEPTS.map((concept) => generateQuestion(concept, seed));
}

/** Null if the text is not an attempt, or if its answers don't fit the questions that its seed gives today. */
export function attemptIn(text: string | null): Attempt | null {
  try {
    const { seed, short, answers, submitted } = JSON.parse(text ?? '') as Record<keyof Attempt, unknown>;
    if (typeof seed !== 'string' || !Array.isArray(answers)) return null;
    const questions = questionsOf(seed, short === true);
    if (
      !answers.every((answer, at): answer is string => questions[at]?.options.some(({ id }) => id === answer) === true)
    )
      return null;
    const isComplete = answers.length === questions.length;
    return { seed, short: short === true, answers, submitted: submitted === true && isComplete };
  } catch {
    return null;
  }
}
