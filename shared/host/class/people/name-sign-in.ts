/** Signs browsers in by a name and a PIN, and out again. Every token here is a hash. */
import type { Student } from '#shared/class/base/people.ts';
import {
  keyholderOf,
  pinOf,
  withFields,
  type Register,
  type StudentRecord,
} from '#shared/class/people/records/records.ts';
import type { SelfIdentification } from '#shared/class/people/roster/identify.ts';
import {
  leftAs,
  signedInWith,
  withBrowser,
  withNewPin,
  withoutBrowser,
} from '#shared/class/people/sign-in/browsers.ts';
import {
  placeName,
  tryPin,
  type Newcomer,
  type PinTried,
  type Placement,
} from '#shared/class/people/sign-in/joining.ts';
import { PIN_DIGITS, pinFault, storedPin, tidyPin, type StoredPin } from '#shared/class/people/sign-in/pin.ts';
import { MAX_NAMES, nameKey } from '#shared/engine/room/names.ts';
import { refused, type Refused } from '#shared/wire/refusal.ts';
import type { ClassDeps } from '../base/deps.ts';
import type { ClassPresence } from '../base/presence.ts';
import type { Admission } from './admission.ts';
import type { Enrolment } from './enrolment.ts';
import type { PersonalData } from './personal-data.ts';
import type { PeopleHooks, PeopleLog } from './types.ts';

export interface Introduction extends SelfIdentification {
  /** The PIN of the student who has this name. */
  readonly pin?: string;
  /** The PIN that a new student has chosen. */
  readonly newPin?: string;
  /** They have come for homework. */
  readonly fromHome?: boolean;
}

interface ClassParts {
  readonly log: PeopleLog;
  readonly personalData: PersonalData;
  readonly presence: ClassPresence;
  readonly enrolment: Enrolment;
  readonly admission: Admission;
  readonly hooks: PeopleHooks;
}

export class NameSignIn {
  readonly #class: ClassParts;
  readonly #deps: ClassDeps;
  #turnedAway = { sitting: 0, names: new Set<string>() };

  constructor(parts: ClassParts, deps: ClassDeps) {
    this.#class = parts;
    this.#deps = deps;
  }

  /** How many names couldn't join in this sitting. It is 0 once the class takes names again. */
  get turnedAway(): number {
    const { sitting, names } = this.#turnedAway;
    return this.#class.admission.joining === 'nobody' && sitting === this.#class.hooks.sitting() ? names.size : 0;
  }

