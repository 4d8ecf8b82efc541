/** Opens the store in a folder that only this server uses. On failure, returns a message with the cause and a fix. */
import { stat, statfs } from 'node:fs/promises';
import path from 'node:path';
import type { Log } from '#shared/host/base/deps.ts';
import type { DiskUse, ServerStore } from '#shared/host/base/store.ts';
import { damageLogger } from './correct-row.ts';
import { lockForCommand, lockForServer } from './folder-lock.ts';
import { errorCode } from './sqlite.ts';
import type { FileRepair } from './sqlite-repair.ts';
import { storeInThread } from './store-in-thread.ts';
import { heartbeatIn } from './heartbeat-file.ts';

export const databaseFileIn = (folder: string): string => path.join(folder, 'three-armies.db');

const ELSEWHERE = 'choose another folder with --data, as in: npm start -- --data /some/folder';

const ADVICE: readonly (readonly [RegExp, why: string, advice: string])[] = [
  [/^(ENOSPC|EDQUOT|SQLITE_(FULL|IOERR_(SHM|WRITE)))/, 'the disk is full', 'Free up some space'],
  [
    /^(EACCES|EPERM|EROFS|SQLITE_(READONLY|CANTOPEN|PERM))/,
    'the folder or a file in it is not writable',
    'Give this user write permission to the folder and its files',
  ],
  [/^(ENOTDIR|EEXIST)/, 'the path is a file, not a folder', 'Move the file'],
];

const restoreCommand = (folder: string): string => `three-armies restore BACKUP_FILE --data "${folder}"`;

export function openFailureMessage(folder: string, error: unknown): string {
  const { message } = error as Error;
  const code = errorCode(error) ?? '';
  if (/^(SQLITE_(CORRUPT|NOTADB)|NEWER_FILE)/.test(code)) {
    return `Cannot store games in ${folder}: ${message}.
${code === 'NEWER_FILE' ? 'Upgrade this server, or restore' : 'Restore'} a backup, which keeps the present file under a new name:
  ${restoreCommand(folder)}
  (in a clone: npm run restore -- BACKUP_FILE --data "${folder}")
To start without your games instead, move ${databaseFileIn(folder)} and any -wal file beside it out of the folder.`;
  }
  const known = ADVICE.find(([codes]) => codes.test(code));
  const [, why, advice] = known ?? [null, message, null];
  const next = advice === null ? `C${ELSEWHERE.slice(1)}` : `${advice}, or ${ELSEWHERE}`;
  return `Cannot store games in ${folder}: ${why}.\n${next}`;
}

/** A command passes `ifInUse`, its advice for when a server has the folder. */
export async function openDataFolder(
  folder: string,
  log: Pick<Log, 'warn'>,
  ifInUse?: string,
): Promise<ServerStore | string> {
  try {
    const lock = ifInUse === undefined ? lockForServer(folder) : lockForCommand(databaseFileIn(folder));
    if (!lock.ok) {
      const use = `Three Armies server is using ${folder}: ${lock.holder}.`;
      return ifInUse === undefined ? `Another ${use}\nStop that server, or ${ELSEWHERE}` : `A ${use}\n${ifInUse}`;
    }
    const onRepair = ({ original, incomplete }: FileRepair): void => {
      log.warn(
        { broken: original, incomplete, restore: restoreCommand(folder) },
        'the database file was corrupt; recovered the intact data into a new file and kept the original. If anything is missing, stop the server and restore a backup',
      );
    };
    const store = await storeInThread(databaseFileIn(folder), onRepair, damageLogger(log)).catch((error: unknown) => {
      lock.release();
      throw error;
    });
    return {
      ...store,
      diskUse: () => diskUseIn(folder),
      heartbeat: heartbeatIn(folder),
      close: async () => {
        await store.close();
        lock.release();
      },
    };
  } catch (error) {
    return openFailureMessage(folder, error);
  }
}

/** Counts the database and its write-ahead log. Backups in the folder only reduce the free space. */
async function diskUseIn(folder: string): Promise<DiskUse> {
  const file = databaseFileIn(folder);
  const [database, wal, disk] = await Promise.all([
    stat(file),
    stat(`${file}-wal`).catch(() => null),
    statfs(folder).catch(() => null),
  ]);
  // Some network file systems report no size at all.
  const free = disk === null || disk.blocks === 0 ? Infinity : disk.bavail * disk.bsize;
  return { used: database.size + (wal?.size ?? 0), free };
}
