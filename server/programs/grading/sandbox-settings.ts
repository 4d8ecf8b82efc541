/** Builds the sandbox's /etc. It is a copy, so a private file is absent rather than covered, even one that appears during the run. */
import {
  constants,
  copyFileSync,
  lstatSync,
  mkdirSync,
  readlinkSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { homedir, hostname } from 'node:os';
import path from 'node:path';
import { isWithin } from './file-names.ts';
import { entriesOf } from './toolchains.ts';

export const SANDBOX_USER = 'student';

export interface Exceptions {
  /** Paths to copy even if they are private. */
  readonly shown: readonly string[];
  /** Folders to leave out even if they are public. */
  readonly hidden: readonly string[];
}

/** Fills the folder `target` with what every user may read in `source`, and gives it the sandbox's own user and hosts. */
export function writeSettings(source: string, target: string, { shown, hidden }: Exceptions): void {
  const copy = (file: string, isInPublicFolder: boolean): void => {
    const stats = lstatSync(file);
    const needed = constants.S_IROTH | (stats.isDirectory() ? constants.S_IXOTH : 0);
    const isPublic = isInPublicFolder && (stats.mode & needed) === needed && !hidden.includes(file);
    if (!isPublic && !shown.some((one) => isWithin(one, file) || isWithin(file, one))) return;
    const duplicate = path.join(target, path.relative(source, file));
    if (stats.isSymbolicLink()) symlinkSync(readlinkSync(file), duplicate);
    else if (stats.isFile()) copyFileSync(file, duplicate);
    else if (stats.isDirectory()) {
      mkdirSync(duplicate);
      copyEntries(file, isPublic);
    }
  };
  const copyEntries = (folder: string, isPublic: boolean): void => {
    for (const file of entriesOf(folder, () => true)) {
      try {
        copy(file, isPublic);
      } catch (error) {
        // SELinux may deny what the mode allows, and a file may have gone since it was listed.
        if (!['EACCES', 'ENOENT'].includes((error as NodeJS.ErrnoException).code ?? '')) throw error;
      }
    }
  };
  copyEntries(source, true);

  for (const [name, text] of Object.entries(nameFiles())) {
    // The machine's file may be a link, which must not be written through.
    rmSync(path.join(target, name), { force: true });
    writeFileSync(path.join(target, name), text);
  }
}

/** The machine may get its users and hosts from a service such as LDAP or DNS, which the sandbox can't reach. */
function nameFiles(): Record<string, string> {
  const user = process.getuid?.();
  const group = process.getgid?.();
  return {
    passwd: `${SANDBOX_USER}:x:${user}:${group}::${homedir()}:/bin/sh\n`,
    group: `${SANDBOX_USER}:x:${group}:\n`,
    hosts: `127.0.0.1 localhost ${hostname()}\n::1 localhost\n`,
    'nsswitch.conf': 'passwd: files\ngroup: files\nhosts: files\n',
  };
}
