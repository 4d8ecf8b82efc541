/**
 * How long a test waits for what must come, in milliseconds. Only what never comes takes so long: a busy machine is slow,
 * not wrong.
 */
export const PATIENCE_MS = 120_000;

/** A test asks faster than people do. On a busy machine it may also compute for seconds, and answer no ping. */
export const TEST_LIMITS = {
  requestsPerSecond: 10_000,
  requestsAtOnce: 10_000,
  pongMs: PATIENCE_MS,
  databaseMs: PATIENCE_MS,
};
