/** The worker thread that holds the SQLite file. store-in-thread.ts starts it. It serves calls in their order. */
import { parentPort, workerData } from 'node:worker_threads';
import { createBirpc } from 'birpc';
import type { Store } from '../../shared/host/base/store.ts';
import { channelTo } from '../system/thread-channel.ts';
import { mendFile } from './sqlite-repair.ts';
import { sqliteStore } from './sqlite-store.ts';
import { partsOf, type Part } from './stream-chunks.ts';
import { packed } from './thread-error.ts';

export interface StoreThread extends Omit<Store, 'read'> {
  /** Where the damaged file is kept, if this one had to be mended. */
  readonly broken: () => string | null;
  /** Begins to read. The caller chooses the number `reading`. Null: there are no lines. */
  readonly firstPart: (stream: string, after: number | undefined, reading: number) => Promise<Part | null>;
  readonly nextPart: (reading: number) => Part | null;
}

function open(file: string): StoreThread {
  const broken = mendFile(file);
  const { read, ...store } = sqliteStore(file);
  const readings = new Map<number, Generator<Part, undefined>>();

  function nextPart(reading: number): Part | null {
    const part = readings.get(reading)?.next().value ?? null;
    if (part?.isLast !== false) readings.delete(reading);
    return part;
  }

  return {
    ...store,
    broken: () => broken,
    firstPart: async (stream, after, reading) => {
      readings.set(reading, partsOf(await read(stream, after)));
      return nextPart(reading);
    },
    nextPart,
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
