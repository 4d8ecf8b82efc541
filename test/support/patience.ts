/**
 * How long a test waits for what must come, in milliseconds. Only what never comes takes so long: a busy machine is slow,
 * not wrong.
 */
export const PATIENCE_MS = 120_000;

/** A server waits as long: on a busy machine a test may compute for seconds, and answer no ping. */
const PATIENT_LIMITS = { pongMs: PATIENCE_MS, databaseMs: PATIENCE_MS, stopMs: PATIENCE_MS };

/** For the environment of a server that is otherwise the one that players get. */
export const PATIENT_SERVER = { LIMITS: JSON.stringify(PATIENT_LIMITS) };

/** A test asks faster than people do. */
export const TEST_LIMITS = { ...PATIENT_LIMITS, requestsPerSecond: 10_000, requestsAtOnce: 10_000 };
