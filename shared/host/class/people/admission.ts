/** Lets students' devices into a class: by a typed name, or by a personal link. */
import type { Joined, Student } from '#shared/class/base/people.ts';
import { studentByToken } from '#shared/class/people/students.ts';
import {
  deviceIn,
  isAdmissible,
  isLockedOut,
  isProvisional,
  leftAs,
  type Device,
  type DeviceLookup,
} from '#shared/class/people/devices/devices.ts';
import { isIdentifierOf, isRespelling } from '#shared/class/people/roster/identify.ts';
import {
  idleGuestIn,
  isClassFull,
  isDisposable,
  placeName,
  type Introduction,
  type Newcomer,
  type Placement,
} from '#shared/class/people/devices/newcomers.ts';
import {
  nameIn,
  partsHeldWith,
  partsOfDevice,
  withFields,
  type Register,
} from '#shared/class/people/records/records.ts';
import { withoutNumber } from '#shared/engine/room/names.ts';
import { nameTakenRefusal, refused, type Refused } from '#shared/wire/refusal.ts';
import type { PersonalData } from './personal-data.ts';
import type { ClassDeps } from '../base/deps.ts';
import type { Enrolment } from './enrolment.ts';
import { withDoubt } from '#shared/class/people/devices/doubts.ts';
import { typedUnder, withLinkShown, type Inheritance } from '#shared/class/people/devices/inheritance.ts';
import { withWorkMoved } from '#shared/class/people/records/merges.ts';
import type { Pairing } from './pairing.ts';
import type { PeopleLog, PeopleHooks } from './types.ts';

export type PlacedName = Extract<Placement, Newcomer>;

/** Devices take no place of their own, but each gets a seat. A meeting has this many for each place. */
const DEVICES_PER_PLACE = 3;

export class Admission {
  readonly #log: PeopleLog;
  readonly #personalData: PersonalData;
  readonly #enrolment: Enrolment;
  readonly #pairing: Pairing;
  readonly #hooks: PeopleHooks;
  readonly #deps: ClassDeps;

  constructor(
    log: PeopleLog,
    personalData: PersonalData,
    enrolment: Enrolment,
    pairing: Pairing,
    hooks: PeopleHooks,
    deps: ClassDeps,
  ) {
    this.#log = log;
    this.#personalData = personalData;
    this.#enrolment = enrolment;
    this.#pairing = pairing;
    this.#hooks = hooks;
    this.#deps = deps;
  }

