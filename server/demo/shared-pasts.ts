/**
 * Keeps the demonstration's past (ADR 74). The store has one compressed copy of it, so a demonstration outlives the build that it
 * began under, and opens on any server.
 */
import { readFile } from 'node:fs/promises';
import path from 'node:path';
import { promisify } from 'node:util';
import { brotliDecompress } from 'node:zlib';
import type { Store } from '#shared/host/base/store.ts';
import { packedPastStream, pastIdOf } from '#shared/host/base/stream-names.ts';
import { readCache, writeCache } from '#shared/host/class/base/caches.ts';
import { packageRoot } from '../system/package-root.ts';

export interface PackedPast {
  readonly id: string;
  /** The lines of each stream, compressed with Brotli, in base64. */
  readonly streams: Readonly<Record<string, string>>;
}

const FORMAT = '1';

/** Where the build leaves its past. */
export const PAST_FILE = path.join(packageRoot(), 'dist', 'server', 'demo-past.json');

export async function readBuiltPast(): Promise<PackedPast> {
  return JSON.parse(await readFile(PAST_FILE, 'utf8')) as PackedPast;
}

async function readStored(store: Store, id: string): Promise<PackedPast | null> {
  return (await readCache<PackedPast>(store, packedPastStream(id), FORMAT))?.value ?? null;
}

/** Returns a function that resolves to the id of this server's past. Its first call stores that past, unless the store has it. */
export function pastInstaller(store: Store, read: () => Promise<PackedPast>): () => Promise<string> {
  let installed: Promise<string> | null = null;
  async function install(): Promise<string> {
    const past = await read();
    if ((await readStored(store, past.id)) === null)
      await writeCache(store, packedPastStream(past.id), FORMAT, { ...past, length: 0 });
    return past.id;
  }
  return () =>
    (installed ??= install().catch((error: unknown) => {
      installed = null;
      throw error;
    }));
}

/** Lets the streams of stored pasts be read like any others. Writes pass them by, so nobody can change or delete one. */
export function withSharedPasts<Kind extends Store>(store: Kind, wallTime: () => number): Kind {
  const pasts = new Map<string, PackedPast>();
  async function linesIn(id: string, stream: string): Promise<readonly string[]> {
    const past = pasts.get(id) ?? (await readStored(store, id));
    if (past !== null) pasts.set(id, past);
    const packed = past?.streams[stream];
    if (packed === undefined) return [];
    return (await promisify(brotliDecompress)(Buffer.from(packed, 'base64'))).toString().split('\n');
  }
  const shared: Pick<Store, 'read' | 'lastAt'> = {
    async read(stream, after) {
      const id = pastIdOf(stream);
      if (id === null) return store.read(stream, after);
      const lines = await linesIn(id, stream);
      return lines.length === 0 ? [] : [{ after: 0, lines, commands: [] }];
    },
    // A past has no date of its own, and is always in use.
    lastAt: (stream) => (pastIdOf(stream) === null ? store.lastAt(stream) : Promise.resolve(wallTime())),
  };
  return { ...store, ...shared };
}
