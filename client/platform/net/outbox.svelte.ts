/**
 * Commands that the server has not acknowledged yet, in order. Each keeps its original id, in memory and in the
 * browser's storage. So a command is retried until it is answered, but takes effect at most once.
 */
import { RETRY_CODES, type Refused } from '#shared/wire/refusal.ts';
import { showBusyUntil } from '../browser/waiting-button.ts';
import { newId } from './new-id.ts';
import type { Offline } from './response.ts';
import type { Sendable, QueuedCommand } from './queued-command.ts';
import type { OutboxStorage } from './outbox-storage.ts';

export interface OutboxTransport<Kind extends Sendable> {
  readonly send: (queued: Kind & QueuedCommand) => Promise<{ readonly ok: true } | Refused | Offline>;
  /** Called when the server requires the page to enter the room or class again first. */
  readonly enterAgain: () => void;
}

interface Asker {
  readonly id: string;
  readonly tell: (refusal: Refused | null) => void;
}

/** The retry delay if the server gives none. */
const PAUSE_S = 1;

export class Outbox<Kind extends Sendable> {
  waiting = $state.raw<readonly (Kind & QueuedCommand)[]>([]);
  readonly #storage: OutboxStorage<Kind>;
  readonly #post: OutboxTransport<Kind>;
  #askers: readonly Asker[] = [];
  #open = false;
  #busy = false;
  /** Set while the server has asked for a pause. */
  #pause: ReturnType<typeof setTimeout> | null = null;

  constructor(storage: OutboxStorage<Kind>, post: OutboxTransport<Kind>) {
    this.#storage = storage;
    this.#post = post;
    this.waiting = storage.read();
  }

  /**
   * Resolves to null when the command is carried out, or to its refusal. It stays pending until the server responds. A
   * repeat of the last waiting command is not queued twice: after a reload, the form looks unsubmitted.
   */
  add(order: Kind, session: string | null): Promise<Refused | null> {
    const last = this.waiting.at(-1);
    const { id } = last !== undefined && isSame(last, order, session) ? last : this.#put(order, session);
    return showBusyUntil(
      new Promise((resolve) => {
        this.#askers = [...this.#askers, { id, tell: resolve }];
        void this.#pump();
      }),
    );
  }

  #put(order: Kind, session: string | null): Kind & QueuedCommand {
    const queued = { ...order, id: newId(), session };
    this.waiting = [...this.waiting, queued];
    this.#storage.put(queued);
    return queued;
  }

  /** Called after entering. Even a late command is sent, because only the server knows whether it has been carried out. */
  open(): void {
    this.#open = true;
    this.#endPause();
    void this.#pump();
  }

  close(): void {
    this.#open = false;
    this.#endPause();
  }

  async #pump(): Promise<void> {
    const [queued] = this.waiting;
    if (!this.#open || this.#busy || this.#pause !== null || queued === undefined) return;
    this.#busy = true;
    const reply = await this.#post.send(queued);
    this.#busy = false;
    if (reply.ok) this.#settle(queued, null);
    else if (reply.code === 'moved' || reply.code === 'not-entered') return this.#post.enterAgain();
    else if (reply.code === 'offline' || RETRY_CODES.has(reply.code)) return this.#wait(reply.params['seconds']);
    else this.#settle(queued, reply);
    void this.#pump();
  }

  #wait(seconds: string | number = PAUSE_S): void {
    if (!this.#open) return;
    this.#pause = setTimeout(
      () => {
        this.#pause = null;
        void this.#pump();
      },
      Number(seconds) * 1000,
    );
  }

  #endPause(): void {
    if (this.#pause !== null) clearTimeout(this.#pause);
    this.#pause = null;
  }

  #settle(queued: QueuedCommand, refusal: Refused | null): void {
    this.waiting = this.waiting.filter(({ id }) => id !== queued.id);
    this.#storage.take(queued.id);
    const told = this.#askers.filter(({ id }) => id === queued.id);
    this.#askers = this.#askers.filter(({ id }) => id !== queued.id);
    for (const { tell } of told) tell(refusal);
  }
}

function isSame(queued: Sendable & QueuedCommand, { command }: Sendable, session: string | null): boolean {
  return queued.session === session && JSON.stringify(queued.command) === JSON.stringify(command);
}
