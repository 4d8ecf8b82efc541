/** Opens the store in a folder that only this server uses. On failure, returns a message with the cause and a fix. */
import path from 'node:path';
import type { Log } from '../../shared/host/base/deps.ts';
import type { Store } from '../../shared/host/base/store.ts';
import { lockFolder } from './folder-lock.ts';
import { storeInThread } from './store-in-thread.ts';

export const fileIn = (folder: string): string => path.join(folder, 'three-armies.db');

const ELSEWHERE = 'choose another folder: --data /some/folder, or DATA=/some/folder npm start';

/** Causes and advice, by the error codes of Node and SQLite. */
const TROUBLES: readonly (readonly [RegExp, why: string, advice: string])[] = [
  [/^(ENOSPC|EDQUOT|SQLITE_(FULL|IOERR_(SHM|WRITE)))/, 'the disk is full', 'Make room on it'],
  [
    /^(EACCES|EPERM|EROFS|SQLITE_(READONLY|CANTOPEN|PERM))/,
    'this user may not write there',
    'Give this user the right to write there',
  ],
  [/^(ENOTDIR|EEXIST)/, 'that is a file, and no folder', 'Move it away'],
];

/** Builds the error message for the operator. */
export function troubleWith(folder: string, error: unknown): string {
  const { code = '', message } = error as { readonly code?: string; readonly message: string };
  const known = TROUBLES.find(([codes]) => codes.test(code));
  const [, why, advice] = known ?? [null, message, null];
  const next = advice === null ? `C${ELSEWHERE.slice(1)}` : `${advice}, or ${ELSEWHERE}`;
  return `The games cannot be kept in ${folder}: ${why}.\n${next}`;
}

export async function openFolder(folder: string, log: Pick<Log, 'warn'>): Promise<Store | string> {
  try {
    const lock = lockFolder(folder);
    if (!lock.ok) {
      return `Another Three Armies has its games in ${folder}: ${lock.holder}.\nStop that one, or ${ELSEWHERE}`;
    }
    const store = await storeInThread(fileIn(folder), (broken) => {
      log.warn(
        { broken },
        'the file of the games was broken: all that is sound is in a new one, and the old one is kept',
      );
    });
    return {
      ...store,
      close: async () => {
        await store.close();
        lock.release();
      },
    };
  } catch (error) {
    return troubleWith(folder, error);
  }
}
