/** Retries a rate-limited join automatically when many people join at once. It stops at any other response. */
import type { Refusal } from './retry-when-busy.ts';

/** Random jitter, so that waiting clients do not all retry at the same moment. */
const SPREAD_S = 4;
/** The longest wait before a retry, without the jitter. */
const LONGEST_S = 60;
/** The wait before a retry after the connection was lost. */
const OFFLINE_S = 3;

export class JoinBackoff {
  /** True while a request is pending or waits for a retry. */
  busy = $state(false);
  /** The time of the next retry, by performance.now(). Null if no retry is waiting. */
  again = $state<number | null>(null);
  #closed = false;
  #wake: (() => void) | null = null;

  /** Resolves to null after `close`. */
  async ask<Reply extends { readonly ok: true } | Refusal>(ask: () => Promise<Reply>): Promise<Reply | null> {
    this.busy = true;
    let reply = await ask();
    for (let seconds = waitAfter(reply, false); seconds !== null && !this.#closed; seconds = waitAfter(reply, true)) {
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
    this.again = performance.now() + milliseconds;
    await new Promise<void>((resolve) => {
      const timer = setTimeout(resolve, milliseconds);
      this.#wake = () => {
        clearTimeout(timer);
        resolve();
      };
    });
  }
}

/** Seconds to wait, or null if waiting does not help. A client that is already waiting also retries when offline. */
function waitAfter(reply: { readonly ok: true } | Refusal, waited: boolean): number | null {
  if (reply.ok) return null;
  if (waited && reply.code === 'offline') return OFFLINE_S;
  if (reply.code !== 'too-many' && reply.code !== 'too-fast') return null;
  return Math.min(Number(reply.params['seconds'] ?? 1), LONGEST_S) + Math.random() * SPREAD_S;
}
