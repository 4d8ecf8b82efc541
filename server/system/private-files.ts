/** Keeps files with names, marks or working links from the machine's other users, whatever the umask is. */
import { chmodSync, existsSync, statSync, writeFileSync } from 'node:fs';

export const PRIVATE_FOLDER = { mode: 0o700 } as const;
export const PRIVATE_FILE = { mode: 0o600 } as const;

const OWNER_BITS = 0o700;
const OTHERS_BITS = 0o077;
/** Marks a folder such as /tmp, which all users share. */
export const STICKY_BIT = 0o1000;

/** SQLite would create a file that anyone can read. It gives a journal or a write-ahead log the mode of its database. */
export function createPrivateFile(file: string): void {
  if (!existsSync(file)) writeFileSync(file, '', { ...PRIVATE_FILE, flag: 'a' });
}

/** Takes away the access of everyone but the owner of an existing file or folder. */
export function makePrivate(file: string): void {
  try {
    const { mode } = statSync(file);
    // Setting even the same mode counts as a change to the file, after which a start checks the whole database.
    if ((mode & STICKY_BIT) === 0 && (mode & OTHERS_BITS) !== 0) chmodSync(file, mode & OWNER_BITS);
  } catch {
    // It is gone, it belongs to another user, as a mounted volume may, or its file system has no modes.
  }
}
