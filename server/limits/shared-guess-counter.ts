/**
 * Shares the counts of wrong guesses between servers that use one database. Each server also counts locally, so no
 * request waits for the database. While the database is down, each server uses only its local count.
 */
import { Pool, type QueryConfig } from 'pg';
import { RateLimiterPostgres } from 'rate-limiter-flexible';
import { hashToken } from '../system/random-ids.ts';
import { TEN_MINUTES_S } from './consume-quota.ts';
import type { Limits } from './limits.ts';

/** Adds one. Resolves to the total of all servers, or to 0 if the total is unknown. */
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
    // Drops the library's prepared statement names, because some connection poolers do not support them.
    storeClient: { query: ({ text, values }: QueryConfig) => pool.query(text, values) },
    storeType: 'pool',
    schemaName: 'three_armies',
    tableName: 'guesses',
    tableCreated: true,
    points: 1,
    duration: TEN_MINUTES_S,
  });
  return (key) =>
    // The key contains an address. The hash hides it from casual view, but not from brute force: see SECURITY.md.
    limiter.penalty(hashToken(key)).then(
      ({ consumedPoints }) => consumedPoints,
      () => 0,
    );
}
