/** The programs that some tests need: whether each is installed, and how to install Debian's packages of it. */
import { spawnSync } from 'node:child_process';
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { chromiumPath } from './chromium.ts';
import { ROOT } from './command.ts';

const POSTGRESQL = '/usr/lib/postgresql';
export const isRoot = process.getuid?.() === 0;

/** The environment in which to start them. Debian installs its servers outside most users' PATH. */
export function programEnv(): NodeJS.ProcessEnv {
  const versions = existsSync(POSTGRESQL) ? readdirSync(POSTGRESQL).sort((a, b) => Number(b) - Number(a)) : [];
  const folders = [process.env['PATH'], '/usr/sbin', ...versions.map((version) => `${POSTGRESQL}/${version}/bin`)];
  return { ...process.env, PATH: folders.join(path.delimiter) };
}

const works = (command: string, ...args: readonly string[]): boolean =>
  spawnSync(command, args, { env: programEnv(), stdio: 'ignore' }).status === 0;

/** The first of these commands that is on the PATH; null if none is. */
export function onPath(...names: readonly string[]): string | null {
  const folders = (process.env['PATH'] ?? '').split(path.delimiter);
  return names.flatMap((name) => folders.map((folder) => path.join(folder, name))).find(existsSync) ?? null;
}

const PROGRAMS = {
  Chromium: { packages: 'chromium-headless-shell fonts-noto-cjk', isThere: () => chromiumPath() !== null },
  Firefox: { packages: 'firefox-esr', isThere: () => onPath('firefox-esr', 'firefox') !== null },
  WebKit: {
    packages: 'webkit2gtk-driver xvfb xauth',
    isThere: () => ['WebKitWebDriver', 'xvfb-run', 'xauth'].every((name) => onPath(name) !== null),
  },
  // It refuses to run as root, who therefore needs the user that its package creates.
  PostgreSQL: {
    packages: 'postgresql',
    isThere: () => works('initdb', '--version') && (!isRoot || works('id', 'postgres')),
  },
  nginx: { packages: 'nginx-light', isThere: () => works('nginx', '-v') },
  Caddy: { packages: 'caddy', isThere: () => works('caddy', 'version') },
  Compose: { packages: 'docker-compose', isThere: () => works('docker-compose', 'version') },
  HAProxy: { packages: 'haproxy', isThere: () => works('haproxy', '-v') },
  LibreOffice: { packages: 'libreoffice-calc-nogui', isThere: () => works('soffice', '--version') },
  // Many containers don't let it create namespaces, even where it is installed.
  'a working bubblewrap': {
    packages: 'bubblewrap',
    isThere: () => works('bwrap', '--unshare-all', '--ro-bind', '/', '/', '--proc', '/proc', 'true'),
  },
  img2webp: { packages: 'webp', isThere: () => works('img2webp', '-version') },
  C: { packages: 'gcc libc6-dev', isThere: () => works('cc', '--version') },
  Python: { packages: 'python3', isThere: () => works('python3', '--version') },
  Perl: { packages: 'perl', isThere: () => works('perl', '-MJSON::PP', '-e', '1') },
  Java: { packages: 'default-jdk-headless', isThere: () => works('javac', '--release', '17', '-version') },
  Maven: { packages: 'maven', isThere: () => works('mvn', '--version') },
};

export type Program = keyof typeof PROGRAMS;

const found = new Set<Program>();

/** A test that needs a program is declared with `test.runIf(isInstalled('nginx'))`. */
export function isInstalled(program: Program): boolean {
  if (!found.has(program) && PROGRAMS[program].isThere()) found.add(program);
  return found.has(program);
}

/** The programs that these test files ask for with `isInstalled` or, in a browser test, take for granted, and that are missing. */
export function missingFor(files: readonly string[]): readonly Program[] {
  const text = files.map((file) => readFileSync(path.join(ROOT, file), 'utf8')).join('\n');
  const isNeeded = (program: Program): boolean =>
    program === 'Chromium'
      ? files.some((file) => file.endsWith('.spec.ts'))
      : text.includes(`isInstalled('${program}')`);
  return (Object.keys(PROGRAMS) as Program[]).filter((program) => isNeeded(program) && !PROGRAMS[program].isThere());
}

export function howToInstall(program: Program): string {
  const others = program === 'Chromium' ? ' Chrome and Edge work too, and CHROMIUM_PATH can name any of them.' : '';
  return `To run the skipped tests, install ${program} (on Debian: apt-get install ${PROGRAMS[program].packages}).${others}`;
}

/** How to run apt-get as root, or null where it is absent or we may not. On somebody's own machine, we never ask sudo. */
function aptGet(): readonly string[] | null {
  if (!works('apt-get', '--version')) return null;
  if (isRoot) return ['apt-get'];
  return process.env['CI'] && works('sudo', '-n', 'true') ? ['sudo', '-n', 'apt-get'] : null;
}

/** Does nothing without apt or permission. If apt fails, it prints its own error. */
export function installWithApt(programs: readonly Program[]): void {
  const [command, ...first] = (programs.length > 0 && aptGet()) || [];
  if (command === undefined) return;
  console.error(`Installing ${programs.join(', ')} (apt-get)…`);
  const env = { ...process.env, DEBIAN_FRONTEND: 'noninteractive' };
  const apt = (...args: string[]) => spawnSync(command, [...first, ...args], { stdio: ['ignore', 'ignore', 2], env });
  apt('update');
  for (const program of programs)
    apt('install', '-y', '--no-install-recommends', ...PROGRAMS[program].packages.split(' '));
}
