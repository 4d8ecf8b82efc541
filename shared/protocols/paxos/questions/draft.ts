/** Checks and completes a draft: a question whose candidate options have each been judged right or wrong. */
import {
  buildOptions,
  usable,
  verdicts,
  type Candidate as AnyCandidate,
} from '#shared/learning/questions/candidates.ts';
import type { Pair } from '../letters.ts';
import type { Notebook } from '../notebook.ts';
import type { Concept, Misconception } from './concepts.ts';
import type { Conclusion } from './knowledge.ts';
import type { Choice, PaxosSeatPosition, Prompt, Question, Reason, WitnessPair } from './question.ts';
import type { YesNoUnknown } from '#shared/learning/questions/candidates.ts';
import type { Dice } from '#shared/engine/game/dice.ts';

export type Candidate = AnyCandidate<Choice, Misconception>;

export interface Draft {
  readonly prompt: Prompt;
  readonly position: PaxosSeatPosition;
  /** In order of preference. Of several that say the same, the first is used. */
  readonly candidates: readonly Candidate[];
  readonly reason: Reason;
  readonly witnesses?: WitnessPair | null;
}

export type DraftGenerator = (dice: Dice, version: number) => Draft;

export function yesNoDraft(
  prompt: Prompt,
  position: PaxosSeatPosition,
  { verdict: key, reason, witnesses }: Conclusion,
  misconceptions: Readonly<Record<YesNoUnknown, Misconception>>,
): Draft {
  return { prompt, position, candidates: verdicts(key, misconceptions), reason, witnesses };
}

export function withoutOption(draft: Draft, misconception: Misconception): Draft {
  return { ...draft, candidates: draft.candidates.filter((one) => one.misconception !== misconception) };
}

/** Whether exactly one option is right. A position from a real game may allow several answers, or none. */
export function hasOneKey({ candidates }: Draft): boolean {
  return usable(candidates, idOf).filter(({ right }) => right).length === 1;
}

export function questionOf(concept: Concept, draft: Draft, dice: Dice): Question {
  const { prompt, position, candidates, reason, witnesses = null } = draft;
  const { options, key, misconceptions } = buildOptions(candidates, idOf, dice);
  return { concept, prompt, position, options, key, explanation: { reason, misconceptions, witnesses } };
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
