/**
 * A student adds a device by entering a code that another of theirs shows. Guesses are limited for each code rather than for each
 * address, because a whole class may pair from one address at once, with its share of typos.
 */
import { PAIRING_MS } from '#shared/class/people/pins-part.ts';
import type { PinOffer, PinStatus } from '#shared/class/people/types.ts';
import { withPairing } from '#shared/class/people/devices/pairing.ts';
import { refused, type Refused } from '#shared/wire/refusal.ts';
import { takeTokens, type TokenBucket } from '../../base/token-bucket.ts';
import type { PersonalData } from './personal-data.ts';
import type { ClassDeps } from '../base/deps.ts';
import type { Enrolment } from './enrolment.ts';
import { tokensIn, studentAmong, pairedWith } from '#shared/class/people/devices/devices.ts';
import { recordOf, partIn, type Register, type StudentRecord } from '#shared/class/people/records/records.ts';
import type { ClassPresence } from '../base/presence.ts';
import type { PeopleLog } from './types.ts';

/** Wrong tries under a student's name that cancel their code. */
const MAX_MISSES = 5;
/** Wrong tries without a name, each of which is a guess at every code of the class. With those above, a code meets at most 55 guesses. */
const UNNAMED_MISSES = { atOnce: 45, everySeconds: 60 };

type Offered = readonly [by: string, offer: PinOffer];

interface ClassParts {
  readonly log: PeopleLog;
  readonly personalData: PersonalData;
  readonly presence: ClassPresence;
  readonly enrolment: Enrolment;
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

  /** What has become of a code that this device showed. It says nothing of other devices' codes, so it is no guess. */
  statusOf(by: string, pin: string): PinStatus {
    const offer = this.#class.log.state.pins?.get(by);
    if (offer === undefined) return 'cancelled';
    if (offer.pin !== this.#hashOf(pin)) return 'expired';
    if (offer.usedBy !== undefined) return 'used';
    return this.#deps.wallTime() < offer.until ? 'open' : 'expired';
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
    const { personalData, enrolment } = this.#class;
    const joining = personalData.deviceWith(token)?.own.pseudonyms ?? [];
    const used = { type: 'pin-used', by, pin: this.#hashOf(pin), token } as const;
    const refusal = await enrolment.tryEdit((lookup) => withPairing(lookup, by, token), used);
    if (refusal === null) await this.afterPairing(joining);
    return refusal;
  }

  /** Paired devices share one seat and one name. Pages that had entered as another of the pseudonyms enter again. */
  async afterPairing(joined: readonly string[]): Promise<void> {
    const { log, personalData, presence, enrolment } = this.#class;
    const paired = pairedWithPseudonym(personalData.register, joined[0] ?? '');
    if (paired === null) return;
    const kept = studentAmong(log.decided, paired, paired);
    const others = paired.pseudonyms.filter((who) => who !== kept);
    const students = others.filter((who) => log.decided.present.has(who));
    if (students.length > 0) await log.record({ type: 'went-home', students });
    presence.dismiss('moved', ({ who }) => others.includes(who));
    await enrolment.takeName(joined);
  }

  #open(): readonly Offered[] {
    const now = this.#deps.wallTime();
    return [...(this.#class.log.decided.pins ?? [])].filter(([, { until }]) => now < until);
  }

  /** The offers of the students who have this name, or else of the one whose device has this token. */
  #offeredTo(open: readonly Offered[], token: string, name: string | undefined): readonly Offered[] {
    const { personalData } = this.#class;
    const identity = name === undefined ? null : personalData.identify({ name, identifier: null });
    const users =
      name === undefined
        ? [personalData.deviceWith(token)?.record]
        : personalData.typed.alike(name).map((who) => personalData.recordOf(who));
    const records = [...users, ...(identity?.is === 'settled' ? identity.fits : [])].flatMap((one) => one ?? []);
    const tokens = new Set(records.flatMap((record) => tokensIn(personalData.deviceLookup(), record)));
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

export function pairedWithPseudonym(register: Register, who: string): StudentRecord | null {
  const record = recordOf(register, who);
  const part = partIn(record, who);
  return record && part && pairedWith(record, part);
}
