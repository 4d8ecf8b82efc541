/** Brings node_modules in step with package-lock.json. Plain JavaScript with no dependencies: it runs before they exist. */
import { spawn } from 'node:child_process';
import { readFileSync } from 'node:fs';
import path from 'node:path';
import { withProgress } from './progress.mjs';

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

/** The npm that runs this script, or else the one on the PATH. pnpm, Yarn and Bun set the same variable to their own program. */
function npmCommand() {
  const caller = process.env['npm_execpath'] ?? '';
  return path.basename(caller) === 'npm-cli.js'
    ? { command: process.execPath, first: [caller], shell: false }
    : { command: 'npm', first: [], shell: process.platform === 'win32' };
}

/** All npm output goes to stderr, so that a script's own output stays clean. */
export async function install() {
  if (hasAllPackages()) return;
  const { command, first, shell } = npmCommand();
  // The build needs the development packages, even if NODE_ENV is production or the caller is `npm install --global`.
  const flags = ['--include=dev', '--global=false', '--no-audit', '--no-fund'];
  // npm's spinner would garble our lines.
  const quiet = ['--loglevel=error', '--progress=false'];
  let errors = '';
  const code = await withProgress('Installing packages', () => {
    const child = spawn(command, [...first, 'ci', ...flags, ...quiet], {
      cwd: root,
      env: { ...process.env, THREE_ARMIES_INSTALLING: 'yes' },
      stdio: ['ignore', 2, 'pipe'],
      shell,
    });
    child.stderr?.setEncoding('utf8').on('data', (/** @type {string} */ text) => {
      errors += text;
      process.stderr.write(text);
    });
    return new Promise((resolve) => {
      child.on('error', (error) => {
        errors += error.message;
        resolve(1);
      });
      child.on('close', (status) => resolve(status ?? 1));
    });
  });
  if (code === 0) return;
  console.error(explainFailure(errors));
  process.exit(1);
}

/** Node's codes for a connection or a certificate that failed, and npm's for a registry or a proxy that refused. */
const NETWORK_ERROR =
  /\b(ENOTFOUND|EAI_\w+|ECONN\w+|E\w*TIME\w*OUT|E\w+UNREACH|E40[1347]|E429|E5\d\d|\w*CERT_\w+|UNABLE_TO_\w+)\b/;

/** @param {string} errors What npm wrote to stderr, or why it didn't start. */
function explainFailure(errors) {
  if (errors.startsWith('spawn npm ENOENT')) {
    return 'Three Armies installs its packages with npm, which is not on the PATH. Install npm, and run: npm start';
  }
  const networkAdvice = 'A download failed, so check your network, proxy or mirror, then run the same command again.';
  const failure = 'The packages could not be installed; see the error from npm above.';
  return NETWORK_ERROR.test(errors) ? `${failure} ${networkAdvice}` : failure;
}
