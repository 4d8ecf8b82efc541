/** Turns the candidate answers that a question template (a "form") has drafted into the question's options and answer key. */
import type { Dice } from '../../engine/game/dice.ts';

export interface Candidate<Choice, Misconception> {
  readonly choice: Choice;
  readonly right: boolean;
  /** The misconception that picking this option would reveal. A wrong candidate without one is left out. */
  readonly misconception: Misconception | null;
}

interface Offer<Choice, Misconception> {
  readonly options: readonly (Choice & { readonly id: string })[];
  readonly key: string;
  readonly misconceptions: Readonly<Record<string, Misconception>>;
}

export type YesNoUnknown = 'yes' | 'no' | 'unknown';

const MAX_WRONG = 3;

/** Marks each choice as right or wrong with `isRight`, so that a template never hard-codes its answer key. */
export function judged<const Choice, const Misconception>(
  choices: readonly (readonly [Choice, Misconception | null])[],
  isRight: (choice: Choice) => boolean,
): readonly Candidate<Choice, Misconception>[] {
  return choices.map(([choice, misconception]) => ({ choice, misconception, right: isRight(choice) }));
}

export function verdicts<Misconception>(
  key: YesNoUnknown,
  misconceptions: Readonly<Record<YesNoUnknown, Misconception>>,
): readonly Candidate<{ readonly kind: 'verdict'; readonly verdict: YesNoUnknown }, Misconception>[] {
  return judged(
    (['yes', 'no', 'unknown'] as const).map((verdict) => [{ kind: 'verdict', verdict }, misconceptions[verdict]]),
    ({ verdict }) => verdict === key,
  );
}

/** Filters the candidates that can be offered. Of several with the same content, the first is used. */
export function usable<Choice, Misconception>(
  candidates: readonly Candidate<Choice, Misconception>[],
  idOf: (choice: Choice) => string,
): readonly (Candidate<Choice, Misconception> & { readonly id: string })[] {
  return candidates
    .filter(({ right, misconception }) => right || misconception !== null)
    .map((candidate) => ({ ...candidate, id: idOf(candidate.choice) }))
    .filter(({ id }, index, all) => all.findIndex((other) => other.id === id) === index);
}

/** The candidates are in order of preference. Verdicts keep their order, and other options are shuffled. */
export function buildOptions<Choice extends { readonly kind: string }, Misconception>(
  candidates: readonly Candidate<Choice, Misconception>[],
  idOf: (choice: Choice) => string,
  dice: Dice,
): Offer<Choice, Misconception> {
  const all = usable(candidates, idOf);
  const [key, ...alsoRight] = all.filter(({ right }) => right);
  if (key === undefined || alsoRight.length > 0) {
    throw new Error(`exactly one of these options must be right: ${all.map(({ id }) => id).join(', ')}`);
  }
  const wrong = all.filter(({ right }) => !right).slice(0, MAX_WRONG);
  const offered = key.choice.kind === 'verdict' ? all : dice.shuffled([key, ...wrong]);
  return {
    options: offered.map(({ id, choice }) => ({ id, ...choice })),
    key: key.id,
    misconceptions: Object.fromEntries(
      wrong.flatMap(({ id, misconception }) => (misconception === null ? [] : [[id, misconception]])),
    ),
  };
}
