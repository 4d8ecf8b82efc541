/** The clocks of this machine. */
import { performance } from 'node:perf_hooks';
import type { Clock } from '../../shared/host/base/clock.ts';

/** setTimeout takes no more. */
const LONGEST = 2 ** 31 - 1;

/** Monotonic, so that a clock that somebody sets never moves a messenger. */
export const systemClock: Clock = {
  now: () => performance.now(),
  after: (milliseconds, ring) => {
    const timer = setTimeout(ring, Math.min(LONGEST, Math.max(0, milliseconds)));
    return () => {
      clearTimeout(timer);
    };
  },
  soon: setImmediate,
};

/**
 * Milliseconds since 1970, by the clock on the wall, which anybody may set. It says when a game was played, how old what is
 * kept is and when a link to a replay ends. It decides nothing else.
 */
export function wallTime(): number {
  return Date.now();
}

/** The same for people and in names of files: `2026-01-31 23:59:59`, in the server's own zone. */
export function wallDate(): string {
  return new Date(wallTime()).toLocaleString('sv');
}
