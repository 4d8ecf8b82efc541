/**
 * The way in where many come at once. Whoever has to wait for that is let in by itself: what was asked is asked again,
 * until there is another answer.
 */
import type { Refusal } from './retry-when-busy.ts';

/** Those who wait do not all come back in the same moment. */
const SPREAD_S = 4;
/** Nobody waits for longer without asking. */
const LONGEST_S = 60;
/** Before asking again, where the connection was gone. */
const OFFLINE_S = 3;

export class JoinBackoff {
  /** Asked, and not answered yet, or waiting to be asked again. */
  busy = $state(false);
  /** When it is asked again, by performance.now(); null while nothing has to wait. */
  again = $state<number | null>(null);
  #closed = false;
  #wake: (() => void) | null = null;

  /** Null once nobody wants to know any more. */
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

/** How long, in seconds; null where waiting does not help. Whoever waits already is not sent away by a gap in the line. */
function waitAfter(reply: { readonly ok: true } | Refusal, waited: boolean): number | null {
  if (reply.ok) return null;
  if (waited && reply.code === 'offline') return OFFLINE_S;
  if (reply.code !== 'too-many' && reply.code !== 'too-fast') return null;
  return Math.min(Number(reply.params['seconds'] ?? 1), LONGEST_S) + Math.random() * SPREAD_S;
}
