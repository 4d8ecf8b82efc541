/** The worker thread that holds the SQLite file. store-in-thread.ts starts it. It serves calls in their order. */
import { parentPort, workerData } from 'node:worker_threads';
import { createBirpc, type BirpcReturn } from 'birpc';
import { DamagedStream, type ServerStore } from '#shared/host/base/store.ts';
import { threadChannel } from '../system/thread-channel.ts';
import type { OnDamage } from './correct-row.ts';
import { errorCode } from './sqlite.ts';
import { repairFile, type FileRepair } from './sqlite-repair.ts';
import { sqliteStore } from './sqlite-store.ts';
import { chunksOf, packError, type Chunk } from './thread-messages.ts';
import { breakSeal, closeSeal, openSeal } from './sqlite-seal.ts';

export interface StoreListener {
  readonly onDamage: OnDamage;
}

export interface StoreThread extends Required<Omit<ServerStore, 'read' | 'diskUse' | 'heartbeat'>> {
  /** Null if the file needed no repair. */
  readonly repair: () => FileRepair | null;
  /** Begins to read. The caller chooses the number `reading`. Null: there are no lines. */
  readonly firstChunk: (stream: string, after: number | undefined, reading: number) => Promise<Chunk | null>;
  readonly nextChunk: (reading: number) => Chunk | null;
}

function open(file: string, onDamage: OnDamage): StoreThread {
  const repair = repairFile(file);
  openSeal(file);
  const { read, ...store } = sqliteStore(file, undefined, onDamage);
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
    close: async () => {
      await store.close();
      closeSeal(file);
    },
  };
}

const isDamage = (error: unknown): boolean =>
  error instanceof DamagedStream || /^SQLITE_(CORRUPT|NOTADB)/.test(errorCode(error) ?? '');

const withPackedErrors =
  (file: string, serve: (...args: unknown[]) => unknown) =>
  async (...args: unknown[]): Promise<unknown> => {
    try {
      return await serve(...args);
    } catch (error) {
      if (isDamage(error)) breakSeal(file);
      throw packError(error, args);
    }
  };

try {
  if (parentPort === null) throw new Error('this module must run in a worker thread');
  const { file } = workerData as { readonly file: string };
  const server: BirpcReturn<StoreListener, StoreThread> = createBirpc<StoreListener, StoreThread>(
    open(file, (stream, outcome) => {
      breakSeal(file);
      void server.onDamage(stream, outcome);
    }),
    {
      ...threadChannel(parentPort),
      eventNames: ['onDamage'],
      resolver: (_name, serve) => withPackedErrors(file, serve),
    },
  );
} catch (error) {
  throw packError(error, []);
}
