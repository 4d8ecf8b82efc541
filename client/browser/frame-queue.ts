/** Work that can wait is done one piece a frame, in order. A slow phone paints and answers in between. */
const waiting = new Set<() => void>();
let running = false;

/** Lets the browser answer a press, or paint, before the work goes on. */
export const nextTask = (): Promise<unknown> => new Promise((resolve) => setTimeout(resolve));

const afterFrame = (): Promise<unknown> => new Promise((resolve) => requestAnimationFrame(() => setTimeout(resolve)));

async function run(): Promise<void> {
  running = true;
  // Whoever looks at the whole page waits for the end.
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

/** Returns what takes the work back. */
export function inOwnFrame(work: () => void): () => void {
  waiting.add(work);
  if (!running) void run();
  return () => void waiting.delete(work);
}
