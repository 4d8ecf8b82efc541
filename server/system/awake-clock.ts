/**
 * A clock that leaves out the time in which the server stood still, as when a laptop sleeps. Nobody could move in that time,
 * so it must not make a player idle or run a countdown down.
 *
 * The system's monotonic clock runs on through sleep on some systems, and stands still on others. The wall clock always runs
 * on. So a standstill shows as a gap between two readings, which are otherwise never more than a heartbeat apart.
 */
import { every, type Clock, type HostDowntime } from '#shared/host/base/clock.ts';

const HEARTBEAT_MS = 1000;
/** A shorter gap may be a busy moment, and is too short to cost anybody a seat or a mark. */
const SHORTEST_STANDSTILL_MS = 5000;

export function awakeClock(system: Clock, wallTime: () => number): Clock {
  const listeners: ((standstill: HostDowntime) => void)[] = [];
  let lastTime = system.now();
  let lastWallTime = wallTime();
  let skipped = 0;

  /** Notifies the listeners later, because the caller may be in the middle of a decision that they must not interrupt. */
  function announce(standstill: HostDowntime): void {
    for (const listener of listeners) queueMicrotask(() => listener(standstill));
  }

  function now(): number {
    const time = system.now();
    const from = lastWallTime;
    const to = wallTime();
    if (time - lastTime >= SHORTEST_STANDSTILL_MS) skipped += time - lastTime;
    if (to - from >= SHORTEST_STANDSTILL_MS) announce({ from, to });
    lastTime = time;
    lastWallTime = to;
    return time - skipped;
  }

  function after(milliseconds: number, callback: () => void): () => void {
    const due = now() + milliseconds;
    const skippedBefore = skipped;
    let cancel = system.after(milliseconds, () => {
      const left = due - now();
      if (skipped === skippedBefore) callback();
      else cancel = after(left, callback);
    });
    return () => cancel();
  }

  every(system, HEARTBEAT_MS, now);
  return { ...system, now, after, onWaking: (listener) => void listeners.push(listener) };
}
