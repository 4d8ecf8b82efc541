/**
 * Runs a private PostgreSQL in a folder, for tests and `npm run fleet`. It needs the binaries, but no system service.
 */
import { spawnSync } from 'node:child_process';
import { chmodSync, chownSync, existsSync, mkdirSync } from 'node:fs';
import path from 'node:path';
import { isRoot, programEnv } from './programs.ts';

/** PostgreSQL refuses to run as root. Its package creates a user for it. */
const idOf = (flag: '-u' | '-g'): number => Number(spawnSync('id', [flag, 'postgres'], { encoding: 'utf8' }).stdout);

function run(program: string, ...args: readonly string[]): void {
  const asItsUser = ['--reuid=postgres', '--regid=postgres', '--clear-groups', program];
  const [command, rest] = isRoot ? ['setpriv', [...asItsUser, ...args]] : [program, args];
  const env = { ...programEnv(), LC_ALL: 'C' };
  const { status, error, stdout, stderr } = spawnSync(command, rest, { env, encoding: 'utf8', cwd: '/' });
  if (status !== 0) throw new Error(`${program}: ${error?.message ?? stdout + stderr}`);
}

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
