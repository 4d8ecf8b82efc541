/**
 * The measured counts from which each core item's duration is estimated. `npm run bench -- course --write` rewrites them,
 * so don't edit them by hand.
 */
import type { EffortCounts } from './duration.ts';

export const CORE_COUNTS: Readonly<Partial<Record<string, EffortCounts>>> = {
  replicas: { presses: 7, words: 194, filmSeconds: 0 },
  'accept-everything': { presses: 10, words: 230, filmSeconds: 4 },
  'first-order-wins': { presses: 10, words: 242, filmSeconds: 3 },
  'no-report': { presses: 4, words: 173, filmSeconds: 11 },
  'one-reply': { presses: 16, words: 320, filmSeconds: 4 },
  'no-promise': { presses: 14, words: 267, filmSeconds: 3 },
  'first-report': { presses: 20, words: 410, filmSeconds: 4 },
  'same-number': { presses: 6, words: 172, filmSeconds: 3 },
  'who-knows': { presses: 15, words: 203, filmSeconds: 0 },
  'memory-only': { presses: 10, words: 270, filmSeconds: 4 },
  paxos: { presses: 5, words: 138, filmSeconds: 0 },
  workshop: { presses: 14, words: 524, filmSeconds: 7 },
  'last-seat': { presses: 4, words: 111, filmSeconds: 0 },
  'quiet-term': { presses: 8, words: 184, filmSeconds: 0 },
  'two-leaders': { presses: 12, words: 307, filmSeconds: 1 },
  'split-vote': { presses: 9, words: 166, filmSeconds: 0 },
  'march-at-once': { presses: 8, words: 280, filmSeconds: 1 },
  'old-leader': { presses: 10, words: 306, filmSeconds: 1 },
  patchwork: { presses: 8, words: 322, filmSeconds: 1 },
  'log-repair': { presses: 8, words: 130, filmSeconds: 0 },
  'empty-handed': { presses: 10, words: 281, filmSeconds: 1 },
  'longest-log': { presses: 14, words: 397, filmSeconds: 1 },
  'late-copy': { presses: 9, words: 320, filmSeconds: 1 },
  'figure-8': { presses: 9, words: 318, filmSeconds: 1 },
  'two-endings': { presses: 11, words: 201, filmSeconds: 0 },
  'raft-workshop': { presses: 13, words: 573, filmSeconds: 10 },
};
