/** The counts of each core item. `npm run bench -- course --write` rewrites them, so don't edit them by hand. */
import type { Counts } from './duration.ts';

export const CORE_COUNTS: Readonly<Partial<Record<string, Counts>>> = {
  replicas: { presses: 6, words: 182, filmSeconds: 0 },
  'accept-everything': { presses: 10, words: 267, filmSeconds: 7 },
  'first-order-wins': { presses: 10, words: 267, filmSeconds: 7 },
  'no-report': { presses: 4, words: 248, filmSeconds: 14 },
  'one-reply': { presses: 16, words: 347, filmSeconds: 8 },
  'no-promise': { presses: 14, words: 319, filmSeconds: 8 },
  'first-report': { presses: 20, words: 396, filmSeconds: 10 },
  'same-number': { presses: 6, words: 159, filmSeconds: 2 },
  'who-knows': { presses: 10, words: 193, filmSeconds: 0 },
  'memory-only': { presses: 10, words: 284, filmSeconds: 9 },
  'replicated-log': { presses: 12, words: 318, filmSeconds: 0 },
  exam: { presses: 7, words: 233, filmSeconds: 0 },
  workshop: { presses: 14, words: 516, filmSeconds: 9 },
  'quiet-term': { presses: 8, words: 302, filmSeconds: 0 },
  'two-leaders': { presses: 10, words: 483, filmSeconds: 3 },
  'march-at-once': { presses: 8, words: 395, filmSeconds: 2 },
  'old-leader': { presses: 8, words: 417, filmSeconds: 4 },
  patchwork: { presses: 8, words: 462, filmSeconds: 5 },
  'empty-handed': { presses: 8, words: 400, filmSeconds: 4 },
  'longest-log': { presses: 7, words: 425, filmSeconds: 7 },
  'late-copy': { presses: 9, words: 448, filmSeconds: 5 },
  'figure-8': { presses: 9, words: 496, filmSeconds: 7 },
  'raft-and-paxos': { presses: 6, words: 482, filmSeconds: 0 },
};
