/**
 * Allows only one server per folder. It uses an operating system lock, through SQLite. The lock ends with its process,
 * so it is never stale. A second file names the holder.
 */
import { mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { createPrivateFile, PRIVATE_FILE, PRIVATE_FOLDER } from '../system/private-files.ts';
import { wallDate } from '../system/system-clock.ts';
import { accessTo, handOver, makeDataPrivate } from './data-access.ts';
import { connect, errorCode } from './sqlite.ts';

/** Time to wait for a stopping server to release the lock. */
const STOPPING_MS = 2000;

export type FolderLock =
  | { readonly ok: true; readonly release: () => void }
  /** Another process has the folder; `holder` says which, and since when. */
  | { readonly ok: false; readonly holder: string };

/** Creates the folder or makes it private, and locks it. Throws if the folder is not writable. */
export function lockForServer(folder: string): FolderLock {
  mkdirSync(folder, { ...PRIVATE_FOLDER, recursive: true });
  makeDataPrivate(folder);
  return lockFolder(folder);
}

/** Locks the database's folder, but leaves its mode alone. Releasing the lock hands the command's files over to the server. */
export function lockForCommand(database: string): FolderLock {
  const folder = path.dirname(database);
  mkdirSync(folder, { ...PRIVATE_FOLDER, recursive: true });
  const access = accessTo(database);
  const lock = lockFolder(folder);
  if (!lock.ok) return lock;
  return {
    ok: true,
    release: () => {
      handOver(folder, access);
      lock.release();
    },
  };
}

function lockFolder(folder: string): FolderLock {
  const holder = path.join(folder, 'server.pid');
  const file = path.join(folder, 'server.lock');
  createPrivateFile(file);
  const lock = connect(file, { timeout: STOPPING_MS });
  try {
    lock.exec('BEGIN EXCLUSIVE');
    writeFileSync(holder, `process ${process.pid}, since ${wallDate()}\n`, PRIVATE_FILE);
  } catch (error) {
    lock.close();
    if (errorCode(error) !== 'SQLITE_BUSY') throw error;
    return { ok: false, holder: read(holder) };
  }
  return {
    ok: true,
    release: () => {
      rmSync(holder, { force: true });
      lock.close();
    },
  };
}

function read(file: string): string {
  try {
    return readFileSync(file, 'utf8').trim();
  } catch {
    return 'process still starting';
  }
}
