/** The heartbeat of a server with a data folder. It lies beside the database, so that no backup contains it. */
import { writeFileSync } from 'node:fs';
import { readFile, rename, writeFile } from 'node:fs/promises';
import path from 'node:path';
import type { Heartbeat } from '#shared/host/base/store.ts';
import { PRIVATE_FILE } from '../system/private-files.ts';

const RESTORED = 'restored';

const fileIn = (folder: string): string => path.join(folder, 'server.heartbeat');

export function heartbeatIn(folder: string): Heartbeat {
  const file = fileIn(folder);
  return {
    async last() {
      const text = await readFile(file, 'utf8').catch(() => '');
      return text === RESTORED ? RESTORED : Number(text) || null;
    },
    // A crash must not leave the file half written.
    async beat(now) {
      await writeFile(`${file}.part`, String(now), PRIVATE_FILE);
      await rename(`${file}.part`, file);
    },
  };
}

export function noteRestore(folder: string): void {
  writeFileSync(fileIn(folder), RESTORED, PRIVATE_FILE);
}
