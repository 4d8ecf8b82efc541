/**
 * Who can use the files of a data folder. Only the server takes access away, because only it knows that it keeps its own. A
 * command may run as another user, such as root, so it hands over the files that it creates.
 */
import { chmodSync, lchownSync, lstatSync, readdirSync, statSync } from 'node:fs';
import path from 'node:path';
import { makePrivate, STICKY_BIT } from '../system/private-files.ts';

/** The database, the files that SQLite, a restore or a repair puts beside it, the lock and the heartbeat. */
const DATA_FILE = /^(three-armies(-before-.*)?\.db|server\.(lock|pid|heartbeat))/;

const ROOT = 0;
const GROUP_WRITES = 0o020;
const GROUP_FILE = 0o660;

const dataFilesIn = (folder: string): readonly string[] =>
  readdirSync(folder).flatMap((name) => (DATA_FILE.test(name) ? [path.join(folder, name)] : []));

/** Releases before 0.11.0 left a data folder's modes to the umask, and a copy of one may have any. */
export function makeDataPrivate(folder: string): void {
  for (const file of [folder, ...dataFilesIn(folder)]) makePrivate(file);
}

export interface Access {
  readonly uid: number;
  readonly gid: number;
  /** Whether the server may be reaching the data through the group. */
  readonly isShared: boolean;
}

/** How the server reaches its database. If there is none, or root has copied it there, the folder is the better guide. */
export function accessTo(database: string): Access {
  const found = statSync(database, { throwIfNoEntry: false });
  const { uid, gid, mode } = found === undefined || found.uid === ROOT ? statSync(path.dirname(database)) : found;
  return { uid, gid, isShared: (mode & GROUP_WRITES) !== 0 && (mode & STICKY_BIT) === 0 };
}

/** Gives that access to this user's files in the folder. */
export function handOver(folder: string, { uid, gid, isShared }: Access): void {
  const user = process.getuid?.();
  if (user === undefined) return;
  // Only root can give a file to another user.
  const owner = user === ROOT ? uid : user;
  for (const file of dataFilesIn(folder)) {
    const found = lstatSync(file);
    if (!found.isFile() || found.uid !== user) continue;
    try {
      // Setting the same owner or mode again would count as a change, after which a start checks the whole database.
      if (found.uid !== owner || found.gid !== gid) lchownSync(file, owner, gid);
      if (isShared && (found.mode & GROUP_WRITES) === 0) chmodSync(file, GROUP_FILE);
    } catch {
      // This user isn't in the group, or the file system has no owners.
    }
  }
}
