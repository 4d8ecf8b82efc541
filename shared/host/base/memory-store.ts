/** A store that keeps nothing beyond the process: for tests, and for trying things out. */
import {
  checkAppends,
  appendInGroups,
  type Append,
  type AppendResult,
  type ServerStore,
  type StoredChunk,
} from './store.ts';
import { isClassLog } from './stream-names.ts';

interface Stream {
  length: number;
  at: number;
  readonly chunks: StoredChunk[];
}

/** `now`: milliseconds since 1970. */
export function memoryStore(now: () => number): ServerStore {
  const streams = new Map<string, Stream>();
  const names = new Map<string, Map<string, string>>();
  const due = new Map<string, number>();

  function append({ stream: name, after, lines, commands, quiet = false }: Append): AppendResult {
    const stream = streams.get(name) ?? { length: 0, at: 0, chunks: [] };
    if (stream.length !== after) return 'stale';
    stream.chunks.push({ after, lines: [...lines], commands: [...commands] });
    stream.length += lines.length;
    if (!quiet || after === 0) stream.at = now();
    streams.set(name, stream);
    if (after === 0 || isClassLog(name)) due.set(name, 0);
    return 'kept';
  }

  return {
    commit: (appends) =>
      new Promise((resolve) => {
        checkAppends(appends);
        resolve(appendInGroups(appends, (name) => streams.get(name)?.length ?? 0, append));
      }),
    read: (name, after = 0) => {
      const { length, chunks } = streams.get(name) ?? { length: 0, chunks: [] };
      const from = after < 0 ? length + after : after;
      const earlier = chunks.findLastIndex((chunk) => chunk.after + chunk.lines.length <= from);
      return Promise.resolve(chunks.slice(earlier + 1));
    },
    idleSince: (moment) => Promise.resolve([...streams].filter(([, { at }]) => at < moment).map(([name]) => name)),
    dueBy: (moment) => Promise.resolve([...due].filter(([, at]) => at <= moment).map(([name]) => name)),
    setDue: (wanted, moment) => {
      for (const name of wanted) {
        if (moment === Infinity) due.delete(name);
        else due.set(name, moment);
      }
      return Promise.resolve();
    },
    lengths: (wanted) =>
      Promise.resolve(
        new Map(
          wanted.flatMap((name) => {
            const length = streams.get(name)?.length;
            return length === undefined ? [] : [[name, length] as const];
          }),
        ),
      ),
    lastAt: (name) => Promise.resolve(streams.get(name)?.at ?? null),
    remove: (name) => {
      streams.delete(name);
      names.delete(name);
      due.delete(name);
      return Promise.resolve();
    },
    setName: (stream, member, name) => {
      const known = names.get(stream) ?? new Map<string, string>();
      names.set(stream, known.set(member, name));
      return Promise.resolve();
    },
    setNames: (stream, all) => {
      names.set(stream, new Map(all));
      return Promise.resolve();
    },
    names: (stream) => Promise.resolve(new Map(names.get(stream))),
    forgetName: (stream, member) => {
      names.get(stream)?.delete(member);
      return Promise.resolve();
    },
    close: () => Promise.resolve(),
  };
}
