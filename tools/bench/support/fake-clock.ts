/** A clock that stands still until it is moved. */
import type { Clock } from '#shared/host/base/clock.ts';

export interface FakeClock extends Clock {
  /** Lets time pass; whatever is due rings in order. */
  readonly advance: (milliseconds: number) => void;
  /** Lets time pass as it does for a suspended process: whatever is due rings late, at the next `advance`. */
  readonly jump: (milliseconds: number) => void;
}

export function fakeClock(): FakeClock {
  let now = 1000;
  /** The next one to ring is the last. */
  const timers: { readonly at: number; readonly ring: () => void }[] = [];
  return {
    now: () => now,
    soon: setImmediate,
    after: (milliseconds, ring) => {
      const timer = { at: now + Math.max(0, milliseconds), ring };
      timers.splice(timers.findLastIndex(({ at }) => at > timer.at) + 1, 0, timer);
      return () => {
        const index = timers.lastIndexOf(timer);
        if (index >= 0) timers.splice(index, 1);
      };
    },
    advance: (milliseconds) => {
      const end = now + milliseconds;
      for (let next = timers.at(-1); next !== undefined && next.at <= end; next = timers.at(-1)) {
        timers.pop();
        now = Math.max(now, next.at);
        next.ring();
      }
      now = end;
    },
    jump: (milliseconds) => void (now += milliseconds),
  };
}
