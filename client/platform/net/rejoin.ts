/** Enters a room or a class on the server. It retries after temporary failures, and enters again on demand. */
import type { Refused } from '../../../shared/wire/refusal.ts';
import type { Answer } from '../../../shared/wire/wire.ts';
import type { Connection } from './connection.svelte.ts';
import type { Reply } from './response.ts';

type EnterRequest = 'enter' | 'enterClass';

interface Callbacks<Name extends EnterRequest> {
  readonly ask: () => Promise<Reply<Name>>;
  readonly entered: (answer: Extract<Answer<Name>, { ok: true }>) => void;
  /** Called when the token is refused and a retry would not help. */
  readonly refused: (refusal: Refused) => void;
}

/** The delay before a retry. */
const PAUSE_S = 1;
/** Refusals after which waiting helps. */
const TEMPORARY: ReadonlySet<string> = new Set(['store-down', 'moved', 'too-fast']);

export class Rejoin<Name extends EnterRequest> {
  /** True while a request is pending. */
  entering = false;
  readonly #connection: Connection;
  readonly #callbacks: Callbacks<Name>;
  #closed = false;
  /** The pending request's answer may be out of date when it arrives. */
  #isStale = false;
  #later: ReturnType<typeof setTimeout> | undefined;

  constructor(connection: Connection, callbacks: Callbacks<Name>) {
    this.#connection = connection;
    this.#callbacks = callbacks;
  }

  again(): void {
    clearTimeout(this.#later);
    if (this.entering || this.#closed) return;
    this.#isStale = false;
    void this.#try();
  }

  /** Like `again`, but an answer that is already under way isn't enough. */
  refresh(): void {
    this.#isStale = this.entering;
    this.again();
  }

  soon(seconds = PAUSE_S): void {
    clearTimeout(this.#later);
    this.#later = setTimeout(() => this.again(), seconds * 1000);
  }

  close(): void {
    this.#closed = true;
    clearTimeout(this.#later);
  }

  async #try(): Promise<void> {
    this.entering = true;
    const reply = await this.#callbacks.ask();
    this.entering = false;
    if (this.#closed) return;
    if (reply.ok) {
      this.#callbacks.entered(reply);
      if (this.#isStale) this.again();
    }
    // When offline, no retry is scheduled. The page enters again when it comes online.
    else if (reply.code !== 'offline' && !TEMPORARY.has(reply.code)) this.#callbacks.refused(reply);
    else if (this.#connection.status.state === 'online') this.soon(Number(reply.params['seconds'] ?? PAUSE_S));
  }
}
