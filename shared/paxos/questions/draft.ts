/** A question as a form drafts it: candidate options, each already judged. This file checks a draft and completes it. */
import type { Pair } from '../letters.ts';
import type { Notebook } from '../notebook.ts';
import type { Concept, Misconception } from './concepts.ts';
import type { Conclusion } from './knowledge.ts';
import type { Choice, Position, Prompt, Question, Reason, Verdict, Witnesses } from './question.ts';
import type { Dice } from '../../game/dice.ts';

export interface Candidate {
  readonly choice: Choice;
  readonly right: boolean;
  /** What picking this option would show, if it is wrong. A wrong candidate without one is left out. */
  readonly misconception: Misconception | null;
}

export interface Draft {
  readonly prompt: Prompt;
  readonly position: Position;
  /** In order of preference. Of several that say the same, the first is used. */
  readonly candidates: readonly Candidate[];
  readonly reason: Reason;
  readonly witnesses?: Witnesses | null;
}

export type Form = (dice: Dice) => Draft;

const MAX_WRONG = 3;

/** Has `isRight` judge each choice. A form never says which of its choices is the key. */
export function judged<C extends Choice>(
  choices: readonly (readonly [C, Misconception | null])[],
  isRight: (choice: C) => boolean,
): readonly Candidate[] {
  return choices.map(([choice, misconception]) => ({ choice, misconception, right: isRight(choice) }));
}

/** A question with the options yes, no and "I can't tell". */
export function verdictDraft(
  prompt: Prompt,
  position: Position,
  { verdict: key, reason, witnesses }: Conclusion,
  misconceptions: Readonly<Record<Verdict, Misconception>>,
): Draft {
  const choices = (['yes', 'no', 'unknown'] as const).map(
    (verdict) => [{ kind: 'verdict', verdict }, misconceptions[verdict]] as const,
  );
  return { prompt, position, candidates: judged(choices, ({ verdict }) => verdict === key), reason, witnesses };
}

function usableIn({ candidates }: Draft): readonly (Candidate & { readonly id: string })[] {
  return candidates
    .filter(({ right, misconception }) => right || misconception !== null)
    .map((candidate) => ({ ...candidate, id: idOf(candidate.choice) }))
    .filter(({ id }, index, all) => all.findIndex((other) => other.id === id) === index);
}

/** A position from a real game may allow several answers, or none. */
export function hasOneKey(draft: Draft): boolean {
  return usableIn(draft).filter(({ right }) => right).length === 1;
}

export function questionOf(concept: Concept, draft: Draft, dice: Dice): Question {
  const { prompt, position, reason, witnesses = null } = draft;
  const usable = usableIn(draft);
  const [key, ...alsoRight] = usable.filter(({ right }) => right);
  if (key === undefined || alsoRight.length > 0) throw new Error(`${prompt.form} must have exactly one right option`);

  const wrong = usable.filter(({ right }) => !right).slice(0, MAX_WRONG);
  const offered = key.choice.kind === 'verdict' ? usable : dice.shuffled([key, ...wrong]);
  const misconceptions = Object.fromEntries(
    wrong.flatMap(({ id, misconception }) => (misconception === null ? [] : [[id, misconception]])),
  );
  return {
    concept,
    prompt,
    position,
    options: offered.map(({ id, choice }) => ({ id, ...choice })),
    key: key.id,
    explanation: { reason, misconceptions, witnesses },
  };
}

const pairId = (pair: Pair | null): string => (pair === null ? 'nothing' : `${pair.n}-${pair.value}`);
const notebookId = ({ promised, accepted }: Notebook): string => `${promised}-${pairId(accepted)}`;

function idOf(choice: Choice): string {
  switch (choice.kind) {
    case 'verdict':
      return choice.verdict;
    case 'count':
      return `count-${choice.count}`;
    case 'request':
      return choice.value === null ? `prepare-${choice.n}` : `accept-${choice.n}-${choice.value}`;
    case 'move':
      return `${choice.reply.kind}-${notebookId(choice.notebook)}`;
    case 'notebook':
      return `notebook-${notebookId(choice.notebook)}`;
    case 'report':
      return `report-${pairId(choice.accepted)}`;
    case 'time':
      return `time-${choice.value}`;
    case 'certainty':
      return choice.after;
    case 'any-time':
    case 'no-time':
      return choice.kind;
  }
}
