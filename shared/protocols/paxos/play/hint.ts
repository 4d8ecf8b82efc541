/** A hint: what the referee would find in an act before it is done, with the facts for a sentence. */
import { RULE_IDS, type RuleId } from '../rules.ts';
import type { Severity } from '#shared/engine/game/verdict.ts';

/** Each rule has a sentence of its name. A rule that can be broken in two ways has a second one. */
export const HINT_SENTENCES = [...RULE_IDS, 'G7_entry', 'G10_entry', 'O1_unprepared', 'O6_foreign'] as const;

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
