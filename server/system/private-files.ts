/** Keeps files with names, marks or working links from the machine's other users, whatever the umask is. */
import { chmodSync, existsSync, readdirSync, statSync, writeFileSync } from 'node:fs';
import path from 'node:path';

export const PRIVATE_FOLDER = { mode: 0o700 } as const;
export const PRIVATE_FILE = { mode: 0o600 } as const;

const OWNER_BITS = 0o700;
const OTHERS_BITS = 0o077;
/** Marks a folder such as /tmp, which all users share. */
const STICKY_BIT = 0o1000;
/** The database, the files that SQLite, a restore or a repair puts beside it, the lock and the heartbeat. */
const DATA_FILE = /^(three-armies(-before-.*)?\.db|server\.(lock|pid|heartbeat))/;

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

/** Releases before 0.11.0 left a data folder's modes to the umask, and a copy of one may have any. */
export function makeDataPrivate(folder: string): void {
  makePrivate(folder);
  for (const name of readdirSync(folder)) if (DATA_FILE.test(name)) makePrivate(path.join(folder, name));
}
