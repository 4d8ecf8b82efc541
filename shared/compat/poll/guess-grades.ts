/** The questions of a pause, and counts of their grades. */
import type { GuessGrade, GuessGrades } from './model.ts';

export const POLL_QUESTIONS = ['chosen', 'value', 'open', 'known'] as const;
export type PollQuestion = (typeof POLL_QUESTIONS)[number];

export interface GradeCounts {
  readonly given: Readonly<Record<PollQuestion, number>>;
  readonly right: Readonly<Record<PollQuestion, number>>;
  readonly lucky: Readonly<Record<PollQuestion, number>>;
}

export function countGrades(all: readonly GuessGrades[]): GradeCounts {
  const count = (is: (grade: GuessGrade) => boolean) =>
    Object.fromEntries(POLL_QUESTIONS.map((one) => [one, all.filter((grades) => is(grades[one])).length])) as Record<
      PollQuestion,
      number
    >;
  return {
    given: count((grade) => grade !== null),
    right: count((grade) => grade === 'right'),
    lucky: count((grade) => grade === 'lucky'),
  };
}
