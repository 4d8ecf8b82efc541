/**
 * How long a test waits for a condition, in milliseconds. It is generous, so that a busy machine fails no test. To see a
 * failure sooner, set the environment variable: `PATIENCE_MS=5000 npm test -- FILE`.
 */
export const PATIENCE_MS = Number(process.env['PATIENCE_MS'] ?? 120_000);

/** A server waits as long: on a busy machine a test may compute for seconds, and answer no ping. */
const PATIENT_LIMITS = { pongMs: PATIENCE_MS, databaseMs: PATIENCE_MS, stopMs: PATIENCE_MS };

/** For the environment of a server that is otherwise the one that players get. */
export const PATIENT_SERVER = { LIMITS: JSON.stringify(PATIENT_LIMITS) };

/** A test asks faster than people do, and keeps the server busy enough to be paced like a flood. */
export const TEST_LIMITS = { ...PATIENT_LIMITS, requestsPerSecond: 10_000, requestsAtOnce: 10_000, busyShare: 1 };
