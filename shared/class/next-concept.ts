/** Chooses a student's next concept from the evidence so far: for predictions, and in the sets of earlier releases. */
import type { Concept } from '../questions/concepts.ts';
import { Dice } from '../game/dice.ts';
import { isUnanswered, type Evidence } from './evidence.ts';

/** The odds that a student misunderstands a concept, before any evidence. */
const PRIOR_ODDS = 1 / 5;
/** The chance of a miss with and without a misconception. Not every question on a concept exposes one. */
const MISS = { misunderstood: 0.6, understood: 0.08 };
/** Many moves are routine, so all the right moves on a concept together count for no more than this many answers. */
const RIGHT_MOVES = 1;

/**
 * Concepts without evidence come first, and then the one whose diagnosis is least certain. The `last` concept is not
 * repeated if there is another, because its explanation is still fresh. The seed breaks ties.
 */
export function nextConcept(
  concepts: readonly Concept[],
  evidence: readonly Evidence[],
  last: Concept | undefined,
  seed: string,
): Concept {
  const others = concepts.filter((concept) => concept !== last);
  const ranked = (others.length > 0 ? others : concepts).map((concept) => ({
    concept,
    doubt: doubtOf(evidence.filter((one) => one.concept === concept && !isUnanswered(one))),
  }));
  const most = Math.max(...ranked.map(({ doubt }) => doubt));
  return new Dice(seed).pick(ranked.filter(({ doubt }) => doubt === most)).concept;
}

/** The variance of "this concept is misunderstood" after Bayes' rule. It peaks where both answers are equally likely. */
function doubtOf(attempts: readonly Evidence[]): number {
  if (attempts.length === 0) return Infinity;
  const right = attempts.filter((one) => one.right && !one.helped);
  const moves = right.filter(({ source }) => source.kind === 'move').length;
  const hits = right.length - moves + Math.min(moves, RIGHT_MOVES);
  const odds =
    PRIOR_ODDS *
    (MISS.misunderstood / MISS.understood) ** (attempts.length - right.length) *
    ((1 - MISS.misunderstood) / (1 - MISS.understood)) ** hits;
  return 1 / (odds + 2 + 1 / odds);
}
