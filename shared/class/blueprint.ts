/** The concepts of a graded set of questions. Everybody who takes the set gets the same ones, in the same order. */
import { isCore, type Concept } from '../questions/concepts.ts';

/** A core concept is asked about this many times as often as another. */
const CORE_WEIGHT = 3;

/**
 * Each round has every core concept and then the next third of the others. `turn` counts from 0 and shifts those others,
 * so that short sets cover them all over a term.
 */
export function blueprint(concepts: readonly Concept[], size: number, turn: number): readonly Concept[] {
  const core = concepts.filter(isCore);
  const others = concepts.filter((concept) => !isCore(concept));
  const othersBefore = (round: number): number => Math.round((round * others.length) / CORE_WEIGHT);
  const rounds = Array.from(
    { length: core.length > 0 ? Math.ceil(size / core.length) : size * CORE_WEIGHT },
    (_, i) => {
      const [from, to] = [othersBefore(turn + i), othersBefore(turn + i + 1)];
      return [...core, ...Array.from({ length: to - from }, (_, k) => others[(from + k) % others.length] ?? [])].flat();
    },
  );
  return rounds.flat().slice(0, size);
}

/** The same, except that the last repeats give way to concepts that would be missing, if the set has room for all. */
export function coveringBlueprint(concepts: readonly Concept[], size: number, turn: number): readonly Concept[] {
  const planned = blueprint(concepts, size, turn);
  const missing = [...new Set(concepts)].filter((concept) => !planned.includes(concept));
  const repeats = [...planned.keys()].filter((i) => planned.findIndex((one) => one === planned[i]) < i);
  if (missing.length === 0 || repeats.length < missing.length) return planned;
  const replaced = repeats.slice(-missing.length);
  return planned.map((concept, i) => missing[replaced.indexOf(i)] ?? concept);
}
