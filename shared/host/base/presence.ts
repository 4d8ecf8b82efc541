/** Tracks the subscribers of a room or a class, and what each was sent. */
import type { EjectReason } from '../../wire/wire.ts';
import type { Clock } from './clock.ts';
import { DebriefPresenter, type DebriefSubscriber } from './debrief-presenter.ts';

/** One open connection: a tab, or a program. */
export interface Subscriber extends DebriefSubscriber {
  /** Tells the connection that it has lost its membership, or has to enter again. */
  out(reason: EjectReason): void;
}

/** Updating a large class is slow, so the pause after an update is `factor` times as long as it took, up to `mostMs`. */
const REST = { factor: 30, mostMs: 400 };

export abstract class Presence<Each extends Subscriber, Sent> {
  readonly presenter: DebriefPresenter;
  protected readonly clock: Clock;
  protected readonly sent = new Map<Each, Sent>();
  readonly #gapMs: number;
  #restUntil = -Infinity;
  #emptySince: number;
  /** Set while an update of all subscribers is scheduled. */
  #stopShowing: (() => void) | null = null;
  #closed = false;

  /** All changes within `gapMs` are shown as one; 0: all changes within a turn of the event loop. */
  constructor(clock: Clock, gapMs: number) {
    this.clock = clock;
    this.#gapMs = gapMs;
    this.#emptySince = clock.now();
    this.presenter = new DebriefPresenter(clock, () => this.sent.keys());
  }

  protected abstract nothingSent(): Sent;

  /** Sends a subscriber its update. Returns false if the subscriber is no longer a member. */
  protected abstract show(subscriber: Each, sent: Sent): boolean;

  /** Called when a subscriber has left or was dismissed. */
  protected removed?(subscriber: Each): void;

  enter(subscriber: Each): void {
    this.sent.set(subscriber, this.nothingSent());
    this.changed();
  }

  /** Returns false if the subscriber had already left. */
  leave(subscriber: Each): boolean {
    if (!this.#remove(subscriber)) return false;
    this.changed();
    return true;
  }

  get tabs(): number {
    return this.sent.size;
  }

  /** How long there have been no subscribers, in milliseconds. */
  emptyFor(): number {
    return this.sent.size > 0 ? 0 : this.clock.now() - this.#emptySince;
  }

  changed(): void {
    if (this.#stopShowing !== null || this.#closed) return;
    if (this.#gapMs > 0)
      this.#stopShowing = this.clock.after(Math.max(this.#gapMs, this.#restUntil - this.clock.now()), this.#showAll);
    else {
      this.#stopShowing = () => undefined;
      this.clock.soon(this.#showAll);
    }
  }

  protected get closed(): boolean {
    return this.#closed;
  }

  protected get showing(): boolean {
    return this.#stopShowing !== null;
  }

  /** Removes the matching subscribers. They have lost their membership, or have to enter again. */
  dismiss(reason: EjectReason, whom: (subscriber: Each) => boolean): void {
    for (const subscriber of this.sent.keys()) {
      if (!whom(subscriber)) continue;
      this.#remove(subscriber);
      subscriber.out(reason);
      this.changed();
    }
  }

  close(): void {
    this.#closed = true;
    this.#stopShowing?.();
    this.presenter.close();
  }

  /** Sends every subscriber its update. */
  protected showEach(): void {
    for (const [subscriber, sent] of this.sent) {
      if (this.show(subscriber, sent)) continue;
      this.#remove(subscriber);
      subscriber.out('removed');
    }
  }

  readonly #showAll = (): void => {
    this.#stopShowing = null;
    if (this.#closed) return;
    const began = this.clock.now();
    this.showEach();
    const ended = this.clock.now();
    this.#restUntil = ended + Math.min(REST.mostMs, REST.factor * (ended - began));
  };

  #remove(subscriber: Each): boolean {
    this.presenter.leave(subscriber);
    const was = this.sent.delete(subscriber);
    if (was) this.removed?.(subscriber);
    if (was && this.sent.size === 0) this.#emptySince = this.clock.now();
    return was;
  }
}
