/** Keeps a student who always presses the same button from getting all the questions on a concept right. */
import type { Outlined } from '../../engine/game/outline.ts';
import { sidesOf, type Concept } from '../../learning/questions/concepts.ts';

/** The first generator whose quizzes do so. */
export const BOTH_SIDES_FROM = 3;

/** The questions on one concept in a quiz, or in one run of right answers towards mastering it. */
export interface ConceptSeries {
  readonly concept: Concept;
  /** The keys of those that have been asked, and how many are still to come. */
  readonly keys: readonly string[];
  readonly left: number;
}

/** Whether the series may go on with a question that has this key. Its order stays open for as long as possible. */
export function keepsBothSides(protocols: Outlined, { concept, keys, left }: ConceptSeries, key: string): boolean {
  const sides = sidesOf(protocols, concept);
  const asked = keys.map((one) => sides?.ofOption(concept, one));
  const missing = (sides?.needed[concept] ?? []).filter((side) => !asked.includes(side));
  if (missing.length >= left) return missing.slice(-left).some((side) => side === sides?.ofOption(concept, key));
  return left > 1 || keys.length === 0 || keys.some((one) => one !== key);
}
