/** The course's exam: what a protocol supplies to it, and an attempt as the browser stores it. */
import type { Item } from '#shared/learning/course/course.ts';
import { NEWEST_GENERATOR, type Question } from '#shared/learning/questions/question.ts';

export interface ExamEntry {
  readonly question: Question;
  /** The item of the course to revisit after a wrong answer, if there is one. */
  readonly taughtBy: Item['id'] | null;
}

/** The same arguments must always give the same questions, because an attempt stores nothing else about them. */
export type DrawExam = (seed: string, short: boolean) => readonly ExamEntry[];

export interface ExamAttempt {
  readonly seed: string;
  /** False for an attempt at the longer exam of earlier releases, which had a question on every concept. */
  readonly short: boolean;
  /** The ids of the picked options, in the order of the questions. */
  readonly answers: readonly string[];
  readonly submitted: boolean;
  /** The last answer's explanation is on screen, so a reload returns to it. */
  readonly isExplaining?: boolean;
}

export function newExamAttempt(): ExamAttempt {
  return { seed: `v${NEWEST_GENERATOR}:${Math.random()}`, short: true, answers: [], submitted: false };
}

/** Null if the text is not an attempt, or if its answers don't fit the questions that its seed gives today. */
export function parseExamAttempt(draw: DrawExam, text: string | null): ExamAttempt | null {
  try {
    const { seed, short, answers, submitted, isExplaining } = JSON.parse(text ?? '') as Record<
      keyof ExamAttempt,
      unknown
    >;
    if (typeof seed !== 'string' || !Array.isArray(answers)) return null;
    const questions = draw(seed, short === true).map(({ question }) => question);
    if (
      !answers.every((answer, at): answer is string => questions[at]?.options.some(({ id }) => id === answer) === true)
    )
      return null;
    const isComplete = answers.length === questions.length;
    return {
      seed,
      short: short === true,
      answers,
      submitted: submitted === true && isComplete,
      ...(isExplaining === true && answers.length > 0 && { isExplaining }),
    };
  } catch {
    return null;
  }
}
