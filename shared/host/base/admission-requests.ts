/**
 * Pending admission requests, from newcomers and from members who lost their token. They are in no log. A waiting
 * client keeps retrying, so its request is added again after a restart.
 */
import { CLAIM_EXPIRY_MS } from '../../wire/wire.ts';
import type { Clock, HostDowntime } from './clock.ts';

interface Claim {
  readonly claim: number;
  /** The hash of the token that the membership gets on admission. */
  readonly token: string;
  /** The clock time of the latest retry. */
  retriedAt: number;
  isRejected: boolean;
}

interface WaitingRequest<Whose> extends Pick<Claim, 'claim'> {
  readonly whose: Whose;
}

/** `Whose` identifies the requested membership. */
export class AdmissionRequests<Whose extends string> {
  readonly #clock: Clock;
  readonly #changed: () => void;
  readonly #claims = new Map<Whose, Claim>();
  #last = 0;
  #stopTimer: (() => void) | null = null;

  constructor(clock: Clock, changed: () => void) {
    this.#clock = clock;
    this.#changed = changed;
  }

  /** All requested memberships, including those of rejected requests. The oldest comes first. */
  get askers(): readonly Whose[] {
    return [...this.#claims.keys()];
  }

  get waiting(): readonly WaitingRequest<Whose>[] {
    return [...this.#claims].flatMap(([whose, { claim, isRejected }]) => (isRejected ? [] : [{ claim, whose }]));
  }

  /** Requests this membership, replacing any older request. A retry (`again`) never replaces another request. */
  ask(whose: Whose, token: string, again: boolean): 'waits' | 'over' {
    const before = this.#claims.get(whose);
    if (before?.token === token) {
      before.retriedAt = this.#clock.now();
      return before.isRejected ? 'over' : 'waits';
    }
    if (before !== undefined && again) return 'over';
    // Moves the entry to the end, because requests are shown in the order they were made.
    this.#claims.delete(whose);
    this.#claims.set(whose, { claim: (this.#last += 1), token, retriedAt: this.#clock.now(), isRejected: false });
    this.#expire();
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

  drop(whose: Whose): void {
    if (this.#claims.delete(whose)) this.#changed();
  }

  /** Counts server downtime towards expiry, so that a request can't reappear in next week's meeting. */
  afterStandstill({ from, to }: HostDowntime): void {
    for (const claim of this.#claims.values()) claim.retriedAt -= to - from;
    this.#expire();
  }

  close(): void {
    this.#stopTimer?.();
    this.#stopTimer = null;
  }

  /** Drops the expired requests, and runs again when the next one may expire. */
  #expire(): void {
    this.close();
    const now = this.#clock.now();
    for (const [whose, { retriedAt }] of this.#claims) if (now - retriedAt >= CLAIM_EXPIRY_MS) this.drop(whose);
    const oldest = Math.min(...[...this.#claims.values()].map(({ retriedAt }) => retriedAt));
    if (oldest < Infinity) this.#stopTimer = this.#clock.after(oldest + CLAIM_EXPIRY_MS - now, () => this.#expire());
  }
}
