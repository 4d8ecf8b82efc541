/** The worker thread that holds the SQLite file. store-in-thread.ts starts it. It serves calls in their order. */
import { parentPort, workerData } from 'node:worker_threads';
import { createBirpc } from 'birpc';
import type { Store } from '../../shared/host/base/store.ts';
import { channelTo } from '../system/thread-channel.ts';
import { repairFile, type Repair } from './sqlite-repair.ts';
import { sqliteStore } from './sqlite-store.ts';
import { chunksOf, packed, type Chunk } from './thread-messages.ts';

export interface StoreThread extends Omit<Store, 'read'> {
  /** Null if the file needed no repair. */
  readonly repair: () => Repair | null;
  /** Begins to read. The caller chooses the number `reading`. Null: there are no lines. */
  readonly firstChunk: (stream: string, after: number | undefined, reading: number) => Promise<Chunk | null>;
  readonly nextChunk: (reading: number) => Chunk | null;
}

function open(file: string): StoreThread {
  const repair = repairFile(file);
  const { read, ...store } = sqliteStore(file);
  const readings = new Map<number, Generator<Chunk, undefined>>();

  function nextChunk(reading: number): Chunk | null {
    const chunk = readings.get(reading)?.next().value ?? null;
    if (chunk?.isLast !== false) readings.delete(reading);
    return chunk;
  }

  return {
    ...store,
    repair: () => repair,
    firstChunk: async (stream, after, reading) => {
      readings.set(reading, chunksOf(await read(stream, after)));
      return nextChunk(reading);
    },
    nextChunk,
  };
}

const withPackedErrors =
  (serve: (...args: unknown[]) => unknown) =>
  async (...args: unknown[]): Promise<unknown> => {
    try {
      return await serve(...args);
    } catch (error) {
      throw packed(error, args);
    }
  };

try {
  const functions = open((workerData as { readonly file: string }).file);
  if (parentPort !== null)
    createBirpc(functions, { ...channelTo(parentPort), resolver: (_name, serve) => withPackedErrors(serve) });
} catch (error) {
  throw packed(error, []);
}
