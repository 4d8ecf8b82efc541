/**
 * One after another, for what was done too often. What does not count costs no time: a right guess, for one. After what counts all
 * others wait. So that is slow, however many ask, and the rest soon have their turn.
 */
import type { Clock } from '../../shared/host/base/clock.ts';

/** Whoever has a connection. */
export interface Guest {
  /** What counts as one address. */
  readonly address: string;
  /** What this connection has done that counts, or may count once it is answered. */
  readonly counted: number;
  readonly gone: boolean;
}

/** Whether what was done counts: a guess that was wrong, a room that was opened. */
export type Counts<Done> = (done: Done) => boolean;

interface Waiting {
  readonly guest: Guest;
  readonly go: (hasTurn: boolean) => void;
}

export class ThrottleQueue {
  readonly #clock: Clock;
  readonly #pauseMs: number;
  /** Who waits, by address. The first address has the next turn. */
  readonly #lines = new Map<string, Waiting[]>();
  #taken = false;

  constructor(clock: Clock, pauseMs: number) {
    this.#clock = clock;
    this.#pauseMs = pauseMs;
  }

  /** What `work` gives, once it is this guest's turn. */
  async take<Done>(guest: Guest, work: () => Promise<Done>, counts: Counts<Done>): Promise<Done | null> {
    if (this.#taken && !(await this.#wait(guest))) return null;
    this.#taken = true;
    let isCounted = false;
    try {
      // Nobody would read the answer.
      if (guest.gone) return null;
      const done = await work();
      isCounted = counts(done);
      return done;
    } finally {
      if (isCounted) this.#pause(guest.address);
      else this.#next();
    }
  }

  #wait(guest: Guest): Promise<boolean> {
    return new Promise((go) => {
      const line = this.#lines.get(guest.address) ?? [];
      line.push({ guest, go });
      this.#lines.set(guest.address, line);
    });
  }

  /** Then other addresses come first. */
  #pause(address: string): void {
    const line = this.#lines.get(address);
    if (line !== undefined) {
      this.#lines.delete(address);
      this.#lines.set(address, line);
    }
    this.#clock.after(this.#pauseMs, () => {
      this.#next();
    });
  }

  /** Of one address, the connection that has done the least comes first. */
  #next(): void {
    const [first] = this.#lines;
    this.#taken = first !== undefined;
    if (first === undefined) return;
    const [address, line] = first;
    const next = line.reduce((best, one) => (one.guest.counted < best.guest.counted ? one : best));
    // Whoever has left would else stay in line for as long as others come first.
    const others = line.filter((one) => one !== next);
    for (const { guest, go } of others) if (guest.gone) go(false);
    const rest = others.filter(({ guest }) => !guest.gone);
    if (rest.length === 0) this.#lines.delete(address);
    else this.#lines.set(address, rest);
    next.go(true);
  }
}
