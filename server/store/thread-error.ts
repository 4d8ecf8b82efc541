/** Passes errors between threads. Only a plain Error arrives intact, with its message and its cause. */
import { DamagedStream } from '../../shared/host/base/damaged-stream.ts';

interface Details {
  readonly kind: 'damaged' | 'range' | 'other';
  /** SQLite's own, such as SQLITE_FULL. */
  readonly code: string | undefined;
  /** Set if the call was about a single stream. */
  readonly stream: string | undefined;
}

/** The second parameter holds the arguments of the call that failed. */
export function packed(error: unknown, [stream]: readonly unknown[]): Error {
  const { message, code } = error as { readonly message: string; readonly code?: string };
  const cause: Details = {
    kind: error instanceof DamagedStream ? 'damaged' : error instanceof RangeError ? 'range' : 'other',
    code,
    stream: typeof stream === 'string' ? stream : undefined,
  };
  return new Error(message, { cause });
}

const isDetails = (cause: unknown): cause is Details => cause instanceof Object && 'kind' in cause;

/** The error as it was before `packed`. Any other error stays as it is. */
export function unpacked(error: Error): Error {
  const { message, cause } = error;
  if (!isDetails(cause)) return error;
  const { kind, code, stream } = cause;
  const original =
    kind === 'damaged'
      ? new DamagedStream(stream ?? '', message)
      : new (kind === 'range' ? RangeError : Error)(message);
  return Object.assign(original, { code, stream });
}
