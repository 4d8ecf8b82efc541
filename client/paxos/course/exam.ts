/** An attempt at the closing exam: one generated question for each concept. The seed is enough to restore them. */
import { CONCEPTS, type Concept } from '../../../shared/paxos/questions/concepts.ts';
import { generateQuestion } from '../../../shared/paxos/questions/generate.ts';
import type { Question } from '../../../shared/paxos/questions/question.ts';

export interface Attempt {
  readonly seed: string;
  /** The ids of the picked options, in the order of the questions. */
  readonly answers: readonly string[];
  readonly submitted: boolean;
}

/** The course item that teaches each concept. */
const TAUGHT_IN: Readonly<Record<Concept, string>> = {
  majorities: 'one-reply',
  promising: 'no-promise',
  accepting: 'one-general',
  reporting: 'no-report',
  choosing: 'why-highest',
  chosen: 'one-officer',
  knowing: 'no-general-knows',
  unreliable: 'count-copies',
  progress: 'paxos-stall',
};

/** The item to revisit after a wrong answer. Unreliable memory and unreliable letters are taught apart. */
export function revisitFor({ concept, prompt }: Question): string {
  return prompt.form === 'notebook-before-promise' ? 'memory-only' : TAUGHT_IN[concept];
}

export function questionsOf(seed: string): readonly Question[] {
  return CONCEPTS.map((concept) => generateQuestion(concept, seed));
}

/** Null if the text is not an attempt, or if its answers don't fit the questions that its seed gives today. */
export function attemptIn(text: string | null): Attempt | null {
  try {
    const { seed, answers, submitted } = JSON.parse(text ?? '') as Record<keyof Attempt, unknown>;
    if (typeof seed !== 'string' || !Array.isArray(answers)) return null;
    const questions = questionsOf(seed);
    if (
      !answers.every((answer, at): answer is string => questions[at]?.options.some(({ id }) => id === answer) === true)
    )
      return null;
    return { seed, answers, submitted: submitted === true && answers.length === questions.length };
  } catch {
    return null;
  }
}
