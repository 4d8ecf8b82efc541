/** Lets a solo game go on in memory when the browser's storage is full or blocked. */
import { memoryStore } from '#shared/host/base/memory-store.ts';
import type { Store } from '#shared/host/base/store.ts';

/**
 * Writes to `disk` until a write fails twice. All later writes go to memory, so the disk keeps a consistent earlier
 * state. `onUnsaved` is called once for each stream that moves to memory.
 */
export async function fallbackStore(
  disk: Store,
  now: () => number,
  onUnsaved: (stream: string) => void,
): Promise<Store> {
  const memory = memoryStore(now);
  const moved = new Map<string, Promise<void>>();
  const isBlocked = await disk.lastAt('').then(
    () => false,
    () => true,
  );
  const stored = isBlocked ? memoryStore(now) : disk;
  let hasFailed = isBlocked;

  async function copy(stream: string): Promise<void> {
    // If the disk can't be read either, the next write tries again.
    const [stretches, names] = await Promise.all([stored.read(stream), stored.names(stream)]).catch(
      (error: unknown) => {
        moved.delete(stream);
        throw error;
      },
    );
    await memory.commit(stretches.map((stretch) => ({ stream, ...stretch })));
    await memory.setNames(stream, names);
  }

  async function write<Result>(streams: readonly string[], change: (store: Store) => Promise<Result>): Promise<Result> {
    if (!hasFailed) {
      try {
        return await change(disk).catch(() => change(disk));
      } catch (error) {
        // An invalid append is not the disk's fault.
        if (error instanceof RangeError) throw error;
        hasFailed = true;
      }
    }
    for (const stream of streams) {
      if (!moved.has(stream)) {
        moved.set(stream, copy(stream));
        onUnsaved(stream);
      }
      await moved.get(stream);
    }
    return change(memory);
  }

  const storeOf = async (stream: string): Promise<Store> => (await moved.get(stream)?.then(() => memory)) ?? stored;

  return {
    commit: (appends) =>
      write(
        appends.map(({ stream }) => stream),
        (store) => store.commit(appends),
      ),
    setName: (stream, member, name) => write([stream], (store) => store.setName(stream, member, name)),
    setNames: (stream, names) => write([stream], (store) => store.setNames(stream, names)),
    forgetName: (stream, member) => write([stream], (store) => store.forgetName(stream, member)),
    remove: async (stream) => {
      await memory.remove(stream);
      await stored.remove(stream);
    },
    read: async (stream, after) => (await storeOf(stream)).read(stream, after),
    names: async (stream) => (await storeOf(stream)).names(stream),
    lastAt: async (stream) => (await storeOf(stream)).lastAt(stream),
    lengths: async (streams) => new Map([...(await stored.lengths(streams)), ...(await memory.lengths(streams))]),
    idleSince: async (moment) => [
      ...(await stored.idleSince(moment)).filter((stream) => !moved.has(stream)),
      ...(await memory.idleSince(moment)),
    ],
    close: () => disk.close(),
  };
}
