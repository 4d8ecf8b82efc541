/** Finds the programs that the tests need, and installs Debian's packages of them where permitted. */
import { spawnSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import path from 'node:path';

/** The first of these programs that is on the PATH; null if none is. */
export function onPath(...names: readonly string[]): string | null {
  const folders = (process.env['PATH'] ?? '').split(path.delimiter);
  return names.flatMap((name) => folders.map((folder) => path.join(folder, name))).find(existsSync) ?? null;
}

/** How to run apt-get as root, or null where it is absent or we may not. */
function aptGet(): readonly string[] | null {
  const works = (command: string, args: readonly string[]) =>
    spawnSync(command, args, { stdio: 'ignore' }).status === 0;
  if (!works('apt-get', ['--version'])) return null;
  if (process.getuid?.() === 0) return ['apt-get'];
  return works('sudo', ['-n', 'true']) ? ['sudo', '-n', 'apt-get'] : null;
}

/** Does nothing without apt or permission. If apt fails, it prints its own error. */
export function installWithApt(packages: readonly string[]): void {
  const apt = aptGet();
  if (apt === null) return;
  console.error(`Installing ${packages.join(', ')} (apt-get)…`);
  const [command = '', ...first] = apt;
  const run = (...args: string[]) =>
    spawnSync(command, [...first, ...args], {
      stdio: ['ignore', 2, 2],
      env: { ...process.env, DEBIAN_FRONTEND: 'noninteractive' },
    }).status === 0;
  if (run('update')) run('install', '-y', '--no-install-recommends', ...packages);
}
