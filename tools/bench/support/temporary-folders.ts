import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';

/** Returns a function that names a new folder at each call. All are deleted when the process ends, by a signal as well. */
export function temporaryFolders(prefix: string): () => string {
  const parent = mkdtempSync(path.join(tmpdir(), prefix));
  process.once('exit', () => {
    rmSync(parent, { recursive: true, force: true });
  });
  for (const signal of ['SIGINT', 'SIGTERM'] as const) process.once(signal, () => process.exit(1));
  let folders = 0;
  return () => path.join(parent, String((folders += 1)));
}