  /** Whether this token is a student's, or is about to be. */
  expects(token: string): boolean {
    return signedInWith(this.#class.log.decided, this.#class.personalData.register, token) !== null;
  }

  /** A retry after a lost response returns the same student. */
  async attend(said: Introduction, token: string): Promise<Student | Refused> {
    const { log, personalData, admission } = this.#class;
    const known = signedInWith(log.decided, personalData.register, token);
    const placed = placeName(personalData.register, personalData.typed, said, admission.joining);
    if (known?.student) return admission.complete(known.student, this.#newcomer(said, token, placed));
    if (known !== null) return admission.bringIn(known.record);
    const { name } = said;
    switch (placed.is) {
      case 'ambiguous':
        return refused('which-student', { name });
      case 'mistaken':
        return refused('wrong-identifier');
      case 'unlisted':
        return refused(said.identifier === null ? 'which-student' : 'not-on-roster', { name });
      case 'closed':
        return this.#turnAway(said, refused('names-closed'));
      case 'taken':
        if (!placed.by.some(pinOf)) return this.#turnAway(said, refused('no-pin', { name }));
        return said.pin === undefined ? refused('enter-pin', { name }) : this.#return(said, said.pin, token, placed.by);
      case 'new': {
        const arrival = { key: token, fromHome: said.fromHome === true };
        return (
          this.#checkNewcomer(said, placed.entry) ?? admission.arrive(this.#newcomer(said, token, placed), arrival)
        );
      }
    }
  }

  #checkNewcomer({ name, pin, newPin, fromHome }: Introduction, entry: StudentRecord | null): Refused | null {
    const { log, admission } = this.#class;
    // Homework stays open in a locked class, so a student who comes for that only goes without a seat.
    const refusal = log.decided.locked && !fromHome ? refused('class-locked') : admission.refusalFor(entry);
    if (refusal !== null) return refusal;
    // Whoever sends a PIN means to come back, so that never makes a new student.
    if (pin !== undefined) return refused('choose-pin', { name });
    if (newPin !== undefined) return checkPin(newPin);
    return admission.joining === 'no-pin' ? null : refused('choose-pin', { name });
  }

  #newcomer({ name, newPin }: Introduction, token: string, placed: Placement): Newcomer {
    const { log, hooks } = this.#class;
    const { entry = null, apart = true } = placed.is === 'new' ? placed : {};
    const fields = {
      browsers: [{ token }],
      ...(newPin !== undefined && checkPin(newPin) === null && { pin: this.#stored(newPin) }),
      ...(log.decided.locked && { lockedOut: true as const }),
      ...(entry === null && { joined: hooks.joinedNow() }),
      ...(apart && { apart }),
    };
    return { name, part: entry?.id ?? null, fields };
  }

  /** The PIN is tried when the edit's turn comes, and a miss is stored before it is answered, so guesses can't outrun their count. */
  async #return(
    said: Introduction,
    pin: string,
    token: string,
    namesakes: readonly StudentRecord[],
  ): Promise<Student | Refused> {
    const { log, personalData, enrolment, admission } = this.#class;
    const students = namesakes.map(({ id }) => id);
    const context = { now: this.#deps.wallTime(), hash: this.#deps.ids.tokenHash };
    const tryOn = (register: Register): PinTried => tryPin(register, students, tidyPin(pin), context);
    const first = tryOn(personalData.register);
    if (first.record === null && first.register === personalData.register) return missOf(first);
    let outcome = missOf(first) as Refused | StudentRecord;
    const refusal = await enrolment.edit((before) => {
      const tried = tryOn(before);
      const { register, record } = tried;
      outcome = record === null ? missOf(tried) : (this.#checkReturn(said, record) ?? record);
      if ('ok' in outcome) return register;
      const isLockedOut = log.decided.locked && leftAs(log.decided, outcome) !== null;
      const marked = isLockedOut ? withFields(register, outcome.parts, { lockedOut: true }) : register;
      return withBrowser(marked, keyholderOf(outcome).id, { token });
    });
    if (refusal !== null) return refusal;
    if ('ok' in outcome) return outcome;
    const record = personalData.recordOf(outcome.id);
    return record === null ? refused('bad-token') : admission.admit(record);
  }

  /** A student who has left, or was put out, comes back on a newcomer's terms. */
  #checkReturn({ fromHome }: Introduction, record: StudentRecord): Refused | null {
    const { log, admission } = this.#class;
    const isShutOut = log.decided.locked && !fromHome && leftAs(log.decided, record) !== null;
    return isShutOut ? refused('class-locked') : admission.refusalFor(record);
  }

  #turnAway({ name, fromHome }: Introduction, refusal: Refused): Refused {
    const { admission, hooks, presence } = this.#class;
    if (fromHome || admission.joining !== 'nobody') return refusal;
    if (this.#turnedAway.sitting !== hooks.sitting()) this.#turnedAway = { sitting: hooks.sitting(), names: new Set() };
    const { names } = this.#turnedAway;
    if (names.size < MAX_NAMES) names.add(nameKey(name));
    presence.changedFor([]);
    return refusal;
  }

  async setPin(token: string, pin: string): Promise<Refused | null> {
    const { log, enrolment } = this.#class;
    const stored = this.#stored(pin);
    return (
      checkPin(pin) ??
      enrolment.tryEdit((register) => {
        const signedIn = signedInWith(log.decided, register, token);
        return signedIn === null ? 'bad-token' : withNewPin(register, signedIn, stored);
      })
    );
  }

  signOut(token: string): Promise<Refused | null> {
    return this.#class.enrolment.edit((register) => withoutBrowser(register, token));
  }

  #stored(pin: string): StoredPin {
    const { ids } = this.#deps;
    return storedPin(tidyPin(pin), ids.session(), ids.tokenHash);
  }
}

function missOf({ waitMs }: PinTried): Refused {
  return waitMs > 0 ? refused('too-many-pins', { minutes: Math.ceil(waitMs / 60_000) }) : refused('wrong-pin');
}

function checkPin(typed: string): Refused | null {
  const fault = pinFault(tidyPin(typed));
  return fault && refused(fault, PIN_DIGITS);
}
