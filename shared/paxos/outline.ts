import type { Outline } from '../game/protocol.ts';
import { MAX_ARMIES, MIN_ARMIES, seatsOf } from '../game/seats.ts';
import type { PuzzleList } from '../puzzles/part.ts';
import type { Syllabus } from '../questions/part.ts';
import { CONCEPTS, MISCONCEPTIONS, OWN_GAME_TOPICS, RULE_CONCEPTS, TOPICS } from './questions/concepts.ts';
import { RULES } from './rules.ts';

export const outline = {
  id: 'paxos',
  armies: { least: MIN_ARMIES, most: MAX_ARMIES },
  seats: seatsOf,
  rules: RULES,
  concepts: CONCEPTS,
  topics: TOPICS,
  ownGameTopics: OWN_GAME_TOPICS,
  misconceptions: MISCONCEPTIONS,
  ruleConcepts: RULE_CONCEPTS,
  puzzles: [
    'accept-everything',
    'first-order-wins',
    'no-report',
    'one-reply',
    'no-promise',
    'first-report',
    'paxos',
    'paxos-stall',
    'memory-only',
    'count-copies',
  ],
  unbreakable: ['paxos'],
} as const satisfies Outline & Syllabus & PuzzleList;
