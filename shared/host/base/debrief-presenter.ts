/** The debrief cursor: the presenter's position, shown to everybody. It isn't stored, so the presenter resends it if lost. */
import type { FollowerCounts, DebriefCursor, FollowerState } from '../../wire/debrief.ts';
import type { Clock } from './clock.ts';

/** One open connection. */
export interface DebriefSubscriber {
  led(cursor: DebriefCursor | null): void;
  followers(followers: FollowerCounts): void;
}

/** Throttles cursor updates: all moves within this interval are sent as one. */
const THROTTLE_MS = 80;
/** The debrief ends if the presenter does not return within this time. */
const GONE_MS = 60_000;

interface Following {
  readonly who: string;
  readonly stance: FollowerState;
}

export class DebriefPresenter {
  readonly #clock: Clock;
  readonly #everyone: () => Iterable<DebriefSubscriber>;
  #cursor: DebriefCursor | null = null;
  #leader: DebriefSubscriber | null = null;
  readonly #following = new Map<DebriefSubscriber, Following>();
  #closed = false;
  #lastTurn = 0;
  #appliedTurn = 0;
  /** The updates to send when the throttle interval ends. Null outside an interval. */
  #throttle: { readonly stop: () => void; cursor: boolean; followers: boolean } | null = null;
  #stopGoneTimer: (() => void) | null = null;
  #record: { readonly session: string; readonly text: Promise<string> } | null = null;

  constructor(clock: Clock, everyone: () => Iterable<DebriefSubscriber>) {
    this.#clock = clock;
    this.#everyone = everyone;
  }

  get cursor(): DebriefCursor | null {
    return this.#cursor;
  }

  get followers(): FollowerCounts {
    const stances = new Map<string, FollowerState>();
    for (const { who, stance } of this.#following.values()) {
      if (stances.get(who) !== 'follows') stances.set(who, stance);
    }
    const count = (wanted: FollowerState) => [...stances.values()].filter((stance) => stance === wanted).length;
    return { follow: count('follows'), wander: count('wanders') };
  }

  /** Returns a sequence number for a request. Lookups take different times, so requests may finish out of order. */
  turn(): number {
    this.#lastTurn += 1;
    return this.#lastTurn;
  }

  move(cursor: DebriefCursor, by: DebriefSubscriber, turn: number): void {
    if (turn < this.#appliedTurn) return;
    this.#appliedTurn = turn;
    this.#cursor = cursor;
    this.#leader = by;
    this.#cancelGoneTimer();
    this.#update('cursor');
  }

  stop(turn = this.turn()): void {
    if (turn < this.#appliedTurn) return;
    this.#appliedTurn = turn;
    this.#cancelGoneTimer();
    if (this.#cursor === null) return;
    this.#cursor = null;
    this.#leader = null;
    this.#record = null;
    this.#following.clear();
    // The end of the debrief is sent at once, without throttling.
    this.#cancelTimers();
    for (const listener of this.#everyone()) listener.led(null);
  }

  follow(listener: DebriefSubscriber, who: string, stance: FollowerState): void {
    this.#following.set(listener, { who, stance });
    this.#update('followers');
  }

  leave(listener: DebriefSubscriber): void {
    if (this.#following.delete(listener)) this.#update('followers');
    if (listener !== this.#leader || this.#closed) return;
    this.#cancelGoneTimer();
    this.#stopGoneTimer = this.#clock.after(GONE_MS, () => {
      this.stop();
    });
  }

  /** The record of a game that everybody is shown. It is read once for all listeners. */
  record(session: string, read: (session: string) => Promise<string>): Promise<string> {
    if (this.#record?.session !== session) {
      const text = read(session);
      const record = { session, text };
      this.#record = record;
      text.catch(() => {
        if (this.#record === record) this.#record = null;
      });
    }
    return this.#record.text;
  }

  close(): void {
    this.#closed = true;
    this.#cancelTimers();
  }

  #cancelTimers(): void {
    this.#throttle?.stop();
    this.#throttle = null;
    this.#cancelGoneTimer();
  }

  #cancelGoneTimer(): void {
    this.#stopGoneTimer?.();
    this.#stopGoneTimer = null;
  }

  #update(what: 'cursor' | 'followers'): void {
    if (this.#cursor === null || this.#closed) return;
    if (this.#throttle !== null) {
      this.#throttle[what] = true;
      return;
    }
    this.#send({ cursor: false, followers: false, [what]: true });
  }

  #send({ cursor, followers }: { readonly cursor: boolean; readonly followers: boolean }): void {
    if (cursor) for (const listener of this.#everyone()) listener.led(this.#cursor);
    if (followers) this.#leader?.followers(this.followers);
    const stop = this.#clock.after(THROTTLE_MS, () => {
      const throttle = this.#throttle;
      this.#throttle = null;
      if (throttle !== null && (throttle.cursor || throttle.followers)) this.#send(throttle);
    });
    this.#throttle = { stop, cursor: false, followers: false };
  }
}