  /** Where a device belongs that has typed this name. Nothing is stored. */
  place(said: Introduction, token: string): PlacedName | Refused {
    const { decided } = this.#log;
    const { name } = said;
    const placed = placeName(
      this.#personalData.deviceLookup(decided),
      this.#personalData.typed,
      said,
      this.joinedNow(),
      this.#hooks.workLookup(),
    );
    switch (placed.is) {
      case 'ambiguous':
        return refused('which-student', { name });
      case 'mistaken':
        return refused('wrong-identifier');
      case 'crowded':
        return refused('too-many-devices', { name });
      case 'unlisted':
        return refused(said.identifier === null ? 'which-student' : 'not-on-roster', { name });
      case 'taken': {
        const labels = placed.by.flatMap(({ pseudonyms }) =>
          pseudonyms.flatMap((who) => this.#personalData.of(who) ?? []),
        );
        return nameTakenRefusal(name, [...new Set(labels)]);
      }
      default:
        return { ...placed, token, fields: { ...placed.fields, lockedOut: decided.locked || undefined } };
    }
  }

  joinedNow(): Joined {
    return this.#hooks.joinedNow();
  }

  /** Whether this token is a student's, or is about to be. */
  expects(token: string): boolean {
    return deviceIn(this.#personalData.deviceLookup(this.#log.decided), token) !== null;
  }

  /** Joins a meeting by name. A retry after a lost response returns the same student. */
  async attend(said: Introduction, token: string): Promise<Student | Refused> {
    const { decided } = this.#log;
    const known = deviceIn(this.#personalData.deviceLookup(decided), token);
    const placed = this.place(said, token);
    if (known?.student) return this.#complete(known.student, 'ok' in placed ? { name: said.name, part: null } : placed);
    if (known !== null) return isLockedOut(decided, known) ? refused('class-locked') : this.bringIn(known);
    if ('ok' in placed) return placed;
    // A student who is already in the class may always fetch their homework, so only their seat waits for the instructor.
    if (decided.locked && !isProvisional(placed.fields)) return refused('class-locked');
    return this.#makeRoomFor(placed) ?? this.arrive(placed, token, decided.locked);
  }

  /** Gives a device that has only done homework a student for meetings. They are absent until they enter the class. */
  async bringIn(device: Device): Promise<Student | Refused> {
    const { own, record, part, hasProof, token } = device;
    const name = this.#personalData.nameOfDevice(device);
    const { decided } = this.#log;
    // A link that inherits nothing yet, or whose student has left, must sign in first.
    if (name === null || own.pseudonyms.length === 0 || leftAs(decided, device) !== null) return refused('bad-token');
    if (!isAdmissible(decided, record)) return refused('not-on-roster', { name });
    const refusal = part.unknown ? this.#checkSeats() : this.#makeRoom(hasProof || record.listed !== null);
    return refusal ?? this.arrive({ name, part }, token, true);
  }

  /** Deletes the idle device that a name displaces, if any. */
  evictFor({ evicts }: PlacedName): void {
    if (evicts !== undefined) this.#log.runInternal({ type: 'deleted', who: evicts });
  }

  #makeRoomFor(placed: PlacedName): Refused | null {
    const refusal = placed.is === 'later' ? this.#checkSeats() : this.#makeRoom(Boolean(placed.record?.listed));
    if (refusal === null) this.evictFor(placed);
    return refusal;
  }

  #checkSeats(): Refused | null {
    return this.#log.decided.present.size < DEVICES_PER_PLACE * this.#deps.limits.students
      ? null
      : refused('class-full');
  }

  /** One who `isExpected` gets a place even if no idle guest can give one up. */
  #makeRoom(isExpected: boolean): Refused | null {
    const lookup = this.#personalData.deviceLookup(this.#log.decided);
    if (!isClassFull(lookup, this.#deps.limits.students)) return null;
    const guest = idleGuestIn(lookup, this.#hooks.workLookup());
    if (guest !== null) this.#log.runInternal({ type: 'deleted', who: guest.pseudonyms });
    return guest !== null || isExpected ? null : refused('class-full');
  }

  /** Adds a student, or brings `back` one who has left. */
  async arrive(
    newcomer: Newcomer,
    token: string,
    fromHome: boolean,
    back: Student | null = null,
  ): Promise<Student | Refused> {
    const { decided } = this.#log;
    const known = studentByToken(decided, token);
    if (known !== null) return this.#complete(known, newcomer);
    const student = back ?? `s${decided.arrivalCount + 1}`;
    const arriving = this.#log.record({ type: 'arrive', token, student: back, fromHome });
    const isNew = this.#log.decided !== decided && back === null;
    if (isNew) this.#personalData.reserve(student, newcomer);
    const refusal = await arriving;
    if (refusal !== null && isNew) this.#personalData.release(student);
    return refusal ?? this.#storeName(student, newcomer);
  }

  /** A retry stores the name again, in case the store failed or the server stopped the first time. */
  async #complete(student: Student, newcomer: Newcomer): Promise<Student | Refused> {
    if (this.#personalData.of(student) === null) this.#personalData.reserve(student, newcomer);
    const refusal = await new Promise<Refused | null>((resolve) => this.#log.writer.wait(resolve));
    return refusal ?? this.#storeName(student, newcomer);
  }

  async #storeName(student: Student, { name }: Newcomer): Promise<Student> {
    // A later arrival may have evicted them already.
    if (!this.#log.decided.deleted.has(student))
      await this.#enrolment.rename(student, this.#personalData.of(student) ?? name);
    return student;
  }

  /** Whether the device gets a seat when it enters. Once it has had one, locking the class again doesn't keep it out. */
  async mayAttend(device: Device): Promise<boolean> {
    if (isLockedOut(this.#log.decided, device)) return false;
    if (device.part.lockedOut)
      await this.#personalData.change((register) =>
        withFields(register, partsOfDevice(register, device.own.pseudonyms[0] ?? ''), { lockedOut: undefined }),
      );
    return true;
  }

  /** The device says that it is another student's with the same name. Once it has handed in work, that only flags the work. */
  async declareNamesake(device: Device): Promise<{ readonly flagged?: true } | Refused> {
    const { own, record, part } = device;
    const { decided } = this.#log;
    if (this.#personalData.provisionalField(device).provisional === undefined) return {};
    if (this.#hooks.hasHandedIn(own)) {
      if (part.doubt !== undefined) return { flagged: true };
      const doubted = (register: Register) => withDoubt(register, partsHeldWith(record, part), 'namesake');
      return (await this.#enrolment.edit(doubted)) ?? { flagged: true };
    }
    if (decided.listedOnly) return refused('not-on-roster', { name: this.#personalData.nameOfDevice(device) ?? '' });
    // Its student takes a place of their own from now on.
    const [who = ''] = own.pseudonyms;
    const refusal =
      (device.student === null ? null : this.#makeRoom(false)) ??
      (await this.#enrolment.edit((register) => withWorkMoved(register, who, null, this.joinedNow())));
    if (refusal === null) await this.#enrolment.yieldName(own.pseudonyms);
    return refusal ?? {};
  }

  /** Forgets a device that has given up its name without doing anything under it. If it was all that made a student, they go too. */
  async dropName(device: Device): Promise<{ readonly dropped?: true } | Refused> {
    const { pseudonyms } = device.own;
    if (!isDisposable(this.#personalData.deviceLookup(this.#log.decided), device, this.#hooks.workLookup())) return {};
    const refusal = await this.#log.record({ type: 'deleted', who: pseudonyms });
    if (refusal === null) await this.#personalData.forget(pseudonyms);
    return refusal ?? { dropped: true };
  }

  /** Notes that the student has shown their link, and settles what it inherits. */
  async confirm({ token: link }: Device, inheritance: Inheritance = {}): Promise<Refused | null> {
    const shown = (lookup: DeviceLookup): Register => withLinkShown(lookup, link, inheritance);
    if (shown(this.#personalData.deviceLookup()) === this.#personalData.register) return null;
    const browser = this.#personalData.deviceWith(inheritance.token ?? '');
    const refusal = await this.#enrolment.tryEdit(shown);
    if (refusal === null && browser !== null) await this.#pairing.afterPairing(browser.own.pseudonyms);
    return refusal;
  }

  /** Admits the owner of a personal link, whose hash is `token`. It gets into a locked or a full class too. */
  async signIn(token: string, inheritance: Inheritance): Promise<Refused | null> {
    const before = this.#personalData.deviceWith(token);
    if (before === null) return refused('bad-personal-link');
    const { record } = before;
    const name = nameIn(record, this.#personalData.of) ?? record.id;
    if (!isAdmissible(this.#log.decided, record)) return refused('not-on-roster', { name });
    const isAsked = typedUnder(this.#personalData.deviceLookup(), before, inheritance.token).length > 0;
    const refusal = isAsked ? await this.confirm(before, inheritance) : null;
    if (refusal !== null) return refusal;

    const { decided } = this.#log;
    const device = deviceIn(this.#personalData.deviceLookup(decided), token);
    if (device === null) return refused('bad-personal-link');
    const back = leftAs(decided, device);
    const newcomer = { name, part: device.part, fields: { confirmed: true } } as const;
    const student = await (device.student
      ? this.#complete(device.student, newcomer)
      : this.arrive(newcomer, token, true, back));
    return typeof student === 'string' ? this.#adoptRosterName(student) : student;
  }

  /**
   * Replaces what a student typed to find their roster entry with the entry's name. Only a link may lead here: on a phone
   * or a seat, the roster's spelling would confirm a stranger's guess at a name, or reveal whose identifier they typed.
   */
  async #adoptRosterName(student: Student): Promise<null> {
    const entry = this.#personalData.recordOf(student)?.listed?.entry;
    const typed = withoutNumber(this.#personalData.of(student) ?? '');
    if (entry === undefined || typed === entry.name) return null;
    if (isRespelling(typed, entry.name) || isIdentifierOf(entry, typed))
      await this.#enrolment.rename(student, this.#personalData.labelFor(student, entry.name));
    return null;
  }
}
