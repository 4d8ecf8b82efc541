/** The questions of a pause, and counts of their grades. */
import type { GuessGrade, GuessGrades } from './model.ts';

export const QUESTIONS = ['chosen', 'value', 'open', 'known'] as const;
export type Question = (typeof QUESTIONS)[number];

/** Counts per question: answers given, right answers, and lucky guesses. */
export interface GradeCounts {
  readonly given: Readonly<Record<Question, number>>;
  readonly right: Readonly<Record<Question, number>>;
  readonly lucky: Readonly<Record<Question, number>>;
}

export function countGrades(all: readonly GuessGrades[]): GradeCounts {
  const count = (is: (grade: GuessGrade) => boolean) =>
    Object.fromEntries(QUESTIONS.map((one) => [one, all.filter((grades) => is(grades[one])).length])) as Record<
      Question,
      number
    >;
  return {
    given: count((grade) => grade !== null),
    right: count((grade) => grade === 'right'),
    lucky: count((grade) => grade === 'lucky'),
  };
}
