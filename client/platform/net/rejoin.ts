/**
 * Keeps a page entered in a room or a class. It enters on every new connection, retries after temporary failures, and holds
 * back other requests until the server knows who sends them.
 */
import type { Refused } from '#shared/wire/refusal.ts';
import type { RequestName, Requests } from '#shared/wire/schemas.ts';
import type { Answer } from '#shared/wire/wire.ts';
import { showBusyUntil } from '../browser/waiting-button.ts';
import { RECONNECT_WAIT_MS, type Connection, type Requester } from './connection.svelte.ts';
import { OFFLINE, type Reply } from './response.ts';

type EnterRequest = 'enter' | 'enterClass';

interface Callbacks<Name extends EnterRequest> {
  readonly payload: () => Requests[Name];
  /** Called with the answer, in order with the pushed frames. */
  readonly entered: (answer: Extract<Answer<Name>, { ok: true }>) => void;
  /** Called when the token is refused and a retry would not help. */
  readonly refused: (refusal: Refused) => void;
}

const PAUSE_S = 1;
const TEMPORARY: ReadonlySet<string> = new Set(['store-down', 'moved', 'too-fast']);

/** Requests that are safe to repeat if they have no `command`: they only read, or send a report that the next one replaces. */
const REPEATABLE: ReadonlySet<string> = new Set<RequestName | 'sheets'>([
  'record',
  'ending',
  'debrief',
  'session',
  'deeds',
  'discussion',
  'shortlist',
  'recap',
  'gameResults',
  'puzzleAttempts',
  'marks',
  'standings',
  'trend',
  'studentWork',
  'evidence',
  'attemptEvidence',
  'gradebook',
  'ownTerm',
  'results',
  'markHistory',
  'sheets',
  'records',
  'unclear',
  'mergeTries',
  'links',
  'meeting',
  'lesson',
  'draft',
  'material',
  'stuck',
  'ticketAnswers',
  'waitingAccounts',
  'reason',
]);

export class Rejoin<Name extends EnterRequest> {
  #entering = false;
  readonly #connection: Connection;
  readonly #name: Name;
  readonly #callbacks: Callbacks<Name>;
  readonly #stopListening: () => void;
  #isIn = false;
  readonly #held = new Set<{ readonly send: () => void; readonly giveUp: () => void }>();
  #closed = false;
  /** The pending request's answer may be out of date when it arrives. */
  #isStale = false;
  #later: ReturnType<typeof setTimeout> | undefined;

  constructor(connection: Connection, name: Name, callbacks: Callbacks<Name>) {
    this.#connection = connection;
    this.#name = name;
    this.#callbacks = callbacks;
    this.#stopListening = connection.listen({ online: () => this.again(), offline: () => (this.#isIn = false) });
  }

  /** Resends a repeatable request after every lost connection, so the part of the page that needs it always catches up. */
  readonly request: Requester = (name, request, take) =>
    showBusyUntil(
      new Promise((resolve) => {
        const repeats = REPEATABLE.has(name) && !('command' in request);
        let timeout: ReturnType<typeof setTimeout> | undefined;
        const settle = (reply: Reply<typeof name>): void => {
          release();
          resolve(reply);
          take?.(reply);
        };
        const release = (): void => {
          clearTimeout(timeout);
          this.#held.delete(held);
        };
        const held = {
          giveUp: () => settle(OFFLINE),
          send: () => {
            release();
            void this.#connection.request(name, request, (reply) => {
              if (repeats && reply === OFFLINE && !this.#closed) this.#held.add(held);
              else settle(reply);
            });
          },
        };
        if (this.#isIn || this.#closed) return held.send();
        this.#held.add(held);
        if (!repeats) timeout = setTimeout(held.giveUp, RECONNECT_WAIT_MS);
      }),
    );

  again(): void {
    clearTimeout(this.#later);
    if (this.#entering || this.#closed) return;
    this.#isStale = false;
    this.#entering = true;
    void this.#connection.request(this.#name, this.#callbacks.payload(), (reply) => this.#take(reply));
  }

  /** Like `again`, but if a request to enter is pending, its answer counts as stale and another follows. */
  refresh(): void {
    this.#isStale = this.#entering;
    this.again();
  }

  soon(seconds = PAUSE_S): void {
    clearTimeout(this.#later);
    this.#later = setTimeout(() => this.again(), seconds * 1000);
  }

  close(): void {
    this.#closed = true;
    this.#stopListening();
    clearTimeout(this.#later);
    for (const { giveUp } of this.#held) giveUp();
  }

  #take(reply: Reply<Name>): void {
    this.#entering = false;
    if (this.#closed) return;
    if (reply.ok) {
      this.#isIn = true;
      for (const { send } of this.#held) send();
      this.#callbacks.entered(reply);
      if (this.#isStale) this.again();
    } else if (TEMPORARY.has(reply.code)) this.soon(Number(reply.params['seconds'] ?? PAUSE_S));
    else if (reply.code !== 'offline') this.#callbacks.refused(reply);
  }
}
