/**
 * Runs operations one at a time once they exceed a limit. The queue pauses after each operation that counts. Other
 * operations, such as a correct guess, add no pause. So counted operations stay slow however many clients ask, and the
 * others soon get their turn.
 */
import type { Clock } from '../../shared/host/base/clock.ts';

/** A connected client. */
export interface Guest {
  /** The client's address, as the rate limits group it. */
  readonly address: string;
  /** The number of this connection's counted operations, including pending ones that may count. */
  readonly counted: number;
  readonly gone: boolean;
}

/** Whether a result counts against the limit, such as a wrong guess or an opened room. */
export type Counts<Done> = (done: Done) => boolean;

interface Waiting {
  readonly guest: Guest;
  readonly go: (hasTurn: boolean) => void;
}

export class ThrottleQueue {
  readonly #clock: Clock;
  readonly #pauseMs: number;
  /** Waiting guests, by address. The first address has the next turn. */
  readonly #lines = new Map<string, Waiting[]>();
  #taken = false;

  constructor(clock: Clock, pauseMs: number) {
    this.#clock = clock;
    this.#pauseMs = pauseMs;
  }

  /** Runs `work` when it is this guest's turn, and returns the result. */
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

  /** Pauses the queue, and moves this address to the back. */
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

  /** Within one address, the connection with the lowest count goes first. */
  #next(): void {
    const [first] = this.#lines;
    this.#taken = first !== undefined;
    if (first === undefined) return;
    const [address, line] = first;
    const next = line.reduce((best, one) => (one.guest.counted < best.guest.counted ? one : best));
    // Removes disconnected guests. Otherwise they would stay queued as long as others go first.
    const others = line.filter((one) => one !== next);
    for (const { guest, go } of others) if (guest.gone) go(false);
    const rest = others.filter(({ guest }) => !guest.gone);
    if (rest.length === 0) this.#lines.delete(address);
    else this.#lines.set(address, rest);
    next.go(true);
  }
}
