/** The thread that holds the file: what is asked of it is done in order, and answered. */
import { parentPort, workerData } from 'node:worker_threads';
import type { StoreAnswer, StoreQuestion } from './store-in-thread.ts';
import { failureOf } from './thread-error.ts';
import type { Store, Stretch } from '../../shared/host/base/store.ts';
import { mendFile } from './sqlite-repair.ts';
import { partsOf, type Part } from './stream-chunks.ts';
import { sqliteStore } from './sqlite-store.ts';

const { file } = workerData as { readonly file: string };
const answer = (what: StoreAnswer) => parentPort?.postMessage(what);

/** Parts that nobody has asked for yet, by the question that they answer. */
const reading = new Map<unknown, Generator<Part, undefined>>();

function nextPart(question: unknown): Part | null {
  const part = reading.get(question)?.next().value ?? null;
  if (part?.isLast !== false) reading.delete(question);
  return part;
}

function serve(store: Store, broken: string | null): void {
  parentPort?.on('message', ({ id, method, args }: StoreQuestion) => {
    if (method === 'more') {
      answer({ id, result: nextPart(args[0]), error: null });
      return;
    }
    const work = store[method] as (...args: readonly unknown[]) => Promise<unknown>;
    work(...args).then(
      (result) => {
        if (method === 'read') reading.set(id, partsOf(result as readonly Stretch[]));
        answer({ id, result: method === 'read' ? nextPart(id) : result, error: null });
        if (method === 'close') parentPort?.close();
      },
      (error: unknown) => {
        answer({ id, result: null, error: failureOf(error, args) });
      },
    );
  });
  answer({ id: 0, result: broken, error: null });
}

try {
  const broken = mendFile(file);
  serve(sqliteStore(file), broken);
} catch (error) {
  answer({ id: 0, result: null, error: failureOf(error, []) });
}
