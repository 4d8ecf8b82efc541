/** Opens the store in PostgreSQL. On failure, returns a message with the cause and a fix. */
import { Pool } from 'pg';
import type { Log } from '#shared/host/base/deps.ts';
import { LOG_VERSION } from '#shared/host/base/log-version.ts';
import type { ServerStore } from '#shared/host/base/store.ts';
import { damageLogger } from './correct-row.ts';
import { prepareTables } from './postgres-schema.ts';
import { postgresStore, PG_TYPE_PARSERS } from './postgres-store.ts';

const READERS = 4;

/** Advice for the operator. Each pattern is tried on the error's code, a space and its message. The first match wins. */
const ADVICE: readonly (readonly [RegExp, sentence: string])[] = [
  [
    /^E[A-Z]+ .*, (open '|read$)/,
    'A TLS certificate or key file could not be read. Check sslrootcert, sslcert and sslkey in DATABASE_URL.',
  ],
  [/^ERR_OSSL/, 'The client certificate or its key is invalid. Check sslcert and sslkey in DATABASE_URL.'],
  [/^(ENOTFOUND|EAI_AGAIN)/, 'The host name could not be resolved. Check it in DATABASE_URL.'],
  [
    /^(ECONNREFUSED|ECONNRESET|ENOENT|ETIMEDOUT|EHOSTUNREACH|ENETUNREACH)|^ .*timeout/,
    'The connection failed. Start PostgreSQL, or check the host and port in DATABASE_URL.',
  ],
  [/^57P03/, 'PostgreSQL is starting up, shutting down or recovering. Try again in a moment.'],
  [/^28P01|^ .*password/, 'The password is wrong or missing. Correct it in DATABASE_URL.'],
  [
    /^(28000|08P01) .*(no encryption|SSL off|SSL required|insecure)/,
    'PostgreSQL refused a connection without TLS. Add ?sslmode=verify-full to DATABASE_URL. If it does not use TLS, allow this user and host in pg_hba.conf.',
  ],
  [
    /^28\w+ .*certificate/,
    'PostgreSQL requires a valid client certificate for this user. Set sslcert and sslkey in DATABASE_URL.',
  ],
  [
    /^28000 role /,
    'This user does not exist or may not log in. Correct it in DATABASE_URL, or create it: createuser NAME',
  ],
  [
    /^28000/,
    'This user is not allowed to connect from this host. Check the user in DATABASE_URL, or allow it in pg_hba.conf.',
  ],
  [/^3D000/, 'The database does not exist. Create it: createdb NAME'],
  [
    /^42501 .*database "/,
    'This user may not connect to the database. Grant the privilege: GRANT CONNECT ON DATABASE name TO user',
  ],
  [/^42501/, 'This user is not allowed to create tables. Grant the privilege: GRANT CREATE ON DATABASE name TO user'],
  [/^25006/, 'The database is read-only. Point DATABASE_URL at the primary, not a replica.'],
  [/^53300/, 'PostgreSQL has too many connections. Raise max_connections: each Three Armies server uses six.'],
  [/does not support SSL/, 'The database server does not support TLS. Enable it, or remove sslmode from DATABASE_URL.'],
  [/^ERR_TLS_CERT_ALTNAME/, 'The TLS certificate is for another host name. Use that name in DATABASE_URL.'],
  [
    /^CERT_(HAS_EXPIRED|NOT_YET_VALID)/,
    'The TLS certificate has expired or is not valid yet. Renew it, or correct the clock of this machine.',
  ],
  [
    /^(DEPTH_ZERO_SELF_SIGNED_CERT|SELF_SIGNED_CERT_IN_CHAIN|UNABLE_TO_|CERT_|ERR_TLS_CERT)/,
    'The TLS certificate could not be verified. Add its CA certificate to DATABASE_URL: sslrootcert=/some/file.crt',
  ],
];

/** Describes the database without revealing the password. */
export function describeDatabase(address: string): string {
  const { hostname, port, pathname, searchParams } = new URL(address);
  const host = hostname || searchParams.get('host') || 'localhost';
  return `the database ${pathname.slice(1) || 'named after the user'} at ${host}${port && `:${port}`}`;
}

/** Builds the error message for the operator. Advice is an inference, so the original error follows it. */
function openFailureMessage(address: string, error: unknown, mustExist: boolean): string {
  const { code = '', message } = error as { readonly code?: string; readonly message: string };
  const known = ADVICE.find(([signs]) => signs.test(`${code} ${message}`));
  const why = known === undefined ? message : `${known[1]}\nThe error was: ${message || code}`;
  return `Cannot ${mustExist ? 'open' : 'store games in'} ${describeDatabase(address)}.\n${why}`;
}

export interface DatabaseOptions {
  /** The newest log version that this server can read. */
  readonly version?: number;
  /** See `databaseMs` in the limits. A dead connection is silent, so the caller times out and tries another one. */
  readonly databaseMs: number;
  /** Refuses a database without our tables, instead of creating them. */
  readonly mustExist?: boolean;
}

export async function openPostgres(
  address: string,
  log: Pick<Log, 'warn'>,
  { version = LOG_VERSION, databaseMs, mustExist = false }: DatabaseOptions,
): Promise<ServerStore | string> {
  const poolOf = (max: number, query_timeout: number): Pool => {
    const pool = new Pool({
      connectionString: address,
      max,
      query_timeout,
      types: PG_TYPE_PARSERS,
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
      await prepareTables(client, mustExist);
    } finally {
      client.release(true);
    }
    return postgresStore({ writing, reading }, version, damageLogger(log));
  } catch (error) {
    await Promise.all([writing.end(), reading.end()]);
    return openFailureMessage(address, error, mustExist);
  }
}
