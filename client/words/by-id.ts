/** The words for the ids of rules, concepts, puzzles and steps. test/tooling/messages.test.ts checks that none is missing. */
import type { RuleId } from '../../shared/game/verdict.ts';
import { m } from '../i18n/generated/messages.js';

/** An id without a message stands for itself. */
function wordsFor(id: string, key: string): string {
  return key in m ? m[key as 'title']() : id;
}

/** `done`: what the player did. `right`: what to do instead. `why`: the reason for the rule. */
export function ruleWords(rule: RuleId, aspect: 'name' | 'done' | 'right' | 'why' = 'name'): string {
  return wordsFor(rule, `rule_${rule}_${aspect}`);
}

export const conceptWords = (concept: string): string => wordsFor(concept, `concept_${concept}`);

export const puzzleTitle = (id: string): string => wordsFor(id, `puzzle_${id.replaceAll('-', '_')}_title`);

export const stepName = (kind: string): string => wordsFor(kind, `plan_${kind.replaceAll('-', '_')}`);
