/**
 * Allows only one server per folder. It uses an operating system lock, through SQLite. The lock ends with its process,
 * so it is never stale. A second file names the holder.
 */
import { mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import Database from 'better-sqlite3';
import { wallDate } from '../system/system-clock.ts';

/** Time to wait for a stopping server to release the lock. */
const STOPPING_MS = 2000;

export type FolderLock =
  | { readonly ok: true; readonly release: () => void }
  /** Another process has the folder; `holder` says which, and since when. */
  | { readonly ok: false; readonly holder: string };

/** Throws if the folder is not writable. */
export function lockFolder(folder: string): FolderLock {
  const holder = path.join(folder, 'server.pid');
  mkdirSync(folder, { recursive: true });
  const lock = new Database(path.join(folder, 'server.lock'), { timeout: STOPPING_MS });
  try {
    lock.exec('BEGIN EXCLUSIVE');
    writeFileSync(holder, `process ${process.pid}, since ${wallDate()}\n`);
  } catch (error) {
    lock.close();
    if ((error as { readonly code?: string }).code !== 'SQLITE_BUSY') throw error;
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
