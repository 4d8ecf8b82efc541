/** Paxos's workshop: the course's finale, and three challenges that each lock one line to a choice that differs from Paxos. */
import type { Workshop } from '#shared/learning/puzzles/workshop.ts';
import { freshRounds } from './challenge.ts';
import { attackChallenge, CHOICES, lineAtFault, outageChallenge, TEXTBOOK, type Design } from './design.ts';
import { puzzles, type Types } from './model.ts';

export const WORKSHOP_DEMANDS = {
  workshop: { locked: {}, down: 1 },
  'one-acceptance': { locked: { quorum: '1' }, down: 0 },
  'never-raise': { locked: { raise: 'no' }, down: 1 },
  'trust-first': { locked: { value: 'first' }, down: 0 },
} as const;

export const workshop: Workshop<Types, Design> = {
  model: puzzles,
  textbook: TEXTBOOK,
  choices: CHOICES,
  demands: WORKSHOP_DEMANDS,
  attackOn: attackChallenge,
  outageOf: outageChallenge,
  freshRound(outage, from, down) {
    const rounds = freshRounds(outage, from, down);
    return rounds.find((round) => round.at(-1)?.chosen.length === 0) ?? rounds[0] ?? [];
  },
  lineAtFault,
};
