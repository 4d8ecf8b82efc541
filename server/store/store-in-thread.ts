/** A SQLite store in a worker thread. The server goes on while that thread waits for the disk. */
import path from 'node:path';
import { Worker } from 'node:worker_threads';
import { createBirpc } from 'birpc';
import type { ServerStore, StoredChunk } from '#shared/host/base/store.ts';
import { threadChannel } from '../system/thread-channel.ts';
import type { OnDamage } from './correct-row.ts';
import type { FileRepair } from './sqlite-repair.ts';
import type { StoreListener, StoreThread } from './sqlite-thread.ts';
import { decodeChunk, unpackError } from './thread-messages.ts';

/** The thread's file ends in `.ts` in the source, and in `.js` in the build, as this one does. */
const THREAD = new URL(`./sqlite-thread${path.extname(import.meta.filename)}`, import.meta.url);

/** Rejects if the file cannot be opened. Calls `onRepair` if the file was damaged. */
export async function storeInThread(
  file: string,
  onRepair: (repair: FileRepair) => void = () => undefined,
  onDamage: OnDamage = () => undefined,
): Promise<ServerStore> {
  const worker = new Worker(THREAD, { workerData: { file } });
  let whyGone: Error | null = null;
  const thread = createBirpc<StoreThread, StoreListener>(
    { onDamage },
    {
      ...threadChannel(worker),
      onRequest: async (request, send) => {
        if (whyGone !== null) throw whyGone;
        await send(request).catch((error: Error) => Promise.reject(unpackError(error)));
      },
    },
  );

  function end(reason: Error): void {
    whyGone = reason;
    void thread.$rejectPendingCalls(({ reject }) => reject(reason));
  }
  worker.on('error', end);
  worker.on('exit', () => end(new Error('the store worker thread has exited')));

  let readings = 0;
  /** Asks for one chunk after another, so that the server goes on between them. */
  async function read(stream: string, after?: number): Promise<readonly StoredChunk[]> {
    const reading = (readings += 1);
    const stored: StoredChunk[] = [];
    let chunk = await thread.firstChunk(stream, after, reading);
    for (; chunk !== null; chunk = chunk.isLast ? null : await thread.nextChunk(reading))
      stored.push(decodeChunk(chunk));
    return stored;
  }

  async function close(): Promise<void> {
    await thread.close();
    await worker.terminate();
  }

  const repair = await thread.repair();
  if (repair !== null) onRepair(repair);
  return {
    commit: thread.commit,
    read,
    idleSince: thread.idleSince,
    dueBy: thread.dueBy,
    setDue: thread.setDue,
    lengths: thread.lengths,
    lastAt: thread.lastAt,
    remove: thread.remove,
    setName: thread.setName,
    setNames: thread.setNames,
    names: thread.names,
    damagedNames: thread.damagedNames,
    forgetName: thread.forgetName,
    scrub: thread.scrub,
    close,
  };
}
