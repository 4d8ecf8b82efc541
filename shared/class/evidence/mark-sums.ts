/** The arithmetic of every mark. Marks are computed here, so a sum that a page shows is the mark's own. */
import type { Concept } from '../../learning/questions/concepts.ts';
import type { GradePart } from './mark-pair.ts';

/** What a wrong attempt costs. With four options, random guesses then add up to nothing. */
const PENALTY = 1 / 3;

/** First attempts. Those that are neither right nor wrong earn nothing. */
export interface Tally {
  readonly asked: number;
  readonly right: number;
  readonly wrong: number;
}

/** `concept` is null for an instructor's questions that name none. */
type ConceptTally = Tally & { readonly concept: Concept | null };

/** One calculation, and the mark from 0 to 100 that it gives. Where there are several, each uses the one before. */
export type MarkSum = { readonly mark: number } & (
  | ({ readonly kind: 'answers'; readonly blanksCost: boolean } & Tally)
  | { readonly kind: 'incomplete'; readonly answered: number; readonly asked: number }
  | { readonly kind: 'concepts'; readonly concepts: readonly ConceptTally[] }
  | { readonly kind: 'share'; readonly mean: number; readonly answered: number; readonly asked: number }
  | { readonly kind: 'mastery'; readonly mastered: number; readonly concepts: number }
  | { readonly kind: 'tasks'; readonly passed: number; readonly tasks: number; readonly exam: number | null }
  | { readonly kind: 'activities'; readonly done: number; readonly offered: number; readonly excused: number }
  /** The single grade of the oldest releases. */
  | { readonly kind: 'points'; readonly parts: readonly GradePart[] }
);

export function answersSum(tally: Tally, blanksCost: boolean): MarkSum {
  const { asked, right, wrong } = tally;
  const penalised = blanksCost ? asked - right : wrong;
  return { kind: 'answers', ...tally, blanksCost, mark: percent(right - PENALTY * penalised, asked) };
}

/** Concepts weigh the same, so routine moves on one can't outweigh the others. */
export function conceptsSum(concepts: readonly ConceptTally[]): MarkSum {
  const points = concepts.reduce((sum, { right, wrong, asked }) => sum + (right - PENALTY * wrong) / asked, 0);
  return { kind: 'concepts', concepts, mark: percent(points, concepts.length) };
}

/** Scales the mean of the concepts by the share of the questions that were answered. */
export function shareSum(mean: number, answered: number, asked: number): MarkSum {
  return { kind: 'share', mean, answered, asked, mark: Math.round((mean * answered) / asked) };
}

export function masterySum(mastered: number, concepts: number): MarkSum {
  return { kind: 'mastery', mastered, concepts, mark: percent(mastered, concepts) };
}

/** `exam`: the mark for the questions, which together weigh as much as one task. Null if there are none. */
export function tasksSum(passed: number, tasks: number, exam: number | null): MarkSum {
  const mark = Math.round((100 * passed + (exam ?? 0)) / (exam === null ? tasks : tasks + 1));
  return { kind: 'tasks', passed, tasks, exam, mark };
}

/** `offered` leaves out the activities that are `excused`. */
export function activitiesSum(done: number, offered: number, excused: number): MarkSum {
  return { kind: 'activities', done, offered, excused, mark: percent(done, offered) };
}

export function resultOf(sums: readonly MarkSum[]): number {
  return sums.at(-1)?.mark ?? 0;
}

export function percent(part: number, whole: number): number {
  return whole === 0 ? 0 : Math.max(0, Math.round((100 * part) / whole));
}
