/** A hint: what the referee would find in an act before it is done, with the facts for a sentence. */
import type { RuleId } from '../rules.ts';
import type { Severity } from '../../../engine/game/verdict.ts';

/** A rule that can be broken in two ways has one sentence for each way. */
export const HINT_SENTENCES = [
  ...(['G1', 'G2', 'G3', 'G4', 'G5', 'G6', 'G7', 'G7_entry', 'G8', 'G9', 'G10', 'G10_entry', 'G11'] as const),
  ...(['O1', 'O1_unprepared', 'O2', 'O3', 'O4', 'O5', 'O6', 'O6_foreign', 'O7', 'O8', 'X1', 'L1', 'L2'] as const),
  ...(['D1', 'D2', 'D3', 'D4'] as const),
] as const;

export type HintSentence = (typeof HINT_SENTENCES)[number];

export type HintFacts = Readonly<Record<string, string | number>>;

export interface Hint {
  readonly rule: RuleId;
  readonly severity: Severity;
  /** False if the finding depends on what others know, or on whether a letter is true. */
  readonly certain: boolean;
  /** The move is correct Paxos, only unusual. It is sent at once, and the hint follows. */
  readonly passes?: boolean;
  readonly sentence: HintSentence;
  /** The values that fill in the sentence. Those that don't apply to this act are 0 or empty. */
  readonly facts: HintFacts;
}
