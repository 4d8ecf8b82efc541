/** Brings node_modules in step with package-lock.json. Plain JavaScript with no dependencies: it runs before they exist. */
import { spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import path from 'node:path';

const root = path.dirname(import.meta.dirname);

/**
 * What a lockfile names, or null if there is no such file.
 * @param {string} file
 * @returns {Record<string, { version?: string, optional?: boolean }> | null}
 */
function packagesIn(file) {
  try {
    const lock = /** @type {{ packages: Record<string, { version?: string, optional?: boolean }> }} */ (
      JSON.parse(readFileSync(path.join(root, file), 'utf8'))
    );
    return lock.packages;
  } catch {
    return null;
  }
}

/** npm writes what it really installed to node_modules/.package-lock.json; another platform's packages are not in it. */
export function hasAllPackages() {
  const wanted = packagesIn('package-lock.json');
  const present = packagesIn('node_modules/.package-lock.json');
  if (wanted === null || present === null) return false;
  return Object.entries(wanted).every(
    ([where, { version, optional }]) =>
      where === '' || present[where]?.version === version || (optional === true && present[where] === undefined),
  );
}

/** All npm output goes to stderr, so that a script's own output stays clean. */
export function install() {
  if (hasAllPackages()) return;
  console.error('Installing packages (npm ci). If the SQLite driver has to be compiled, this takes a few minutes…');
  const npm = process.env['npm_execpath'];
  const [command, ...first] = npm === undefined ? ['npm'] : [process.execPath, npm];
  // The build needs the development packages, even if NODE_ENV is production or the caller is `npm install --global`.
  const flags = ['--include=dev', '--global=false', '--no-audit', '--no-fund'];
  const done = spawnSync(command, [...first, 'ci', ...flags], {
    cwd: root,
    stdio: ['ignore', 2, 2],
    shell: npm === undefined && process.platform === 'win32',
  });
  if (done.status === 0) return;
  console.error(
    'The packages could not be installed; see the error from npm above. If npm could not reach its registry, check' +
      ' your network, proxy or mirror, then run the same command again.',
  );
  process.exit(1);
}
