/** Runs deferred work in order, one item per frame. A slow phone can paint and handle input in between. */
const waiting = new Set<() => void>();
let running = false;

/** Lets the browser handle input, or paint, before the work continues. */
export const nextTask = (): Promise<unknown> => new Promise((resolve) => setTimeout(resolve));

const afterFrame = (): Promise<unknown> => new Promise((resolve) => requestAnimationFrame(() => setTimeout(resolve)));

async function run(): Promise<void> {
  running = true;
  // Tests that inspect the whole page wait until this attribute is gone.
  document.body.toggleAttribute('data-unfinished', true);
  while (waiting.size > 0) {
    await afterFrame();
    const [work] = waiting;
    if (work === undefined) break;
    waiting.delete(work);
    work();
  }
  document.body.toggleAttribute('data-unfinished', false);
  running = false;
}

/** Returns a function that cancels the work. */
export function queueForFrame(work: () => void): () => void {
  waiting.add(work);
  if (!running) void run();
  return () => void waiting.delete(work);
}
