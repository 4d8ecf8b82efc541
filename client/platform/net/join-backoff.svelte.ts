/** Retries a join automatically while the network is down, or many people join at once. Any other response ends the retries. */
import type { Failure } from './retry-when-busy.ts';

/** Random jitter, so that waiting clients do not all retry at the same moment. */
const SPREAD_S = 4;
/** The longest wait before a retry, without the jitter. */
const LONGEST_S = 60;
/** The wait after an `offline` result. It is short, because a request waits for the connection by itself. */
const OFFLINE_S = 1;

export interface NextTry {
  /** The time of the retry, on the `performance.now()` clock. */
  readonly at: number;
  readonly isOffline: boolean;
}

export class JoinBackoff {
  /** True while a request is pending or waits for a retry. */
  busy = $state(false);
  /** Null if no retry is waiting. */
  again = $state.raw<NextTry | null>(null);
  #closed = false;
  #wake: (() => void) | null = null;

  /** Resolves to null after `close`. */
  async ask<Reply extends { readonly ok: true } | Failure>(ask: () => Promise<Reply>): Promise<Reply | null> {
    this.busy = true;
    let reply = await ask();
    for (let seconds = waitAfter(reply); seconds !== null && !this.#closed; seconds = waitAfter(reply)) {
      this.again = { at: performance.now() + seconds * 1000, isOffline: !reply.ok && reply.code === 'offline' };
      await this.#wait(seconds * 1000);
      if (!this.#isClosed()) reply = await ask();
    }
    this.again = null;
    this.busy = false;
    return this.#closed ? null : reply;
  }

  close(): void {
    this.#closed = true;
    this.#wake?.();
  }

  #isClosed(): boolean {
    return this.#closed;
  }

  async #wait(milliseconds: number): Promise<void> {
    await new Promise<void>((resolve) => {
      const timer = setTimeout(resolve, milliseconds);
      this.#wake = () => {
        clearTimeout(timer);
        resolve();
      };
    });
  }
}

/** Seconds to wait, or null if waiting does not help. */
function waitAfter(reply: { readonly ok: true } | Failure): number | null {
  if (reply.ok) return null;
  if (reply.code === 'offline') return OFFLINE_S;
  if (reply.code !== 'too-many' && reply.code !== 'too-fast') return null;
  return Math.min(Number(reply.params['seconds'] ?? 1), LONGEST_S) + Math.random() * SPREAD_S;
}
