/** Reads the server's settings from environment variables. An invalid value stops the start with an error message. */
import path from 'node:path';
import { siteAddressFrom, type SiteAddress } from './http/public-url.ts';
import { limitsFrom, type Limits } from './limits/limits.ts';
import { signInSettingsFrom, type SignInSettings } from './sign-in/settings.ts';
import { trustedProxies, type TrustsProxy } from './system/client-address.ts';

export interface Config extends SiteAddress {
  readonly port: number;
  /** Undefined: every address of this machine. */
  readonly host: string | undefined;
  /** The folder of the database; ":memory:" keeps nothing. */
  readonly data: string;
  /** The URL of a PostgreSQL database to use instead of the folder, or null. Other servers may share it. */
  readonly database: string | null;
  /** Further origins that pages may come from. */
  readonly origins: readonly string[];
  /** The proxies that are trusted to report the client's address. */
  readonly trustsProxy: TrustsProxy;
  /** Who may read /metrics: nobody, this machine, everybody. */
  readonly metrics: 'off' | 'local' | 'all';
  readonly logLevel: string;
  readonly limits: Limits;
  /** The password for opening a class, if the operator has set one. */
  readonly classPassword: string | null;
  /** The server runs in the image that our Dockerfile builds. */
  readonly inImage: boolean;
  /** Missing unless the server has campus sign-in. */
  readonly signIn?: SignInSettings | undefined;
}

const LEVELS = ['silent', 'fatal', 'error', 'warn', 'info', 'debug', 'trace'];
const METRICS = ['off', 'local', 'all'] as const;

export function configFrom(env: NodeJS.ProcessEnv, root: string): Config {
  // Compose passes the line `NAME=` in .env on as an empty string.
  const read = (name: string): string | undefined => env[name]?.trim() || undefined;
  const port = Number(read('PORT') ?? 3000);
  if (!Number.isInteger(port) || port < 0 || port > 65535) {
    throw new Error(`The port must be a number from 0 to 65535, not "${env['PORT']}".`);
  }
  const logLevel = read('LOG_LEVEL') ?? 'warn';
  if (!LEVELS.includes(logLevel)) throw new Error(`LOG_LEVEL must be one of ${LEVELS.join(', ')}, not "${logLevel}".`);
  const site = siteAddressFrom(env);
  // Through a raw TCP forward, anyone can make a request look as if it came from this machine.
  const metrics = METRICS.find((choice) => choice === (read('METRICS') ?? (site.publicUrl === null ? 'local' : 'off')));
  if (!metrics) throw new Error(`METRICS must be one of ${METRICS.join(', ')}, not "${env['METRICS']}".`);
  // An empty DATA is refused, because the default folder would start the server without its games.
  const data = env['DATA'] ?? path.join(root, 'data');
  if (data.trim() === '') {
    throw new Error('DATA is empty. Set it to a folder, or unset it to use the default.');
  }
  const database = read('DATABASE_URL') ?? null;
  // The error message omits the URL, because it may contain a password.
  if (database !== null && !(/^postgres(ql)?:/.test(database) && URL.canParse(database))) {
    throw new Error('DATABASE_URL must be a URL such as postgresql://user:password@host:5432/name.');
  }
  return {
    port,
    host: read('HOST'),
    ...site,
    data,
    database,
    origins: (env['ORIGINS'] ?? '').split(/[\s,]+/).filter((origin) => origin !== ''),
    trustsProxy: trustedProxies(read('TRUST_PROXY') ?? 'loopback'),
    metrics,
    logLevel,
    limits: limitsFrom(read('LIMITS')),
    classPassword: env['CLASS_PASSWORD'] === '' ? null : (env['CLASS_PASSWORD'] ?? null),
    inImage: env['THREE_ARMIES_IMAGE'] !== undefined,
    signIn: signInSettingsFrom(env, site),
  };
}
