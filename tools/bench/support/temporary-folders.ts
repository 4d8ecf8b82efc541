import { mkdtempDisposableSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';

/** Returns a function that names a new folder at each call. All are deleted when the process ends, by a signal as well. */
export function temporaryFolders(prefix: string): () => string {
  const parent = mkdtempDisposableSync(path.join(tmpdir(), prefix));
  process.once('exit', () => parent.remove());
  for (const signal of ['SIGINT', 'SIGTERM'] as const) process.once(signal, () => process.exit(1));
  let folders = 0;
  return () => path.join(parent.path, String((folders += 1)));
}
