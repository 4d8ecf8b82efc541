/** Which concepts a set of questions asks about. Everybody who takes a graded set gets the same ones, in the same order. */
import { Dice } from '../../engine/game/dice.ts';
import type { Outlined } from '../../engine/game/outline.ts';
import { isCore, type Concept } from '../../learning/questions/concepts.ts';
import { isUnanswered, type Evidence } from './evidence.ts';

/** A core concept is asked about this many times as often as another. */
const CORE_WEIGHT = 3;

/**
 * Each round has every core concept and then the next third of the others. `turn` counts from 0 and shifts those others,
 * so that short sets cover them all over a term.
 */
export function conceptBlueprint(
  protocols: Outlined,
  concepts: readonly Concept[],
  size: number,
  turn: number,
): readonly Concept[] {
  const core = concepts.filter((concept) => isCore(protocols, concept));
  const others = concepts.filter((concept) => !isCore(protocols, concept));
  const othersBefore = (round: number): number => Math.round((round * others.length) / CORE_WEIGHT);
  const rounds = Array.from(
    { length: core.length > 0 ? Math.ceil(size / core.length) : size * CORE_WEIGHT },
    (_, i) => {
      const from = othersBefore(turn + i);
      const to = othersBefore(turn + i + 1);
      return [...core, ...Array.from({ length: to - from }, (_, k) => others[(from + k) % others.length] ?? [])].flat();
    },
  );
  return rounds.flat().slice(0, size);
}

/** Like `conceptBlueprint`, but replaces the last repeats with concepts that would be missing, if the set has room for all. */
export function coveringBlueprint(
  protocols: Outlined,
  concepts: readonly Concept[],
  size: number,
  turn: number,
): readonly Concept[] {
  const planned = conceptBlueprint(protocols, concepts, size, turn);
  const missing = [...new Set(concepts)].filter((concept) => !planned.includes(concept));
  const repeats = [...planned.keys()].filter((i) => planned.findIndex((one) => one === planned[i]) < i);
  if (missing.length === 0 || repeats.length < missing.length) return planned;
  const replaced = repeats.slice(-missing.length);
  return planned.map((concept, i) => missing[replaced.indexOf(i)] ?? concept);
}

/** The odds that a student misunderstands a concept, before any evidence. */
const PRIOR_ODDS = 1 / 5;
/** The chance of a miss with and without a misconception. Not every question on a concept exposes one. */
const MISS = { misunderstood: 0.6, understood: 0.08 };
/** Many moves are routine, so all the right moves on a concept together count for no more than this many answers. */
const RIGHT_MOVES = 1;

/**
 * Adapts to one student, in the sets of earlier releases.
 * Concepts without evidence come first, and then the one whose diagnosis is least certain. The `last` concept is not
 * repeated if there is another, because its explanation is still fresh. The seed breaks ties.
 */
export function nextAdaptiveConcept(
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
