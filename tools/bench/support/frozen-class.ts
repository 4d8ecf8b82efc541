/** A copy of a stored class, so that opening it at different points of a term can be timed side by side. */
import { setTimeout } from 'node:timers/promises';
import { setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';
import { memoryStore } from '#shared/host/base/memory-store.ts';
import type { ServerStore, Store } from '#shared/host/base/store.ts';
import { classStream, rosterStream, snapshotStream } from '#shared/host/base/stream-names.ts';
import { InProcessServer } from './in-process-server.ts';

setFlagsFromString('--expose-gc');
const collectGarbage = runInNewContext('gc') as () => void;
/** The collector's threads go on sweeping for a while, and their time would count. */
const SWEEP_MS = 200;

export interface FrozenClass {
  /** CPU milliseconds from a dashboard's request to a server with nothing in memory until its first view. */
  readonly timeOpening: () => Promise<number>;
}

export async function frozenClass(
  from: Store,
  credential: { readonly code: string; readonly token: string },
): Promise<FrozenClass> {
  const stream = classStream(credential.code);
  const copy = memoryStore(() => 0);
  for (const stretch of await from.read(stream)) await copy.commit([{ stream, ...stretch }]);
  for (const name of [stream, rosterStream(credential.code), snapshotStream(credential.code)]) {
    await copy.setNames(name, await from.names(name));
  }
  // Writes are dropped, so that no opening can leave a snapshot for the next.
  const store: ServerStore = {
    ...copy,
    commit: (appends) => Promise.resolve(appends.map(() => 'kept')),
    setNames: () => Promise.resolve(),
  };
  return {
    timeOpening: async () => {
      const server = new InProcessServer('frozen', store);
      const line = server.connect();
      collectGarbage();
      await setTimeout(SWEEP_MS);
      const before = process.cpuUsage();
      const { user, system } = await new Promise<NodeJS.CpuUsage>((resolve, reject) => {
        line.emit('enterClass', { ...credential, patches: true }, ({ ok }) =>
          ok ? resolve(process.cpuUsage(before)) : reject(new Error('The class did not open.')),
        );
      });
      await server.restart();
      return (user + system) / 1000;
    },
  };
}
