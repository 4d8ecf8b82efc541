/** The key that signs replay links. It is created on first use, and kept in the durable store. */
import { randomBytes } from 'node:crypto';
import type { Store } from '../../shared/host/base/store.ts';

const STREAM = 'key/links';

/** 256 random bits. */
export type LinkKey = Buffer;

interface Line {
  readonly key: string;
}

/** Caches the key after the first successful read. After a failure, the next call retries. */
export function linkKeyIn(store: Pick<Store, 'read' | 'commit'>): () => Promise<LinkKey> {
  let known: Promise<LinkKey> | null = null;
  return () => {
    known ??= read(store).catch((error: unknown) => {
      known = null;
      throw error;
    });
    return known;
  };
}

async function read(store: Pick<Store, 'read' | 'commit'>): Promise<LinkKey> {
  for (;;) {
    const line = (await store.read(STREAM)).flatMap(({ lines }) => lines)[0];
    if (line !== undefined) return Buffer.from((JSON.parse(line) as Line).key, 'base64url');
    const made: Line = { key: randomBytes(32).toString('base64url') };
    // If another process wrote a key first, the next read returns that key.
    await store.commit([{ stream: STREAM, after: 0, lines: [JSON.stringify(made)], commands: [] }]);
  }
}
