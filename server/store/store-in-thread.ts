/** A SQLite store in a thread of its own: while it waits for the disk, everyone else is served. */
import { Worker } from 'node:worker_threads';
import { stretchOf, type Part } from './stream-chunks.ts';
import { errorOf, type Failure } from './thread-error.ts';
import type { Store, Stretch } from '../../shared/host/base/store.ts';

export interface StoreQuestion {
  readonly id: number;
  /** `more`: the next part of what was read last under this id. */
  readonly method: keyof Store | 'more';
  readonly args: readonly unknown[];
}

export interface StoreAnswer {
  readonly id: number;
  readonly result: unknown;
  readonly error: Failure | null;
}

interface Asker {
  readonly resolve: (result: never) => void;
  readonly reject: (error: unknown) => void;
}

/** Rejects where the file cannot be opened. `onMended` is told where a broken one is kept. */
export async function storeInThread(
  file: string,
  onMended: (broken: string) => void = () => undefined,
): Promise<Store> {
  const worker = new Worker(new URL('./sqlite-thread.mjs', import.meta.url), { workerData: { file } });
  const askers = new Map<number, Asker>();
  let last = 0;
  let dead: unknown = null;

  function wait<T>(id: number): Promise<T> {
    return new Promise<T>((resolve, reject) => {
      if (dead === null) askers.set(id, { resolve, reject });
      else reject(dead instanceof Error ? dead : new Error('the thread of the store is gone'));
    });
  }

  function ask<T>(method: StoreQuestion['method'], ...args: readonly unknown[]): Promise<T> {
    last += 1;
    worker.postMessage({ id: last, method, args } satisfies StoreQuestion);
    return wait<T>(last);
  }

  /** The next part is asked for once this one has arrived: between them everyone else is served. */
  async function read(stream: string, after?: number): Promise<readonly Stretch[]> {
    const reading = last + 1;
    const stretches: Stretch[] = [];
    let part = await ask<Part | null>('read', stream, after);
    for (; part !== null; part = part.isLast ? null : await ask<Part>('more', reading)) stretches.push(stretchOf(part));
    return stretches;
  }

  function end(reason: unknown): void {
    dead = reason;
    for (const { reject } of askers.values()) reject(reason);
    askers.clear();
  }

  worker.on('message', ({ id, result, error }: StoreAnswer) => {
    const asker = askers.get(id);
    askers.delete(id);
    if (error === null) asker?.resolve(result as never);
    else asker?.reject(errorOf(error));
  });
  worker.on('error', end);
  worker.on('exit', () => {
    end(new Error('the thread of the store is gone'));
  });
  // It says so once the file is open.
  const broken = await wait<string | null>(0);
  if (broken !== null) onMended(broken);

  return {
    commit: (appends) => ask('commit', appends),
    read,
    idleSince: (moment) => ask('idleSince', moment),
    lengths: (streams) => ask('lengths', streams),
    lastAt: (stream) => ask('lastAt', stream),
    remove: (stream) => ask('remove', stream),
    setName: (stream, member, name) => ask('setName', stream, member, name),
    setNames: (stream, names) => ask('setNames', stream, names),
    names: (stream) => ask('names', stream),
    forgetName: (stream, member) => ask('forgetName', stream, member),
    close: () => ask('close'),
  };
}
