/** Confines submissions with bubblewrap. docs/instructors/grading.md says what they can see. */
import { execFile, spawnSync } from 'node:child_process';
import { existsSync, lstatSync, mkdtempSync, realpathSync } from 'node:fs';
import { mkdir } from 'node:fs/promises';
import { homedir } from 'node:os';
import path from 'node:path';
import { promisify } from 'node:util';
import { isWithin } from './file-names.ts';
import { SANDBOX_USER, writeSettings, type Exceptions } from './sandbox-settings.ts';
import { entriesOf, toolchainPaths } from './toolchains.ts';

const SYSTEM_FOLDER = /^(usr|s?bin|lib(32|64|x32)?)$/;
const SETTINGS = '/etc';
const KEPT_VARIABLE =
  /^(PATH|LANG|LC_(ALL|CTYPE)|(PY|RB)ENV_(ROOT|VERSION)|(CARGO|RUSTUP|JAVA)_HOME|RUSTUP_TOOLCHAIN|GOROOT)$/;
const ISOLATION = ['--unshare-all', '--die-with-parent', '--cap-drop', 'ALL'];
/** Root could change the kernel's settings in a writable /proc, even without capabilities. */
const KERNEL_FOLDERS = ['--dev', '/dev', '--proc', '/proc', '--remount-ro', '/proc'];
const ENV = '/usr/bin/env';
/** How bubblewrap fails when AppArmor lets it create a user namespace, but denies it the capabilities there. */
const APPARMOR_DENIAL = /setting up uid map: Permission denied|Failed RTM_NEWADDR: Operation not permitted/;
const APPARMOR_ADVICE = `On Ubuntu 24.04, the cause is AppArmor's restriction on user namespaces. To allow them for bubblewrap alone, run:
  sudo apt-get install apparmor-profiles
  sudo cp /usr/share/apparmor/extra-profiles/bwrap-userns-restrict /etc/apparmor.d/
  sudo apparmor_parser -r /etc/apparmor.d/bwrap-userns-restrict`;

/** Says why this machine can't confine a program. */
export class SandboxError extends Error {}

export class Sandbox {
  readonly #start: readonly string[];

  /**
   * `words` are those of the grader's commands, and `scratch` is a private folder that lasts as long as the sandbox. Throws a
   * `SandboxError` unless a trial run succeeds.
   */
  constructor(words: readonly string[], privateFolders: readonly string[], scratch: string) {
    if (process.platform !== 'linux') throw new SandboxError('that needs Linux.');
    // Bubblewrap's own process is visible inside, so the variables must be gone before it starts.
    const kept = Object.entries(process.env).filter(([name]) => KEPT_VARIABLE.test(name));
    const own = Object.entries({ HOME: homedir(), USER: SANDBOX_USER, LOGNAME: SANDBOX_USER });
    const variables = [...kept, ...own].map((pair) => pair.join('='));
    const hidden = [homedir(), scratch, ...privateFolders].filter(existsSync).map((folder) => realpathSync(folder));
    const shown = pathsToShow(toolchainPaths(words), hidden);
    const isSetting = (file: string): boolean => isWithin(SETTINGS, file);
    const settings = settingsIn(scratch, { shown: shown.filter(isSetting), hidden });
    const others = new Set(shown.filter((file) => !isSetting(file)));
    const mounts = [...mountsFor(others, hidden), '--ro-bind', settings, SETTINGS];
    this.#start = [ENV, '-i', ...variables, 'bwrap', ...ISOLATION, ...mounts, ...KERNEL_FOLDERS];

    const { status, stderr } = spawnSync(ENV, [...this.#start.slice(1), ENV], { encoding: 'utf8' });
    if (status === 127) throw new SandboxError('bubblewrap is not installed (on Debian: apt-get install bubblewrap).');
    if (status !== 0) {
      const advice = APPARMOR_DENIAL.test(stderr) ? `\n${APPARMOR_ADVICE}` : '';
      throw new SandboxError(`bubblewrap doesn't work on this machine (${stderr.trim()}).${advice}`);
    }
  }

  /**
   * Returns the words to put before a command, so that it runs confined to `root`. The program really gets a duplicate, in
   * `scratch`. So it can't plant a link among the files that `check` and `grade` go on to read and write.
   */
  async around(root: string, scratch: string): Promise<string[]> {
    const duplicate = path.join(scratch, 'duplicate');
    // A check starts the program many times, and some compilers are slow without their cache.
    const cache = path.join(scratch, 'cache');
    await promisify(execFile)('/bin/cp', ['-a', root, duplicate]);
    await mkdir(cache);
    const writable = ['--bind', duplicate, root, '--bind', cache, cache, '--setenv', 'XDG_CACHE_HOME', cache];
    // `env` reports a missing command as a shell does, with code 127.
    return [...this.#start, ...writable, '--remount-ro', '/', ENV];
  }
}

/** The system's folders and the tools, and what they link to. A tool's folder that contains a hidden one is left out. */
function pathsToShow(tools: readonly string[], hidden: readonly string[]): string[] {
  const system = entriesOf('/', (name) => SYSTEM_FOLDER.test(name)).filter(existsSync);
  const harmless = tools.filter((tool) => !hidden.some((folder) => isWithin(realpathSync(tool), folder)));
  return [...system, ...harmless].flatMap((file) => [file, realpathSync(file)]);
}

/** Returns a new folder that stands in for /etc. */
function settingsIn(scratch: string, exceptions: Exceptions): string {
  try {
    const folder = mkdtempSync(path.join(scratch, 'settings-'));
    writeSettings(SETTINGS, folder, exceptions);
    return folder;
  } catch (error) {
    throw new SandboxError(`${SETTINGS} can't be copied to the temporary folder (${(error as Error).message}).`);
  }
}

/** Shows these paths read-only, and none of the hidden folders, even one that is inside a system folder. */
function mountsFor(shown: ReadonlySet<string>, hidden: readonly string[]): string[] {
  const mounts = ['--tmpfs', '/tmp', ...(homedir() === '/' ? [] : ['--tmpfs', homedir()])];
  // Outer paths come first, and each path is mounted only if it differs from the innermost one around it.
  const paths = [...new Set([...shown, ...hidden])].sort();
  for (const [i, file] of paths.entries()) {
    const outer = paths.slice(0, i).findLast((folder) => isWithin(folder, file));
    const isShown = shown.has(file);
    if (isShown === (outer !== undefined && shown.has(outer))) continue;
    if (!isShown) mounts.push('--tmpfs', file);
    else if (lstatSync(file).isSymbolicLink()) mounts.push('--symlink', realpathSync(file), file);
    else mounts.push('--ro-bind', file, file);
  }
  return mounts;
}
