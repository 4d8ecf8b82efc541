/** A student adds a device by entering a code that another of theirs shows. Codes are only in memory. */
import type { Device } from '../../class/students/devices.ts';
import { withPairing } from '../../class/students/pairing.ts';
import { refused, type Refused } from '../../wire/refusal.ts';
import type { Clock } from '../base/clock.ts';
import type { ClassNames } from './class-names.ts';
import type { Enrolment } from './enrolment.ts';

export const PAIRING_MS = 5 * 60_000;

interface Offer {
  /** The hash of the token of the device that shows the code. */
  readonly by: string;
  readonly until: number;
  /** The device that has used it, and may repeat a request whose answer was lost. */
  usedBy?: string;
}

export class Pairing {
  readonly #names: ClassNames;
  readonly #enrolment: Enrolment;
  readonly #clock: Clock;
  readonly #offers = new Map<string, Offer>();

  constructor(names: ClassNames, enrolment: Enrolment, clock: Clock) {
    this.#names = names;
    this.#enrolment = enrolment;
    this.#clock = clock;
  }

  /** Returns a new code, which replaces this device's last one. */
  offer({ token }: Device, newPin: () => string): string {
    const now = this.#clock.now();
    for (const [pin, { by, until }] of this.#offers) if (by === token || until <= now) this.#offers.delete(pin);
    let pin = newPin();
    while (this.#offers.has(pin)) pin = newPin();
    this.#offers.set(pin, { by: token, until: now + PAIRING_MS });
    return pin;
  }

  /** Whether the device with this token may use the code: it hasn't expired, and no other has used it. */
  isValid(pin: string, token: string): boolean {
    const offer = this.#offers.get(pin);
    return offer !== undefined && this.#clock.now() < offer.until && (offer.usedBy ?? token) === token;
  }

  async redeem(pin: string, token: string): Promise<Refused | null> {
    const offer = this.#offers.get(pin);
    if (offer === undefined || !this.isValid(pin, token)) return refused('bad-pin');
    const joining = this.#names.deviceWith(token)?.own.pseudonyms ?? [];
    offer.usedBy = token;
    const refusal = await this.#enrolment.tryEdit((enrolled) => withPairing(enrolled, offer.by, token));
    if (refusal === null) await this.#enrolment.takeName(joining);
    // The student may try the code again with a new token.
    if (refusal?.code === 'other-student') delete offer.usedBy;
    return refusal;
  }
}
