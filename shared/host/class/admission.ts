/** Lets students' devices into a class: by a typed name, or by a personal link. */
import { type Joined, type Student } from '../../class/base/people.ts';
import { studentByToken } from '../../class/people/students.ts';
import {
  deviceIn,
  isAdmissible,
  isLockedOut,
  isProvisional,
  leftAs,
  type Device,
  type Enrolled,
} from '../../class/people/devices/devices.ts';
import { isIdentifierOf, isRespelling } from '../../class/people/roster/identify.ts';
import {
  idleGuestIn,
  isClassFull,
  isDisposable,
  placeName,
  type Introduction,
  type Newcomer,
  type Placement,
} from '../../class/people/devices/newcomers.ts';
import { nameIn, partsHeldWith, partsOfDevice, withFields, type Register } from '../../class/people/records/records.ts';
import { withoutNumber } from '../../engine/room/names.ts';
import { nameTakenRefusal, refused, type Refused } from '../../wire/refusal.ts';
import type { ClassLog } from './class-log.ts';
import type { ClassNames } from './class-names.ts';
import type { ClassDeps } from './deps.ts';
import type { Enrolment } from './enrolment.ts';
import type { DeviceCommands } from './device-commands.ts';
import { withDoubt } from '../../class/people/devices/doubts.ts';
import { typedUnder, withLinkShown, type Inheritance } from '../../class/people/devices/inheritance.ts';
import { joinedNow } from '../../class/marks/joining.ts';
import { withWorkMoved } from '../../class/people/records/merges.ts';
import { deviceViews } from '../../class/marks/whose-work/conflicts.ts';
import { workLookupOf } from '../../class/homework/work-lookup.ts';

export type PlacedName = Extract<Placement, Newcomer>;

/** Devices take no place of their own, but each gets a seat. A meeting has this many for each place. */
const DEVICES_PER_PLACE = 3;

export class Admission {
  readonly #log: ClassLog;
  readonly #names: ClassNames;
  readonly #enrolment: Enrolment;
  readonly #devices: DeviceCommands;
  readonly #deps: ClassDeps;

  constructor(log: ClassLog, names: ClassNames, enrolment: Enrolment, devices: DeviceCommands, deps: ClassDeps) {
    this.#log = log;
    this.#names = names;
    this.#enrolment = enrolment;
    this.#devices = devices;
    this.#deps = deps;
  }

