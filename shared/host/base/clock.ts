/** Time as rooms and classes use it. A server, a browser and a test each bring their own clock. */
export interface Clock {
  /** Monotonic milliseconds. Changing the wall clock does not move any messenger. Only differences are meaningful. */
  readonly now: () => number;
  /** Calls `callback` once after the delay. Returns a function that cancels the timer. */
  readonly after: (milliseconds: number, callback: () => void) => () => void;
  /** Calls `run` in the next turn of the event loop, after the input of the current turn. */
  readonly soon: (run: () => void) => void;
  /** Milliseconds that the event loop has spent working rather than waiting. If omitted, it is taken to be 0. */
  readonly busy?: () => number;
  /** Calls `listener` after each downtime. A clock that has this leaves downtime out of `now` and `after`. */
  readonly onWaking?: (listener: (standstill: HostDowntime) => void) => void;
}

/** A time in which the host did not run, in milliseconds since 1970. */
export interface HostDowntime {
  readonly from: number;
  readonly to: number;
}

/** Calls `callback` at this interval. Returns a function that stops it. */
export function every(clock: Clock, milliseconds: number, callback: () => void): () => void {
  const tick = (): void => {
    cancel = clock.after(milliseconds, tick);
    callback();
  };
  let cancel = clock.after(milliseconds, tick);
  return () => cancel();
}
