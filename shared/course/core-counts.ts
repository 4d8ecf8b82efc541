/** The counts of each core item. `npm run bench -- course --write` rewrites them, so don't edit them by hand. */
import type { Counts } from './duration.ts';

export const CORE_COUNTS: Readonly<Partial<Record<string, Counts>>> = {
  replicas: { presses: 6, words: 174, filmSeconds: 0 },
  'accept-everything': { presses: 9, words: 251, filmSeconds: 7 },
  'first-order-wins': { presses: 9, words: 256, filmSeconds: 7 },
  'no-report': { presses: 3, words: 232, filmSeconds: 15 },
  'one-reply': { presses: 15, words: 320, filmSeconds: 8 },
  'no-promise': { presses: 13, words: 314, filmSeconds: 8 },
  'first-report': { presses: 17, words: 344, filmSeconds: 10 },
  'same-number': { presses: 6, words: 150, filmSeconds: 2 },
  'who-knows': { presses: 10, words: 216, filmSeconds: 0 },
  'memory-only': { presses: 14, words: 300, filmSeconds: 9 },
  'replicated-log': { presses: 10, words: 290, filmSeconds: 0 },
  exam: { presses: 7, words: 238, filmSeconds: 0 },
  workshop: { presses: 21, words: 494, filmSeconds: 53 },
};
