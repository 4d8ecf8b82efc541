/** Processor time that is measured: long enough for the system to give others their turns. */
const SAMPLE_MS = 200;
/** Timeouts leave room for a machine that is so many times slower. */
const SLACK = 2;

/**
 * By how many times a timeout must grow on this machine just now; 1 on a quiet one.
 * It is for timeouts that a test needs to run out. All others get `PATIENCE_MS`.
 */
export function measureSlowness(): number {
  const start = performance.now();
  const before = process.cpuUsage();
  const usedMs = (): number => {
    const { user, system } = process.cpuUsage(before);
    return (user + system) / 1000;
  };
  while (usedMs() < SAMPLE_MS);
  return Math.max(1, Math.floor((performance.now() - start) / SAMPLE_MS / SLACK));
}
