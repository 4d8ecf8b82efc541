/** Explains a rule, or a hint about a move, to a player. */
import type { RuleId } from '#shared/engine/game/verdict.ts';
import type { Params } from '#shared/messages/format.ts';
import { messageFor } from './by-id.ts';

/** `done`: what the player did. `right`: what to do instead. `why`: the reason for the rule. */
export function ruleExplanation(rule: RuleId, aspect: 'done' | 'right' | 'why'): string {
  return messageFor(`rule_${rule}_${aspect}`) ?? rule;
}

export function hintWords({ sentence, facts }: { readonly sentence: string; readonly facts: Params }): string {
  return messageFor(`remark_${sentence}`, facts) ?? sentence;
}
