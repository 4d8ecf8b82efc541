import { sidesOf, type Concept } from '#shared/learning/questions/concepts.ts';
import {
  generateQuestion,
  NEWEST_GENERATOR,
  versionedSeed,
  type Question,
  type QuestionSources,
} from '#shared/learning/questions/question.ts';

/** How many questions are drawn for each place in a set. */
const CANDIDATES = 12;

/** Picks a seed for each concept of a set, so that questions on one concept differ in wording, and in yes or no. */
export function variedSeeds(
  protocol: QuestionSources[number],
  concepts: readonly Concept[],
  random: () => number,
): readonly { readonly concept: Concept; readonly seed: string }[] {
  const asked: Question[] = [];
  const sideOf = ({ concept, key }: Question) => sidesOf([protocol], concept)?.ofOption(concept, key) ?? null;
  const repeatsOf = (question: Question): number => {
    const earlier = asked.filter(({ concept }) => concept === question.concept);
    const wordings = earlier.filter(({ prompt }) => prompt.form === question.prompt.form);
    const sides = earlier.filter((one) => sideOf(one) !== null && sideOf(one) === sideOf(question));
    return wordings.length + sides.length;
  };
  return concepts.map((concept) => {
    const candidates = Array.from({ length: CANDIDATES }, () => {
      const seed = versionedSeed(protocol, String(random()), NEWEST_GENERATOR);
      return { seed, question: generateQuestion([protocol], concept, seed) };
    });
    const { seed, question } = candidates.reduce((a, b) => (repeatsOf(b.question) < repeatsOf(a.question) ? b : a));
    asked.push(question);
    return { concept, seed };
  });
}
