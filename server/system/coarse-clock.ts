/**
 * A clock whose long timers fire together, on a grid. In a class, most events come from timers, such as a letter's arrival
 * or a bot's move. Each would otherwise wake the server and make a commit of its own.
 */
import type { Clock } from '#shared/host/base/clock.ts';

const STEP_MS = 100;

/** The timers that fire at one point of the grid. */
interface Step {
  readonly timers: Set<{ readonly callback: () => void }>;
  readonly cancel: () => void;
}

/** A timer of at least two steps is up to one step late. A game's events keep their due times, so no record changes. */
export function coarseClock(system: Clock): Clock {
  const steps = new Map<number, Step>();

  function stepAt(time: number): Step {
    const known = steps.get(time);
    if (known !== undefined) return known;
    const timers: Step['timers'] = new Set();
    const cancel = system.after(time - system.now(), () => {
      steps.delete(time);
      // A callback may cancel a later timer of this step, which the loop then skips.
      for (const { callback } of timers) callback();
    });
    steps.set(time, { timers, cancel });
    return { timers, cancel };
  }

  function after(milliseconds: number, callback: () => void): () => void {
    if (milliseconds < 2 * STEP_MS) return system.after(milliseconds, callback);
    const time = Math.ceil((system.now() + milliseconds) / STEP_MS) * STEP_MS;
    const { timers, cancel } = stepAt(time);
    const timer = { callback };
    timers.add(timer);
    return () => {
      if (!timers.delete(timer) || timers.size > 0) return;
      cancel();
      steps.delete(time);
    };
  }

  return { ...system, after };
}
