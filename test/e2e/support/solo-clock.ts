/** Drives the time of a solo game. Its host runs in a worker, which Playwright's own clock doesn't reach. */
import type { Page } from '@playwright/test';

/** Runs in the worker. Stops its clock, and returns a way to advance it. Timers without a delay still ring by themselves. */
function stopClock(): (milliseconds: number) => Promise<void> {
  const set = setTimeout;
  const clear = clearTimeout;
  const timers = new Set<{ at: number; ring: () => void }>();
  let now = Math.ceil(performance.now());
  performance.now = () => now;
  self.clearTimeout = (timer) => timers.delete(timer) || clear(timer);
  self.setTimeout = (ring, delay = 0) => {
    if (delay === 0) return set(ring);
    const timer = { at: now + delay, ring };
    timers.add(timer);
    return timer;
  };
  // The host tells the page of an event once it is stored, and time must not run ahead of that.
  let storing = 0;
  const begin = Reflect.get(IDBDatabase.prototype, 'transaction');
  IDBDatabase.prototype.transaction = function (...args) {
    const transaction = begin.apply(this, args);
    storing += 1;
    for (const end of ['complete', 'abort']) transaction.addEventListener(end, () => (storing -= 1));
    return transaction;
  };
  return async (milliseconds) => {
    const end = now + milliseconds;
    const due = () => [...timers].sort((a, b) => a.at - b.at).find(({ at }) => at < end);
    for (let timer = due(); timer !== undefined; timer = due()) {
      timers.delete(timer);
      now = timer.at;
      timer.ring();
    }
    now = end;
    do await new Promise((resolve) => set(resolve));
    while (storing > 0);
  };
}

/** Starts a lesson in which time stands still, for the page and for its host. Returns a way to let time pass. */
export async function startOnStoppedClock(page: Page, id: string): Promise<(milliseconds: number) => Promise<void>> {
  await page.clock.install();
  // A lesson's page starts the worker before its game.
  const [worker] = await Promise.all([page.waitForEvent('worker'), page.goto(`/lessons/${id}`)]);
  const advance = await worker.evaluateHandle(stopClock);
  await page.clock.pauseAt(Date.now() + 600_000);
  await page.getByRole('button', { name: 'Start', exact: true }).click();
  await page.getByRole('timer').waitFor();
  return async (milliseconds) => {
    await page.clock.fastForward(milliseconds);
    await advance.evaluate((run, by) => run(by), milliseconds);
  };
}
