/** Reports on a long stage of the first start. Plain JavaScript with no dependencies: it runs before they exist. */

const EVERY_MS = 15_000;

/**
 * Says that the stage has begun, that it is still running, and how long it took. It writes to stderr, so that a script's
 * own output stays clean.
 * @param {string} stage
 * @param {() => Promise<number>} run Resolves to an exit code.
 */
export async function withProgress(stage, run) {
  const start = performance.now();
  const seconds = () => Math.round((performance.now() - start) / 1000);
  console.error(`${stage}…`);
  const timer = setInterval(() => console.error(`  still running after ${seconds()} s`), EVERY_MS);
  const code = await run().finally(() => clearInterval(timer));
  console.error(`  ${code === 0 ? 'done in' : 'failed after'} ${seconds()} s`);
  return code;
}
