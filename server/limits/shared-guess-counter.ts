/**
 * Each server counts guesses for itself, so nobody waits for the database. Where several servers share one, each also adds there what
 * was guessed wrong, and learns what all of them have counted. While the database is away, each counts alone.
 */
import { Pool, type QueryConfig } from 'pg';
import { RateLimiterPostgres } from 'rate-limiter-flexible';
import { hashOf } from '../system/random-ids.ts';
import { TEN_MINUTES } from './consume-quota.ts';
import type { Limits } from './limits.ts';

/** Adds one. Resolves to what all servers have counted, or 0 where nobody knows. */
export type SharedGuessCounter = (key: string) => Promise<number>;

export function sharedGuessCounter(database: string, { databaseMs }: Pick<Limits, 'databaseMs'>): SharedGuessCounter {
  const pool = new Pool({
    connectionString: database,
    max: 1,
    connectionTimeoutMillis: 2 * databaseMs,
    query_timeout: databaseMs,
    allowExitOnIdle: true,
    application_name: 'three-armies',
  });
  pool.on('error', () => undefined);
  const limiter = new RateLimiterPostgres({
    // Without the names that it gives its statements: not every pooler between here and the database keeps them.
    storeClient: { query: ({ text, values }: QueryConfig) => pool.query(text, values) },
    storeType: 'pool',
    schemaName: 'three_armies',
    tableName: 'guesses',
    tableCreated: true,
    points: 1,
    duration: TEN_MINUTES,
  });
  return (key) =>
    // It has an address in it. The hash hides that from a glance, not from a search: see SECURITY.md.
    limiter.penalty(hashOf(key)).then(
      ({ consumedPoints }) => consumedPoints,
      () => 0,
    );
}
