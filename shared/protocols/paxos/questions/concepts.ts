/** The concepts that the course teaches, the misconceptions about each, and the concept behind each rule. */
import type { RuleId } from '../rules.ts';

export const CONCEPTS = [
  'majorities',
  'promising',
  'accepting',
  'reporting',
  'choosing',
  'chosen',
  'knowing',
  'unreliable',
  'progress',
] as const;
export type Concept = (typeof CONCEPTS)[number];

export const OWN_GAME_TOPICS = ['is-chosen', 'is-open', 'two-generals'] as const;

/** What a question can be about: a concept, either half of `unreliable`, or the player's own position in a running game. */
export const TOPICS = [...CONCEPTS, 'counting', 'memory', ...OWN_GAME_TOPICS] as const;
export type Topic = (typeof TOPICS)[number];

/** Every wrong option stands for one of these. */
export const MISCONCEPTIONS = {
  'minority-is-enough': 'majorities',
  'majority-is-not-enough': 'majorities',
  'majorities-may-miss': 'majorities',
  'majorities-coincide': 'majorities',
  'promise-is-final': 'promising',
  'promise-binds-value': 'promising',
  'lower-may-be-promised': 'promising',
  'rejection-is-recorded': 'promising',
  'value-never-changes': 'accepting',
  'accepting-keeps-promise': 'accepting',
  'lower-may-be-accepted': 'accepting',
  'report-promised-number': 'reporting',
  'report-nothing': 'reporting',
  'report-first': 'reporting',
  'report-unaccepted': 'reporting',
  'own-value': 'choosing',
  'most-frequent': 'choosing',
  'last-delivered': 'choosing',
  'first-delivered': 'choosing',
  'numbers-add-up': 'chosen',
  'everyone-must-accept': 'chosen',
  'promises-are-votes': 'chosen',
  'chosen-can-change': 'chosen',
  'accepted-is-chosen': 'knowing',
  'silence-means-no': 'knowing',
  'sent-is-received': 'knowing',
  'nothing-is-certain': 'knowing',
  'open-until-chosen': 'knowing',
  'first-proposal-wins': 'knowing',
  'one-more-confirmation': 'knowing',
  'more-messengers': 'knowing',
  'duplicates-count': 'unreliable',
  'old-promises-count': 'unreliable',
  'memory-is-enough': 'unreliable',
  'promise-erases-vote': 'unreliable',
  'duel-is-unsafe': 'progress',
  'duel-is-deadlock': 'progress',
  'always-terminates': 'progress',
  'low-retry-helps': 'progress',
  'retry-skips-prepare': 'progress',
} as const satisfies Record<string, Concept>;
export type Misconception = keyof typeof MISCONCEPTIONS;

export const RULE_CONCEPTS: Readonly<Record<RuleId, Concept>> = {
  G1: 'promising',
  G2: 'unreliable',
  G3: 'accepting',
  G4: 'reporting',
  G5: 'reporting',
  G6: 'reporting',
  G7: 'accepting',
  G8: 'unreliable',
  G9: 'accepting',
  G10: 'unreliable',
  G11: 'promising',
  O1: 'majorities',
  O2: 'unreliable',
  O3: 'choosing',
  O4: 'choosing',
  O5: 'choosing',
  O6: 'progress',
  O7: 'chosen',
  O8: 'knowing',
  X1: 'knowing',
  L1: 'promising',
  L2: 'promising',
  D1: 'promising',
  D2: 'accepting',
  D3: 'progress',
  D4: 'choosing',
};

export const RULE_BELIEFS = {
  G1: ['lower-may-be-promised'],
  G2: ['memory-is-enough'],
  G3: ['lower-may-be-accepted'],
  G4: ['report-nothing'],
  G5: ['report-first', 'report-promised-number', 'report-unaccepted'],
  G6: ['report-unaccepted'],
  G8: ['memory-is-enough'],
  G9: ['accepting-keeps-promise'],
  G10: ['promise-erases-vote', 'rejection-is-recorded'],
  L1: ['promise-is-final', 'promise-binds-value', 'value-never-changes'],
  O1: ['minority-is-enough'],
  O2: ['duplicates-count', 'old-promises-count'],
  O3: ['own-value'],
  O4: ['most-frequent', 'last-delivered', 'first-delivered'],
} as const satisfies Partial<Record<RuleId, readonly Misconception[]>>;

/** Refusing an accept is a decision about accepting. */
export const REPLY_CONCEPTS = { L1: { accept: 'accepting' }, L2: { accept: 'accepting' } } as const;

export function conceptOfRule(rule: RuleId): Concept {
  return RULE_CONCEPTS[rule];
}
