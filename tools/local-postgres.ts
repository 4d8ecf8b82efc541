/**
 * Runs a private PostgreSQL in a folder, for tests and `npm run fleet`. It needs the binaries, but no system service.
 */
import { spawnSync } from 'node:child_process';
import { chmodSync, chownSync, existsSync, mkdirSync, readdirSync } from 'node:fs';
import path from 'node:path';

/** Debian installs the binaries here, outside the usual PATH. */
const DEBIAN = '/usr/lib/postgresql';
const VERSIONS = existsSync(DEBIAN) ? readdirSync(DEBIAN).sort((a, b) => Number(b) - Number(a)) : [];
const ENV = {
  ...process.env,
  LC_ALL: 'C',
  PATH: [process.env['PATH'], ...VERSIONS.map((version) => `${DEBIAN}/${version}/bin`)].join(':'),
};

/** PostgreSQL refuses to run as root. Its package creates a user for it. */
const isRoot = process.getuid?.() === 0;
const idOf = (flag: '-u' | '-g'): number => Number(spawnSync('id', [flag, 'postgres'], { encoding: 'utf8' }).stdout);

/** Runs a program. Returns the error message, or null on success. */
function trouble(program: string, ...args: readonly string[]): string | null {
  const asItsUser = ['--reuid=postgres', '--regid=postgres', '--clear-groups', program];
  const [command, rest] = isRoot ? ['setpriv', [...asItsUser, ...args]] : [program, args];
  const { status, error, stdout, stderr } = spawnSync(command, rest, { env: ENV, encoding: 'utf8', cwd: '/' });
  return status === 0 ? null : `${program}: ${error?.message ?? stdout + stderr}`;
}

function run(program: string, ...args: readonly string[]): void {
  const said = trouble(program, ...args);
  if (said !== null) throw new Error(said);
}

export const hasPostgres = trouble('initdb', '--version') === null;

export interface Cluster {
  readonly start: () => void;
  /** Stops immediately, like a power failure. */
  readonly stop: () => void;
}

/** The cluster in this folder. Creates it if it does not exist. `settings` has entries such as `fsync=off`. */
export function clusterIn(folder: string, port: number, settings: readonly string[] = []): Cluster {
  const data = path.join(folder, 'data');
  if (!existsSync(data)) {
    mkdirSync(folder, { recursive: true });
    // The postgres user needs access to the parent folder.
    chmodSync(path.dirname(folder), 0o755);
    if (isRoot) chownSync(folder, idOf('-u'), idOf('-g'));
    run('initdb', '-D', data, '-U', 'postgres', '-A', 'trust', '-E', 'UTF8', '--locale=C', '--no-sync');
  }
  const all = [...settings, 'listen_addresses=127.0.0.1', `unix_socket_directories=${folder}`, `port=${port}`];
  const options = all.map((one) => `-c ${one}`).join(' ');
  return {
    start: () => {
      run('pg_ctl', 'start', '-w', '-D', data, '-l', path.join(folder, 'log'), '-o', options);
    },
    stop: () => {
      run('pg_ctl', 'stop', '-w', '-m', 'immediate', '-D', data);
    },
  };
}
