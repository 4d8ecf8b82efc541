/** The store in PostgreSQL. Where that cannot be, a sentence says why, and what to do. */
import { Pool, type PoolConfig } from 'pg';
import type { Log } from '../../shared/host/base/deps.ts';
import { LOG_VERSION } from '../../shared/host/base/log-version.ts';
import type { Store } from '../../shared/host/base/store.ts';
import { prepareTables } from './postgres-schema.ts';
import { postgresStore, TYPES } from './postgres-store.ts';

const READERS = 4;

/** By the codes of Node and of PostgreSQL, or by the words of what has no code. */
const TROUBLES: readonly (readonly [RegExp, sentence: string])[] = [
  [/^(ENOTFOUND|EAI_AGAIN)/, 'No machine has this name. Look for a mistake in DATABASE_URL.'],
  [
    /^(ECONNREFUSED|ECONNRESET|ENOENT|ETIMEDOUT|EHOSTUNREACH|ENETUNREACH)|timeout/,
    'Nobody answers there. Start PostgreSQL, or correct the host and the port in DATABASE_URL.',
  ],
  [/^28P01|password/, 'The password is wrong or missing. Correct it in DATABASE_URL.'],
  [/^28000/, 'This user may not connect from here. Correct the user in DATABASE_URL, or allow it in pg_hba.conf.'],
  [/^3D000/, 'There is no such database. Make it: createdb NAME'],
  [/^42501/, 'This user may not make tables there. Give it the right: GRANT CREATE ON DATABASE name TO user'],
  [/^25006/, 'That is a copy that can only be read. Name the main server in DATABASE_URL.'],
  [/^53300/, 'It has no connection left. Allow more of them: each server takes six.'],
  [/does not support SSL/, 'It knows no TLS. Set it up there, or leave sslmode out of DATABASE_URL.'],
  [
    /^(DEPTH_ZERO_SELF_SIGNED_CERT|SELF_SIGNED_CERT_IN_CHAIN|UNABLE_TO_\w+|CERT_\w+|ERR_TLS_CERT\w+)/,
    'Its certificate is not known here. Add the file of whoever signed it to DATABASE_URL: sslrootcert=/some/file.crt',
  ],
];

/** Without the password. */
export function nameOf(address: string): string {
  const { hostname, port, pathname, searchParams } = new URL(address);
  const host = hostname || searchParams.get('host') || 'localhost';
  return `the database ${pathname.slice(1) || 'of this user'} at ${host}${port && `:${port}`}`;
}

/** In words, for whoever started the server. */
function troubleWith(address: string, error: unknown): string {
  const { code = '', message } = error as { readonly code?: string; readonly message: string };
  const known = TROUBLES.find(([signs]) => signs.test(code || message) || signs.test(message));
  return `The games cannot be kept in ${nameOf(address)}.\n${known?.[1] ?? message}`;
}

export interface DatabaseOptions {
  /** Of the logs that this server can read. */
  readonly version?: number;
  /** The limit of this name. A dead line says nothing: who waits for it gives up, and tries another. */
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
    // Of a connection that nobody uses just now. Whoever asks next gets another one.
    pool.on('error', (error) => {
      log.warn({ error }, 'a connection to the database is gone');
    });
    // Of one that is in use. Its query is rejected as well. An error without a listener would end the process.
    pool.on('connect', (client) => client.on('error', () => undefined));
    return pool;
  };
  const writing = poolOf(1, databaseMs);
  const reading = poolOf(READERS, 20 * databaseMs);
  try {
    // This may take longer than a commit, and waits for others who do the same.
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
