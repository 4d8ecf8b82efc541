/** The right to send a class's scores, which one server has at a time. It lapses unless that server keeps renewing it. */
import { sendingStream } from '#shared/host/base/stream-names.ts';
import type { LmsDeps } from './deps.ts';

export interface Lease {
  /** Aborted once the lease may be another server's. */
  readonly lost: AbortSignal;
  readonly release: () => Promise<void>;
}

/** Null if another server has it. A server that has its store to itself needn't wait for the lease of its last run. */
export async function takeLease({ store, wallTime, limits, shared }: LmsDeps, code: string): Promise<Lease | null> {
  const stream = sendingStream(code);
  const last = (await store.read(stream, -1)).at(-1);
  if (shared && wallTime() < Number(last?.lines.at(-1))) return null;
  let after = last === undefined ? 0 : last.after + last.lines.length;
  const extend = async (): Promise<boolean> => {
    const lines = [String(wallTime() + limits.sendingLeaseMs)];
    const [result] = await store.commit([{ stream, after, lines, commands: [] }]);
    after += 1;
    return result === 'kept';
  };
  if (!(await extend())) return null;

  const lost = new AbortController();
  let renewing = Promise.resolve();
  const renew = async (): Promise<void> => {
    if (!lost.signal.aborted && !(await extend().catch(() => false))) lost.abort();
  };
  const timer = setInterval(() => {
    renewing = renewing.then(renew);
  }, limits.sendingLeaseMs / 3).unref();
  return {
    lost: lost.signal,
    async release() {
      clearInterval(timer);
      await renewing;
      if (!lost.signal.aborted) await store.remove(stream);
    },
  };
}
