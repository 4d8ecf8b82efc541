/** A student adds a device by entering a code that another of theirs shows. Codes are only in memory. */
import { withJoined } from '../../class/students/claims.ts';
import { withDevices, withoutToken, type Device } from '../../class/students/devices.ts';
import type { Register } from '../../class/students/records.ts';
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

  /** The device that shows this code. Null if it is unknown, has expired, or was used by another device than `token`. */
  issuerOf(pin: string, token: string): Device | null {
    const offer = this.#offers.get(pin);
    const isValid = offer !== undefined && this.#clock.now() < offer.until && (offer.usedBy ?? token) === token;
    return isValid ? this.#names.deviceWith(offer.by) : null;
  }

  /** Gives the device with this token all that the code's own device has. Work that it has done under the same name joins. */
  async redeem(pin: string, token: string): Promise<Refused | null> {
    const offer = this.#offers.get(pin);
    const issuer = this.issuerOf(pin, token);
    if (offer === undefined || issuer === null) return refused('bad-pin');
    const own = this.#names.deviceWith(token);
    const isShared = own !== null && own.own.pseudonyms.join() === issuer.own.pseudonyms.join();
    if (isShared && (own.hasProof || !issuer.hasProof)) return null;
    if (own !== null && !isShared && !mayJoin(own, issuer)) return refused('other-student');
    offer.usedBy = token;
    const refusal = await this.#enrolment.edit((register) => paired(register, issuer, own, token));
    if (refusal === null) await this.#enrolment.takeName(own?.own.pseudonyms ?? []);
    return refusal;
  }
}

/** The first device of a record never joins another, or a code from a stranger would show them its work. */
function mayJoin({ claimed, record, part, hasProof }: Device, issuer: Device): boolean {
  if (hasProof) return false;
  return claimed === null
    ? record === issuer.record && part.second !== undefined
    : claimed === (issuer.claimed ?? issuer.record);
}

function paired(register: Register, issuer: Device, own: Device | null, token: string): Register {
  if (own === null) return withDevices(withoutToken(register, token), issuer.part.id, [token], issuer.hasProof);
  const joined = withJoined(register, own.part.id, issuer.part.id, issuer.part);
  return issuer.hasProof ? withDevices(withoutToken(joined, token), own.part.id, [token], true) : joined;
}
