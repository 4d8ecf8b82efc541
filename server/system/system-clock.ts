import { performance } from 'node:perf_hooks';
import type { Clock } from '#shared/host/base/clock.ts';

/** The longest delay that setTimeout accepts. */
const LONGEST = 2 ** 31 - 1;

/** Monotonic, so that changing the system time never moves a messenger. */
export const systemClock: Clock = {
  now: () => performance.now(),
  after: (milliseconds, callback) => {
    const timer = setTimeout(callback, Math.min(LONGEST, Math.max(0, milliseconds)));
    return () => {
      clearTimeout(timer);
    };
  },
  soon: setImmediate,
  busy: () => performance.eventLoopUtilization().active,
};

/** Milliseconds since 1970. The system time can change, so use this only for dates, ages and expiry. */
export function wallTime(): number {
  return Date.now();
}

/** Wall-clock time for people and file names: `2026-01-31 23:59:59`, in the server's time zone. */
export function wallDate(): string {
  return new Date(wallTime()).toLocaleString('sv');
}

/** For libraries and protocols that take a date. */
export function dateOf(at: number): Date {
  return new Date(at);
}

/** A stored time for people, to the minute and in UTC: `2026-01-31 23:59`. */
export function utcMinute(at: number): string {
  return new Date(at).toISOString().slice(0, 16).replace('T', ' ');
}
