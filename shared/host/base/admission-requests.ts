/**
 * Pending admission requests, from newcomers and from members who lost their token. They are in no log. A waiting
 * client keeps retrying, so its request is added again after a restart.
 */
import type { Clock } from './clock.ts';

interface Claim {
  readonly claim: number;
  /** The hash of the token that the membership gets on admission. */
  readonly token: string;
  /** Clock times of the first request and of the latest retry. */
  readonly since: number;
  retriedAt: number;
  isRejected: boolean;
}

/** A request expires after this long without a retry. A phone in a pocket may be silent for a while. */
const EXPIRY_MS = 120_000;

/** `Whose` identifies the requested membership. */
export class AdmissionRequests<Whose extends string> {
  readonly #clock: Clock;
  /** Called when the view of the waiting requests needs an update. */
  readonly #changed: () => void;
  readonly #claims = new Map<Whose, Claim>();
  #last = 0;
  #stopTimer: (() => void) | null = null;

  constructor(clock: Clock, changed: () => void) {
    this.#clock = clock;
    this.#changed = changed;
  }

  /** All requested memberships, including those of rejected requests. The oldest comes first. */
  get places(): readonly Whose[] {
    return [...this.#claims.keys()];
  }

  /** `since` is in seconds. */
  get waiting(): readonly { readonly claim: number; readonly whose: Whose; readonly since: number }[] {
    const now = this.#clock.now();
    return [...this.#claims].flatMap(([whose, { claim, since, isRejected }]) =>
      isRejected ? [] : [{ claim, whose, since: Math.floor((now - since) / 1000) }],
    );
  }

  /**
   * Requests this membership. The newest request replaces an older one. A retry (`again`) never replaces another
   * request.
   */
  ask(whose: Whose, token: string, again: boolean): 'waits' | 'over' {
    const before = this.#claims.get(whose);
    if (before?.token === token) {
      before.retriedAt = this.#clock.now();
      return before.isRejected ? 'over' : 'waits';
    }
    if (before !== undefined && again) return 'over';
    const now = this.#clock.now();
    // Moves the entry to the end, because requests are shown in the order they were made.
    this.#claims.delete(whose);
    this.#claims.set(whose, { claim: (this.#last += 1), token, since: now, retriedAt: now, isRejected: false });
    this.#setTimer();
    this.#changed();
    return 'waits';
  }

  /** Null if this request is no longer waiting. */
  find(claim: number): { readonly whose: Whose; readonly token: string } | null {
    for (const [whose, { claim: number, token, isRejected }] of this.#claims) {
      if (number === claim && !isRejected) return { whose, token };
    }
    return null;
  }

  turnDown(whose: Whose): void {
    const claim = this.#claims.get(whose);
    if (claim !== undefined) claim.isRejected = true;
    this.#changed();
  }

  /** Drops the requests with this token, because its holder has joined as another member. */
  withdraw(token: string): void {
    for (const [whose, claim] of this.#claims) if (claim.token === token) this.drop(whose);
  }

  /** Drops the request for this membership, for example after the member has returned or left. */
  drop(whose: Whose): void {
    if (this.#claims.delete(whose)) this.#changed();
  }

  close(): void {
    this.#stopTimer?.();
    this.#stopTimer = null;
  }

  #setTimer(): void {
    this.#stopTimer ??= this.#clock.after(EXPIRY_MS / 4, () => {
      this.#stopTimer = null;
      const now = this.#clock.now();
      for (const [whose, { retriedAt }] of this.#claims) if (now - retriedAt >= EXPIRY_MS) this.drop(whose);
      if (this.#claims.size > 0) this.#setTimer();
    });
  }
}
