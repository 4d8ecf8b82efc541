/**
 * A student adds a device by entering a code that another of theirs shows. Guesses are limited for each code rather than for each
 * address, because a whole class may pair from one address at once, with its share of typos.
 */
import { PAIRING_MS } from '../../class/people/pins-part.ts';
import type { PinOffer } from '../../class/people/types.ts';
import { withPairing } from '../../class/people/devices/pairing.ts';
import { refused, type Refused } from '../../wire/refusal.ts';
import { takeTokens, type TokenBucket } from '../base/token-bucket.ts';
import type { ClassLog } from './class-log.ts';
import type { ClassNames } from './class-names.ts';
import type { ClassDeps } from './deps.ts';
import type { DeviceCommands } from './device-commands.ts';
import type { Enrolment } from './enrolment.ts';
import { tokensIn } from '../../class/people/devices/devices.ts';

/** Wrong tries under a student's name that cancel their code. */
const MAX_MISSES = 5;
/** Wrong tries without a name, each of which is a guess at every code of the class. With those above, a code meets at most 55 guesses. */
const UNNAMED_MISSES = { atOnce: 45, everySeconds: 60 };

type Offered = readonly [by: string, offer: PinOffer];

interface ClassParts {
  readonly log: ClassLog;
  readonly names: ClassNames;
  readonly enrolment: Enrolment;
  readonly devices: DeviceCommands;
}

export class Pairing {
  readonly #class: ClassParts;
  readonly #deps: ClassDeps;
  /** By the hash of the code. */
  readonly #misses = new Map<string, number>();
  readonly #unnamedMisses: TokenBucket;

  constructor(parts: ClassParts, deps: ClassDeps) {
    this.#class = parts;
    this.#deps = deps;
    this.#unnamedMisses = { tokens: UNNAMED_MISSES.atOnce, at: deps.clock.now(), refusedInARow: 0 };
  }

  /** Returns a new code, which replaces this device's last one. `by` is the hash of its token. */
  async offer(by: string, newPin: () => string): Promise<string | Refused> {
    const { log } = this.#class;
    const pin = newPin();
    const hash = this.#hashOf(pin);
    if (this.#open().some(([, offer]) => offer.pin === hash)) return this.offer(by, newPin);
    this.#misses.delete(log.decided.pins?.get(by)?.pin ?? '');
    return (await log.record({ type: 'pin-offered', by, pin: hash, until: this.#deps.wallTime() + PAIRING_MS })) ?? pin;
  }

  /** The hash of the token of the device that shows this code. A wrong code counts as a guess. */
  check(pin: string, token: string, name: string | undefined): string | Refused {
    const open = this.#open().filter(([, { usedBy = token }]) => usedBy === token);
    const named = this.#offeredTo(open, token, name);
    const { atOnce, everySeconds } = UNNAMED_MISSES;
    const bucket = this.#unnamedMisses;
    if (named.length === 0 && !takeTokens(bucket, 1, this.#deps.clock.now(), 1 / everySeconds, atOnce))
      return refused('too-many', { seconds: Math.ceil((1 - bucket.tokens) * everySeconds) });
    const hash = this.#hashOf(pin);
    const [by] = (named.length > 0 ? named : open).find(([, offer]) => offer.pin === hash) ?? [];
    if (by === undefined) for (const offered of named) this.#noteMiss(offered);
    else if (named.length === 0) bucket.tokens += 1;
    return by ?? refused('bad-pin');
  }

  async redeem(by: string, pin: string, token: string): Promise<Refused | null> {
    const { names, enrolment, devices } = this.#class;
    const joining = names.deviceWith(token)?.own.pseudonyms ?? [];
    const used = { type: 'pin-used', by, pin: this.#hashOf(pin), token } as const;
    const refusal = await enrolment.tryEdit((enrolled) => withPairing(enrolled, by, token), used);
    if (refusal === null) await devices.afterPairing(joining);
    return refusal;
  }

  #open(): readonly Offered[] {
    const now = this.#deps.wallTime();
    return [...(this.#class.log.decided.pins ?? [])].filter(([, { until }]) => now < until);
  }

  /** The offers of the students who have this name, or else of the one whose device has this token. */
  #offeredTo(open: readonly Offered[], token: string, name: string | undefined): readonly Offered[] {
    const { names } = this.#class;
    const identity = name === undefined ? null : names.identify({ name, identifier: null });
    const users =
      name === undefined
        ? [names.deviceWith(token)?.record]
        : names.typed.alike(name).map((who) => names.recordOf(who));
    const records = [...users, ...(identity?.is === 'settled' ? identity.fits : [])].flatMap((one) => one ?? []);
    const tokens = new Set(records.flatMap((record) => tokensIn(names.enrolled(), record)));
    return open.filter(([by]) => tokens.has(by));
  }

  #noteMiss([by, { pin }]: Offered): void {
    const misses = (this.#misses.get(pin) ?? 0) + 1;
    this.#misses.set(pin, misses);
    if (misses < MAX_MISSES) return;
    this.#misses.delete(pin);
    this.#class.log.runInternal({ type: 'pin-cancelled', by });
  }

  #hashOf(pin: string): string {
    return this.#deps.ids.tokenHash(`${this.#class.log.code} ${pin}`);
  }
}
