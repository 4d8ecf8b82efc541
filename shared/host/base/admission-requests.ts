/**
 * Who waits to be let in: to a place whose secret they have lost, or as somebody new. No log has it: whoever waits asks
 * again and again, and is noted again after a restart.
 */
import type { Clock } from './clock.ts';

interface Claim {
  readonly claim: number;
  /** The hash of the secret that is to open the place. */
  readonly token: string;
  /** By the clock: when it was first made, and when its maker was last heard of. */
  readonly since: number;
  heard: number;
  /** The instructor has turned it down. */
  down: boolean;
}

/** Whoever has not asked for so long does not wait any more: a phone in a pocket may be silent for a while. */
const SILENT_MS = 120_000;

/** `Whose`: the place that is asked for. */
export class AdmissionRequests<Whose extends string> {
  readonly #clock: Clock;
  /** The desk has to be shown something else. */
  readonly #changed: () => void;
  readonly #claims = new Map<Whose, Claim>();
  #last = 0;
  #stopTimer: (() => void) | null = null;

  constructor(clock: Clock, changed: () => void) {
    this.#clock = clock;
    this.#changed = changed;
  }

  /** All that are asked for, also in vain. The oldest comes first. */
  get places(): readonly Whose[] {
    return [...this.#claims.keys()];
  }

  /** `since` is in seconds. */
  get waiting(): readonly { readonly claim: number; readonly whose: Whose; readonly since: number }[] {
    const now = this.#clock.now();
    return [...this.#claims].flatMap(([whose, { claim, since, down }]) =>
      down ? [] : [{ claim, whose, since: Math.floor((now - since) / 1000) }],
    );
  }

  /**
   * Somebody asks for this student's place. The newest one waits for it; whoever asks `again` does not take it back from
   * them.
   */
  ask(whose: Whose, token: string, again: boolean): 'waits' | 'over' {
    const before = this.#claims.get(whose);
    if (before?.token === token) {
      before.heard = this.#clock.now();
      return before.down ? 'over' : 'waits';
    }
    if (before !== undefined && again) return 'over';
    const now = this.#clock.now();
    // Behind all others: they are shown in the order in which they were made.
    this.#claims.delete(whose);
    this.#claims.set(whose, { claim: (this.#last += 1), token, since: now, heard: now, down: false });
    this.#setTimer();
    this.#changed();
    return 'waits';
  }

  /** Null where nobody waits with it any more. */
  find(claim: number): { readonly whose: Whose; readonly token: string } | null {
    for (const [whose, { claim: number, token, down }] of this.#claims) {
      if (number === claim && !down) return { whose, token };
    }
    return null;
  }

  turnDown(whose: Whose): void {
    const claim = this.#claims.get(whose);
    if (claim !== undefined) claim.down = true;
    this.#changed();
  }

  /** Whoever has this secret has come in as somebody else. */
  withdraw(token: string): void {
    for (const [whose, claim] of this.#claims) if (claim.token === token) this.drop(whose);
  }

  /** They are back, or not in the class any more. */
  drop(whose: Whose): void {
    if (this.#claims.delete(whose)) this.#changed();
  }

  close(): void {
    this.#stopTimer?.();
    this.#stopTimer = null;
  }

  #setTimer(): void {
    this.#stopTimer ??= this.#clock.after(SILENT_MS / 4, () => {
      this.#stopTimer = null;
      const now = this.#clock.now();
      for (const [whose, { heard }] of this.#claims) if (now - heard >= SILENT_MS) this.drop(whose);
      if (this.#claims.size > 0) this.#setTimer();
    });
  }
}
