/** Stores this browser's local games in IndexedDB. All appends of one commit are one transaction. */
import { createStore, promisifyRequest as done } from 'idb-keyval';
import {
  checkAppends,
  appendGroupsOf,
  type Append,
  type AppendResult,
  type Store,
  type StoredChunk,
} from '#shared/host/base/store.ts';

interface Head {
  readonly stream: string;
  /** The stream's length in lines. */
  readonly length: number;
  /** When it was last used, in milliseconds since 1970. */
  readonly at: number;
}

type Names = ReadonlyMap<string, string>;
type Section = 'head' | 'lines' | 'names';

/** The range of all keys with this prefix. An array sorts after any number or string. */
const all = (...start: readonly string[]): IDBKeyRange => IDBKeyRange.bound(start, [...start, []]);

/** `now`: milliseconds since 1970. */
export function browserStore(now: () => number, name = 'three-armies-games'): Store {
  const open = createStore(name, 'streams');
  const get = <Value>(rows: IDBObjectStore, section: Section, stream: string): Promise<Value | undefined> =>
    done(rows.get([section, stream]) as IDBRequest<Value | undefined>);

  async function append(
    rows: IDBObjectStore,
    group: readonly Append[],
    moment: number,
  ): Promise<readonly AppendResult[]> {
    const heads = await Promise.all(group.map(({ stream }) => get<Head>(rows, 'head', stream)));
    if (group.some(({ after }, i) => (heads[i]?.length ?? 0) !== after)) return group.map(() => 'stale');
    return group.map(({ stream, after, lines, commands, quiet }, i) => {
      rows.put({ after, lines, commands } satisfies StoredChunk, ['lines', stream, after]);
      const at = quiet === true ? (heads[i]?.at ?? moment) : moment;
      rows.put({ stream, length: after + lines.length, at } satisfies Head, ['head', stream]);
      return 'kept';
    });
  }

  /** Carries out a change, and waits until it is durable. */
  const change = <Result>(work: (rows: IDBObjectStore) => Promise<Result> | Result): Promise<Result> =>
    open('readwrite', async (rows) => {
      const working = (async () => work(rows))().catch((error: unknown) => {
        // Otherwise the writes before the failed one would be committed. A failed request has aborted already.
        if (rows.transaction.error === null) rows.transaction.abort();
        throw error;
      });
      const [result] = await Promise.all([working, done(rows.transaction)]);
      return result;
    });

  const changeNames = (stream: string, edit: (names: Map<string, string>) => void): Promise<void> =>
    change(async (rows) => {
      const names = new Map(await get<Names>(rows, 'names', stream));
      edit(names);
      rows.put(names, ['names', stream]);
    });

  return {
    commit: async (appends) => {
      checkAppends(appends);
      if (appends.length === 0) return [];
      return change(async (rows) => {
        const kept: AppendResult[] = [];
        const moment = now();
        for (const group of appendGroupsOf(appends)) kept.push(...(await append(rows, group, moment)));
        return kept;
      });
    },
    read: (stream, after = 0) =>
      open('readonly', async (rows) => {
        const length = (await get<Head>(rows, 'head', stream))?.length ?? 0;
        const from = after < 0 ? length + after : after;
        const stretches = await done(rows.getAll(all('lines', stream)) as IDBRequest<StoredChunk[]>);
        return stretches.filter((stretch) => stretch.after + stretch.lines.length > from);
      }),
    idleSince: (moment) =>
      open('readonly', async (rows) => {
        const heads = await done(rows.getAll(all('head')) as IDBRequest<Head[]>);
        return heads.filter(({ at }) => at < moment).map(({ stream }) => stream);
      }),
    lengths: (streams) =>
      open('readonly', async (rows) => {
        const heads = await Promise.all(streams.map((stream) => get<Head>(rows, 'head', stream)));
        return new Map(heads.flatMap((head) => (head === undefined ? [] : [[head.stream, head.length]])));
      }),
    lastAt: (stream) => open('readonly', async (rows) => (await get<Head>(rows, 'head', stream))?.at ?? null),
    remove: (stream) =>
      change((rows) => {
        rows.delete(['head', stream]);
        rows.delete(['names', stream]);
        rows.delete(all('lines', stream));
      }),
    setName: (stream, member, called) => changeNames(stream, (names) => names.set(member, called)),
    setNames: (stream, names) =>
      change((rows) => {
        rows.put(new Map(names), ['names', stream]);
      }),
    names: (stream) => open('readonly', async (rows) => (await get<Names>(rows, 'names', stream)) ?? new Map()),
    forgetName: (stream, member) => changeNames(stream, (names) => names.delete(member)),
    close: () => Promise.resolve(),
  };
}
