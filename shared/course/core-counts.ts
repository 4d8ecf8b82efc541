/** The counts of each core item. `npm run bench -- course --write` rewrites them, so don't edit them by hand. */
import type { Counts } from './duration.ts';

export const CORE_COUNTS: Readonly<Partial<Record<string, Counts>>> = {
  replicas: { presses: 6, words: 173, filmSeconds: 0 },
  'accept-everything': { presses: 9, words: 247, filmSeconds: 7 },
  'first-order-wins': { presses: 9, words: 247, filmSeconds: 7 },
  'no-report': { presses: 3, words: 229, filmSeconds: 15 },
  'one-reply': { presses: 15, words: 321, filmSeconds: 8 },
  'no-promise': { presses: 13, words: 310, filmSeconds: 8 },
  'first-report': { presses: 19, words: 378, filmSeconds: 10 },
  'same-number': { presses: 6, words: 144, filmSeconds: 2 },
  'who-knows': { presses: 10, words: 190, filmSeconds: 0 },
  'memory-only': { presses: 9, words: 255, filmSeconds: 9 },
  'replicated-log': { presses: 12, words: 314, filmSeconds: 0 },
  exam: { presses: 7, words: 237, filmSeconds: 0 },
  workshop: { presses: 21, words: 520, filmSeconds: 54 },
};
