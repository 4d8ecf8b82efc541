import type { Outline } from '../../engine/game/outline.ts';
import {
  CONCEPTS,
  MISCONCEPTIONS,
  OWN_GAME_TOPICS,
  REPLY_CONCEPTS,
  RULE_BELIEFS,
  RULE_CONCEPTS,
  TOPICS,
} from './questions/concepts.ts';
import { MAX_ARMIES, MIN_ARMIES, proposersOf, seatsOf } from '../../engine/game/seats.ts';
import { RULES } from './rules.ts';
import { SETTINGS } from './settings.ts';
import { SIDES } from './questions/sides.ts';

export const outline = {
  id: 'paxos',
  instanceField: 'fort',
  canRetry: true,
  hasCunning: true,
  armies: { least: MIN_ARMIES, most: MAX_ARMIES },
  seats: seatsOf,
  settings: SETTINGS,
  deal: ({ armies, wishes }: { readonly armies: number; readonly wishes: readonly string[] }) => ({
    wishes: Object.fromEntries(proposersOf(armies).map((officer, i) => [officer, wishes[i] ?? '06:00'])),
  }),
  story: { scenes: ['one-after-another', 'crossing', 'stubborn-officer'], seats: ['P1', 'P2', 'A1', 'A2', 'A3'] },
  nights: ['rivals', 'lost-proposal', 'stragglers', 'raid', 'red-army'],
  redNight: 'red-army',
  rules: RULES,
  classLengths: [20, 50, 90],
  syllabus: {
    concepts: CONCEPTS,
    core: ['promising', 'accepting', 'choosing'],
    topics: TOPICS,
    ownGameTopics: OWN_GAME_TOPICS,
    misconceptions: MISCONCEPTIONS,
    ruleConcepts: RULE_CONCEPTS,
    ruleBeliefs: RULE_BELIEFS,
    replyConcepts: REPLY_CONCEPTS,
    sides: SIDES,
  },
  puzzles: [
    'accept-everything',
    'first-order-wins',
    'no-report',
    'one-reply',
    'no-promise',
    'first-report',
    'same-number',
    'paxos',
    'paxos-stall',
    'memory-only',
    'count-copies',
    'late-promise',
    'reused-number',
    'unraised-promise',
  ],
  workshops: ['workshop', 'one-acceptance', 'never-raise', 'trust-first'],
  exam: 'exam',
  classPuzzles: [
    'accept-everything',
    'first-order-wins',
    'no-report',
    'one-reply',
    'no-promise',
    'first-report',
    'paxos-stall',
    'memory-only',
    'count-copies',
  ],
  refutes: {
    'accept-everything': 'lower-may-be-accepted',
    'first-order-wins': 'value-never-changes',
    'no-report': 'own-value',
    'one-reply': 'minority-is-enough',
    'no-promise': 'lower-may-be-accepted',
    'first-report': 'first-delivered',
    'same-number': 'numbers-add-up',
    'paxos-stall': 'always-terminates',
    'memory-only': 'memory-is-enough',
    'count-copies': 'duplicates-count',
    'late-promise': 'old-promises-count',
    'reused-number': 'memory-is-enough',
    'unraised-promise': 'accepting-keeps-promise',
  },
} as const satisfies Outline;

export type StoryId = (typeof outline.story.scenes)[number];
