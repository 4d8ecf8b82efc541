/** Opens the store in PostgreSQL. On failure, returns a message with the cause and a fix. */
import { Pool, type PoolConfig } from 'pg';
import type { Log } from '../../shared/host/base/deps.ts';
import { LOG_VERSION } from '../../shared/host/base/log-version.ts';
import type { Store } from '../../shared/host/base/store.ts';
import { prepareTables } from './postgres-schema.ts';
import { postgresStore, TYPES } from './postgres-store.ts';

const READERS = 4;

/** Advice, by the error codes of Node and PostgreSQL, or by the message of an error without a code. */
const TROUBLES: readonly (readonly [RegExp, sentence: string])[] = [
  [/^(ENOTFOUND|EAI_AGAIN)/, 'The host name could not be resolved. Check it in DATABASE_URL.'],
  [
    /^(ECONNREFUSED|ECONNRESET|ENOENT|ETIMEDOUT|EHOSTUNREACH|ENETUNREACH)|timeout/,
    'The connection failed. Start PostgreSQL, or check the host and port in DATABASE_URL.',
  ],
  [/^28P01|password/, 'The password is wrong or missing. Correct it in DATABASE_URL.'],
  [
    /^28000/,
    'This user is not allowed to connect from this host. Check the user in DATABASE_URL, or allow it in pg_hba.conf.',
  ],
  [/^3D000/, 'The database does not exist. Create it: createdb NAME'],
  [/^42501/, 'This user is not allowed to create tables. Grant the privilege: GRANT CREATE ON DATABASE name TO user'],
  [/^25006/, 'The database is read-only. Point DATABASE_URL at the primary, not a replica.'],
  [/^53300/, 'PostgreSQL has too many connections. Raise max_connections: each Three Armies server uses six.'],
  [/does not support SSL/, 'The database server does not support TLS. Enable it, or remove sslmode from DATABASE_URL.'],
  [
    /^(DEPTH_ZERO_SELF_SIGNED_CERT|SELF_SIGNED_CERT_IN_CHAIN|UNABLE_TO_\w+|CERT_\w+|ERR_TLS_CERT\w+)/,
    'The TLS certificate could not be verified. Add its CA certificate to DATABASE_URL: sslrootcert=/some/file.crt',
  ],
];

/** Describes the database without revealing the password. */
export function nameOf(address: string): string {
  const { hostname, port, pathname, searchParams } = new URL(address);
  const host = hostname || searchParams.get('host') || 'localhost';
  return `the database ${pathname.slice(1) || 'named after the user'} at ${host}${port && `:${port}`}`;
}

/** Builds the error message for the operator. */
function troubleWith(address: string, error: unknown): string {
  const { code = '', message } = error as { readonly code?: string; readonly message: string };
  const known = TROUBLES.find(([signs]) => signs.test(code || message) || signs.test(message));
  return `Cannot store games in ${nameOf(address)}.\n${known?.[1] ?? message}`;
}

export interface DatabaseOptions {
  /** The newest log version that this server can read. */
  readonly version?: number;
  /** See `databaseMs` in the limits. A dead connection is silent, so the caller times out and tries another one. */
  readonly databaseMs: number;
}

export async function openDatabase(
  address: string,
  log: Pick<Log, 'warn'>,
  { version = LOG_VERSION, databaseMs }: DatabaseOptions,
): Promise<Store | string> {
  const poolOf = (max: number, query_timeout: number): Pool => {
    const config: PoolConfig = { connectionString: address, max, query_timeout, types: TYPES };
    const pool = new Pool({
      ...config,
      connectionTimeoutMillis: 2 * databaseMs,
      keepAlive: true,
      application_name: 'three-armies',
    });
    // Handles errors of idle connections. The next query gets another connection.
    pool.on('error', (error) => {
      log.warn({ error }, 'lost a database connection');
    });
    // Handles errors of connections in use, whose queries also reject. An unhandled error would end the process.
    pool.on('connect', (client) => client.on('error', () => undefined));
    return pool;
  };
  const writing = poolOf(1, databaseMs);
  const reading = poolOf(READERS, 20 * databaseMs);
  try {
    // Uses the read pool: a migration may take longer than a commit, and waits for other servers' migrations.
    const client = await reading.connect();
    try {
      await prepareTables(client);
    } finally {
      client.release(true);
    }
    return postgresStore({ writing, reading }, version);
  } catch (error) {
    await Promise.all([writing.end(), reading.end()]);
    return troubleWith(address, error);
  }
}
