const CHECK_MS = 500;
/** Browsers round both clocks, some to a tenth of a second. */
const TOLERANCE_MS = 500;

/**
 * Calls `listener` when the device may have slept, and returns a function that stops watching. Sleep stops timers and
 * `performance.now()`, but not the wall clock. Setting the wall clock looks the same, so the size of the gap says nothing
 * about the time that has passed: ask the server for that.
 */
export function onWakeFromSleep(listener: () => void): () => void {
  const gapNow = (): number => Date.now() - performance.now();
  let gap = gapNow();
  const timer = setInterval(() => {
    if (Math.abs(gapNow() - gap) < TOLERANCE_MS) return;
    gap = gapNow();
    listener();
  }, CHECK_MS);
  return () => clearInterval(timer);
}
