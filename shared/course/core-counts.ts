/** The counts of each core item. `npm run bench -- course --write` rewrites them, so don't edit them by hand. */
import type { Counts } from './duration.ts';

export const CORE_COUNTS: Readonly<Partial<Record<string, Counts>>> = {
  replicas: { presses: 6, words: 183, filmSeconds: 0 },
  'accept-everything': { presses: 9, words: 260, filmSeconds: 7 },
  'first-order-wins': { presses: 9, words: 265, filmSeconds: 7 },
  'no-report': { presses: 3, words: 241, filmSeconds: 15 },
  'one-reply': { presses: 15, words: 329, filmSeconds: 8 },
  'no-promise': { presses: 13, words: 323, filmSeconds: 8 },
  'first-report': { presses: 17, words: 353, filmSeconds: 10 },
  'same-number': { presses: 6, words: 159, filmSeconds: 2 },
  'who-knows': { presses: 10, words: 225, filmSeconds: 0 },
  'memory-only': { presses: 14, words: 324, filmSeconds: 9 },
  'replicated-log': { presses: 10, words: 294, filmSeconds: 0 },
  exam: { presses: 7, words: 249, filmSeconds: 0 },
  workshop: { presses: 21, words: 501, filmSeconds: 53 },
};
