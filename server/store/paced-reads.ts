/** Limits the number of concurrent log reads, so that a commit does not wait behind all of them. */
import type { Clock } from '#shared/host/base/clock.ts';
import { charsBeingRead } from '#shared/host/base/time-slicing.ts';
import type { ServerStore } from '#shared/host/base/store.ts';

const AT_ONCE = 4;

/** `most`: no new read starts while more than this many characters are still being processed. */
export function pacingReads(store: ServerStore, clock: Pick<Clock, 'soon'>, most: number): ServerStore {
  const waiting: (() => void)[] = [];
  let free = AT_ONCE;
  return {
    ...store,
    read: async (stream, after) => {
      if (free > 0) free -= 1;
      else await new Promise<void>((go) => waiting.push(go));
      try {
        while (charsBeingRead(clock) > most)
          await new Promise<void>((go) => {
            clock.soon(go);
          });
        return await store.read(stream, after);
      } finally {
        const next = waiting.shift();
        if (next === undefined) free += 1;
        else next();
      }
    },
  };
}
