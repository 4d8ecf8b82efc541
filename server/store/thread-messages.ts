/** What passes between the server and the store's thread: streams in chunks, and errors. */
import { DamagedStream, type StoredChunk } from '#shared/host/base/store.ts';
import { errorCode } from './sqlite.ts';

/** A part of a long stream. It is a few long strings, so it unpacks fast. */
export interface Chunk {
  readonly after: number;
  readonly lines: string;
  readonly commands: string;
  readonly isLast: boolean;
}

/** In characters. */
const CHUNK_SIZE = 512 * 1024;

export function* chunksOf(chunks: readonly StoredChunk[]): Generator<Chunk, undefined> {
  for (let i = 0; i < chunks.length;) {
    const after = chunks[i]?.after ?? 0;
    const lines: string[] = [];
    const commands: string[] = [];
    for (let size = 0; size < CHUNK_SIZE && i < chunks.length; i += 1) {
      const chunk = chunks[i];
      const text = chunk?.lines.join('\n') ?? '';
      lines.push(text);
      commands.push(...(chunk?.commands ?? []));
      size += text.length;
    }
    yield { after, lines: lines.join('\n'), commands: commands.join(' '), isLast: i === chunks.length };
  }
}

export function decodeChunk({ after, lines, commands }: Chunk): StoredChunk {
  return { after, lines: lines.split('\n'), commands: commands === '' ? [] : commands.split(' ') };
}

interface Details {
  readonly kind: 'damaged' | 'range' | 'other';
  /** SQLite's own, such as SQLITE_FULL. */
  readonly code: string | undefined;
  /** Set if the call was about a single stream. */
  readonly stream: string | undefined;
}

/** Wraps an error for the other thread, which can receive only a plain Error. It also takes the failed call's arguments. */
export function packError(error: unknown, [stream]: readonly unknown[]): Error {
  const cause: Details = {
    kind: error instanceof DamagedStream ? 'damaged' : error instanceof RangeError ? 'range' : 'other',
    code: errorCode(error),
    stream: typeof stream === 'string' ? stream : undefined,
  };
  return new Error((error as Error).message, { cause });
}

const isDetails = (cause: unknown): cause is Details => cause instanceof Object && 'kind' in cause;

export function unpackError(error: Error): Error {
  const { message, cause } = error;
  if (!isDetails(cause)) return error;
  const { kind, code, stream } = cause;
  const original =
    kind === 'damaged'
      ? new DamagedStream(stream ?? '', message)
      : new (kind === 'range' ? RangeError : Error)(message);
  return Object.assign(original, { code, stream });
}
