/**
 * The store holds append-only streams of lines. A session's stream is exactly its record: the header, then one event
 * per line. The store is asynchronous and uses optimistic concurrency, without locks. Each append states the stream
 * length that it expects.
 */

/** Lines that belong together: all of them are kept, or none. */
export interface Append {
  readonly stream: string;
  /** How many lines the stream has, as far as the writer knows. */
  readonly after: number;
  /** JSON, one line each, without line breaks. */
  readonly lines: readonly string[];
  /** Ids of the commands that produced these lines. A read of the stream returns them too. */
  readonly commands: readonly string[];
  /** This append does not count as use: the stream keeps its age. */
  readonly quiet?: boolean;
  /** Ties this append to the previous one, which is for another stream. Both are kept, or both are stale. */
  readonly tied?: boolean;
}

/** `stale`: the stream's length is not the one that the writer expected. Nothing of this append is kept. */
export type AppendResult = 'kept' | 'stale';

export interface StoredChunk {
  /** How many lines of the stream precede `lines`. */
  readonly after: number;
  readonly lines: readonly string[];
  readonly commands: readonly string[];
}

/** In characters. */
export function chunksSize(chunks: readonly StoredChunk[]): number {
  let size = 0;
  for (const { lines, commands } of chunks) for (const text of [...lines, ...commands]) size += text.length;
  return size;
}

/** In bytes. `free` is Infinity if the store can't see its disk. */
export interface DiskUse {
  readonly used: number;
  readonly free: number;
}

export interface Store {
  /**
   * Writes the appends in order, in one transaction, and resolves once they are durable. A stale append fails with those
   * tied to it, and the others are kept. If it rejects, nothing was written.
   */
  commit: (appends: readonly Append[]) => Promise<readonly AppendResult[]>;
  /**
   * Reads the lines after the first `after`, or only the last line if that is −1. The first chunk may begin earlier, and
   * several appends may be merged into one.
   */
  read: (stream: string, after?: number) => Promise<readonly StoredChunk[]>;
  /** The streams that were last used (appended to) before `moment`, in milliseconds since 1970. */
  idleSince: (moment: number) => Promise<readonly string[]>;
  /** The line count of each stream, in one query. Streams that don't exist are left out. */
  lengths: (streams: readonly string[]) => Promise<ReadonlyMap<string, number>>;
  /** When it was last used, in milliseconds since 1970; null where there is no such stream. */
  lastAt: (stream: string) => Promise<number | null>;
  /** Deletes the stream and its names completely. */
  remove: (stream: string) => Promise<void>;
  /** Names are stored apart from the streams, so deleting a name changes no stream. */
  setName: (stream: string, member: string, name: string) => Promise<void>;
  /** Replaces all names of the stream atomically. A reader sees either the old names or the new ones. */
  setNames: (stream: string, names: ReadonlyMap<string, string>) => Promise<void>;
  /** Leaves out the rows that are damaged beyond repair. */
  names: (stream: string) => Promise<ReadonlyMap<string, string>>;
  forgetName: (stream: string, member: string) => Promise<void>;
  /** The readable parts of the rows that `names` leaves out. Only stores with checksums have this. */
  damagedNames?: (stream: string) => Promise<ReadonlyMap<string, string>>;
  close: () => Promise<void>;
}

/** When a server last showed that it was running, in milliseconds since 1970. It isn't part of a backup. */
export interface Heartbeat {
  /** Null if no server has left one. `restored` if the data has been replaced with a backup since. */
  readonly last: () => Promise<number | 'restored' | null>;
  readonly beat: (now: number) => Promise<void>;
}

/**
 * A server's store also knows when each stream is next due for a review, so that a sweep never visits what is kept for good.
 * A new stream is due at once, and so is a class's log after every append.
 */
export interface ServerStore extends Store {
  /** The streams that are due by `moment`, in milliseconds since 1970. */
  dueBy: (moment: number) => Promise<readonly string[]>;
  /** Infinity: never. */
  setDue: (streams: readonly string[], moment: number) => Promise<void>;
  /** Looks for damage in the next share of the names, and corrects what it can. */
  scrub?: () => Promise<void>;
  /** Only stores on a server's disk have these. */
  diskUse?: () => Promise<DiskUse>;
  heartbeat?: Heartbeat;
}

/** Checks the preconditions of an append. A failure means a bug in the caller, and nothing is stored. */
export function checkAppends(appends: readonly Append[]): void {
  for (const { stream, lines, commands } of appends) {
    if (lines.length === 0) throw new RangeError(`an append to ${stream} has no lines`);
    if (lines.some((line) => line.includes('\n'))) throw new RangeError(`a line for ${stream} has a line break in it`);
    if (commands.some((id) => id === '' || id.includes(' '))) {
      throw new RangeError(`the id of a command for ${stream} is empty, or has a space in it`);
    }
  }
}

/** Splits the appends into groups, in order. An append that is tied to no other is a group of its own. */
export function appendGroupsOf(appends: readonly Append[]): readonly (readonly Append[])[] {
  const groups: Append[][] = [];
  for (const one of appends) {
    const group = one.tied === true ? groups.at(-1) : undefined;
    if (group === undefined) groups.push([one]);
    else group.push(one);
  }
  return groups;
}

/** For a store without concurrent writers. */
export function appendInGroups(
  appends: readonly Append[],
  lengthOf: (stream: string) => number,
  append: (one: Append) => AppendResult,
): readonly AppendResult[] {
  return appendGroupsOf(appends).flatMap((group) => {
    const isStale = group.length > 1 && group.some(({ stream, after }) => lengthOf(stream) !== after);
    return group.map((one) => (isStale ? 'stale' : append(one)));
  });
}

/** A stream's stored content differs from the written content. All other streams stay readable. */
export class DamagedStream extends Error {
  readonly stream: string;

  constructor(stream: string, message: string) {
    super(message);
    this.name = 'DamagedStream';
    this.stream = stream;
  }
}