  /** Where a device belongs that has typed this name. Nothing is stored. */
  place(said: Introduction, token: string): PlacedName | Refused {
    const { decided } = this.#log;
    const { name } = said;
    const placed = placeName(
      this.#names.enrolled(decided),
      this.#names.typed,
      said,
      this.joinedNow(),
      workLookupOf(decided),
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
        const labels = placed.by.flatMap(({ pseudonyms }) => pseudonyms.flatMap((who) => this.#names.of(who) ?? []));
        return nameTakenRefusal(name, [...new Set(labels)]);
      }
      default:
        return { ...placed, token, fields: { ...placed.fields, lockedOut: decided.locked || undefined } };
    }
  }

  joinedNow(): Joined {
    return joinedNow(this.#log.decided, this.#deps.wallTime());
  }

  /** Whether this token is a student's, or is about to be. */
  expects(token: string): boolean {
    return deviceIn(this.#names.enrolled(this.#log.decided), token) !== null;
  }

  /** Joins a meeting by name. A retry after a lost response returns the same student. */
  async attend(said: Introduction, token: string): Promise<Student | Refused> {
    const { decided } = this.#log;
    const known = deviceIn(this.#names.enrolled(decided), token);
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
    const name = this.#names.nameOfDevice(device);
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
    return this.#log.decided.students.size < DEVICES_PER_PLACE * this.#deps.limits.students
      ? null
      : refused('class-full');
  }

  /** One who `isExpected` gets a place even if no idle guest can give one up. */
  #makeRoom(isExpected: boolean): Refused | null {
    const enrolled = this.#names.enrolled(this.#log.decided);
    if (!isClassFull(enrolled, this.#deps.limits.students)) return null;
    const guest = idleGuestIn(enrolled, workLookupOf(this.#log.decided));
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
    const student = back ?? `s${decided.arrived + 1}`;
    const arriving = this.#log.record({ type: 'arrive', token, student: back, fromHome });
    const isNew = this.#log.decided !== decided && back === null;
    if (isNew) this.#names.reserve(student, newcomer);
    const refusal = await arriving;
    if (refusal !== null && isNew) this.#names.release(student);
    return refusal ?? this.#storeName(student, newcomer);
  }

  /** A retry stores the name again, in case the store failed or the server stopped the first time. */
  async #complete(student: Student, newcomer: Newcomer): Promise<Student | Refused> {
    if (this.#names.of(student) === null) this.#names.reserve(student, newcomer);
    const refusal = await new Promise<Refused | null>((resolve) => this.#log.writer.wait(resolve));
    return refusal ?? this.#storeName(student, newcomer);
  }

  async #storeName(student: Student, { name }: Newcomer): Promise<Student> {
    // A later arrival may have evicted them already.
    if (!this.#log.decided.deleted.has(student)) await this.#enrolment.rename(student, this.#names.of(student) ?? name);
    return student;
  }

  /** Whether the device gets a seat when it enters. Once it has had one, locking the class again doesn't keep it out. */
  async mayAttend(device: Device): Promise<boolean> {
    if (isLockedOut(this.#log.decided, device)) return false;
    if (device.part.lockedOut)
      await this.#names.change((register) =>
        withFields(register, partsOfDevice(register, device.own.pseudonyms[0] ?? ''), { lockedOut: undefined }),
      );
    return true;
  }

  /** The device says that it is another student's with the same name. Once it has handed in work, that only flags the work. */
  async declareNamesake(device: Device): Promise<{ readonly flagged?: true } | Refused> {
    const { own, record, part } = device;
    const { decided } = this.#log;
    if (this.#names.provisionalField(device).provisional === undefined) return {};
    if (deviceViews(decided, own).some(({ work }) => work.length > 0)) {
      if (part.doubt !== undefined) return { flagged: true };
      const doubted = (register: Register) => withDoubt(register, partsHeldWith(record, part), 'namesake');
      return (await this.#enrolment.edit(doubted)) ?? { flagged: true };
    }
    if (decided.listedOnly) return refused('not-on-roster', { name: this.#names.nameOfDevice(device) ?? '' });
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
    if (!isDisposable(this.#names.enrolled(this.#log.decided), device, workLookupOf(this.#log.decided))) return {};
    const refusal = await this.#log.record({ type: 'deleted', who: pseudonyms });
    if (refusal === null) await this.#names.forget(pseudonyms);
    return refusal ?? { dropped: true };
  }

  /** Notes that the student has shown their link, and settles what it inherits. */
  async confirm({ token: link }: Device, inheritance: Inheritance = {}): Promise<Refused | null> {
    const shown = (enrolled: Enrolled): Register => withLinkShown(enrolled, link, inheritance);
    if (shown(this.#names.enrolled()) === this.#names.register) return null;
    const browser = this.#names.deviceWith(inheritance.token ?? '');
    const refusal = await this.#enrolment.tryEdit(shown);
    if (refusal === null && browser !== null) await this.#devices.afterPairing(browser.own.pseudonyms);
    return refusal;
  }

  /** Admits the owner of a personal link, whose hash is `token`. It gets into a locked or a full class too. */
  async signIn(token: string, inheritance: Inheritance): Promise<Refused | null> {
    const before = this.#names.deviceWith(token);
    if (before === null) return refused('bad-personal-link');
    const { record } = before;
    const name = nameIn(record, this.#names.of) ?? record.id;
    if (!isAdmissible(this.#log.decided, record)) return refused('not-on-roster', { name });
    const isAsked = typedUnder(this.#names.enrolled(), before, inheritance.token).length > 0;
    const refusal = isAsked ? await this.confirm(before, inheritance) : null;
    if (refusal !== null) return refusal;

    const { decided } = this.#log;
    const device = deviceIn(this.#names.enrolled(decided), token);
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
    const entry = this.#names.recordOf(student)?.listed?.entry;
    const typed = withoutNumber(this.#names.of(student) ?? '');
    if (entry === undefined || typed === entry.name) return null;
    if (isRespelling(typed, entry.name) || isIdentifierOf(entry, typed))
      await this.#enrolment.rename(student, this.#names.labelFor(student, entry.name));
    return null;
  }
}
