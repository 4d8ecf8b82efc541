/** Records what is written to a store, so that another can be filled with the same. */
import type { Store } from '#shared/host/base/store.ts';

/** A method's name and its arguments. */
export type Write = readonly [string, ...unknown[]];

const WRITING = ['commit', 'remove', 'setName', 'setNames', 'forgetName'];

export function recordWrites(store: Store, writes: Write[]): Store {
  const recording = WRITING.map((method) => [
    method,
    (...args: unknown[]) => {
      writes.push([method, ...structuredClone(args)]);
      return store[method](...args);
    },
  ]);
  return { ...store, ...Object.fromEntries(recording) };
}
