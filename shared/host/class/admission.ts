/** Lets students' devices into a class: by a typed name, or by a personal link. */
import type { Student } from '../../class/model/people.ts';
import { studentByToken } from '../../class/state/students.ts';
import { withJoined, withoutClaim, withWorkSetAside } from '../../class/students/claims.ts';
import {
  deviceIn,
  isAdmissible,
  isConfirmed,
  isLockedOut,
  isToldToWait,
  leftAs,
  withDevices,
  type Device,
} from '../../class/students/devices.ts';
import { isIdentifierOf, isRespelling } from '../../class/students/identify.ts';
import {
  hasNoDevice,
  idleGuestIn,
  isClassFull,
  placeName,
  type Introduction,
  type Newcomer,
  type Placement,
} from '../../class/students/newcomers.ts';
import { nameIn, recordOf, withRecords, type Register, type StudentRecord } from '../../class/students/records.ts';
import { withoutNumber } from '../../engine/room/names.ts';
import { nameTakenRefusal, refused, type Refused } from '../../wire/refusal.ts';
import type { ClassLog } from './class-log.ts';
import type { ClassNames } from './class-names.ts';
import type { ClassDeps } from './deps.ts';
import type { Enrolment } from './enrolment.ts';

export type PlacedName = Extract<Placement, Newcomer>;

/** What the owner of a link says of the work that typed names have done. */
interface Inheritance {
  /** Whether it is theirs. If not, it leaves their record and waits. Unless they say, only an earlier release's homework is. */
  readonly mine?: boolean | undefined;
  /** The hash of the token that their device has had so far. */
  readonly token?: string | undefined;
}

export class Admission {
  readonly #log: ClassLog;
  readonly #names: ClassNames;
  readonly #enrolment: Enrolment;
  readonly #deps: ClassDeps;

  constructor(log: ClassLog, names: ClassNames, enrolment: Enrolment, deps: ClassDeps) {
    this.#log = log;
    this.#names = names;
    this.#enrolment = enrolment;
    this.#deps = deps;
  }

  /** Where a device belongs that has typed this name. Nothing is stored. */
  place(said: Introduction, token: string): PlacedName | Refused {
    const { decided } = this.#log;
    const { name } = said;
    const placed = placeName(this.#names.enrolled(decided), this.#names.of, said, this.#deps.limits.students);
    switch (placed.is) {
      case 'ambiguous':
        return refused('which-student', { name });
      case 'mistaken':
        return refused('wrong-identifier');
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
    const isTold = placed.is === 'waiting' && isToldToWait(said.name, placed.record, this.#names.of);
    if (decided.locked && !isTold) return refused('class-locked');
    return this.#makeRoomFor(placed) ?? this.arrive(placed, token, decided.locked);
  }

  /** Gives a device that has only done homework a student for meetings. They are absent until they enter the class. */
  async bringIn(device: Device): Promise<Student | Refused> {
    const { own, record, part, claimed, hasProof, token } = device;
    const name = this.#names.nameOfDevice(device);
    const { decided } = this.#log;
    // A link that inherits nothing yet, or whose student has left, must sign in first.
    if (name === null || own.pseudonyms.length === 0 || leftAs(decided, device) !== null) return refused('bad-token');
    if (!isAdmissible(decided, claimed ?? record)) return refused('not-on-roster', { name });
    const isExpected = hasProof || claimed !== null || record.listed !== null;
    return this.#makeRoom(isExpected) ?? this.arrive({ name, part }, token, true);
  }

  /** Deletes the idle record that a name displaces, if any. */
  evictFor({ evicts }: PlacedName): void {
    if (evicts !== undefined) this.#log.runInternal({ type: 'deleted', who: evicts.pseudonyms });
  }

  #makeRoomFor(placed: PlacedName): Refused | null {
    this.evictFor(placed);
    return placed.is === 'waiting' ? null : this.#makeRoom(Boolean(placed.record?.listed));
  }

  /** One who `isExpected` gets a place even if no idle guest can give one up. */
  #makeRoom(isExpected: boolean): Refused | null {
    const enrolled = this.#names.enrolled(this.#log.decided);
    if (!isClassFull(enrolled, this.#deps.limits.students)) return null;
    const guest = idleGuestIn(enrolled);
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
      await this.#names.change((register) => withFields(register, device.part.id, { lockedOut: undefined }));
    return true;
  }

  /** The device says that it is another student with the same name. */
  async declareNamesake(device: Device): Promise<Refused | null> {
    const { claimed, record } = device;
    if (claimed === null || this.#names.provisionalField(device).provisional === undefined) return null;
    // Once a student has shown proof, only the instructor settles the work under their name, which they may have disowned.
    if (isConfirmed(this.#names.enrolled(), claimed)) return refused('ask-instructor');
    if (this.#log.decided.listedOnly) return refused('not-on-roster', { name: this.#names.nameOfDevice(device) ?? '' });
    // Its student takes a place of their own from now on.
    const refusal = device.student === null ? null : this.#makeRoom(false);
    return refusal ?? this.#enrolment.edit((register) => withoutClaim(register, record.id));
  }

  /** The pseudonyms whose work the owner of this link must be asked about: the record's own, or else those of their own device. */
  typedUnder(link: Device, token: string | undefined): readonly string[] {
    const { record } = link;
    const isUnasked = record.pseudonyms.length > 0 && !isConfirmed(this.#names.enrolled(), record);
    return isUnasked ? record.pseudonyms : (this.#waitingOn(record, token)?.own.pseudonyms ?? []);
  }

  #waitingOn(record: StudentRecord, token: string | undefined): Device | null {
    const device = token === undefined ? null : this.#names.deviceWith(token);
    return device?.claimed?.id === record.id ? device : null;
  }

  /** Notes that the student has shown their link, and settles what it inherits. */
  async confirm({ record, part }: Device, inheritance: Inheritance = {}): Promise<Refused | null> {
    const { mine = hasNoDevice(this.#names.enrolled(), record), token } = inheritance;
    const isNew = !isConfirmed(this.#names.enrolled(), record);
    const isAskedAboutRecord = isNew && record.pseudonyms.length > 0;
    const joining = mine || isAskedAboutRecord ? this.#waitingOn(record, token) : null;
    if (!isNew && joining === null) return null;
    let disowned: readonly string[] = [];
    const refusal = await this.#enrolment.edit((register) => {
      const current = recordOf(register, part.id);
      if (current === null) return register;
      const disowns = !mine && !isConfirmed({ ...this.#names.enrolled(), register }, current);
      disowned = disowns ? current.pseudonyms : [];
      const own = withFields(disowns ? withWorkSetAside(register, part.id, true) : register, part.id, {
        confirmed: true,
      });
      const joined = joining === null ? own : withJoined(own, joining.record.id, part.id);
      // The device that has shown the link has proof under its earlier token too, so nobody is asked to approve that.
      const earlier = deviceIn({ ...this.#names.enrolled(), register: joined }, token ?? '');
      const isUnproven = earlier?.record.id === current.id && !earlier.hasProof;
      return isUnproven ? withDevices(joined, earlier.part.id, [earlier.token], true) : joined;
    });
    if (refusal !== null) return refusal;
    await this.#enrolment.yieldName(disowned);
    await this.#enrolment.takeName(joining?.record.pseudonyms ?? []);
    return null;
  }

  /** Admits the owner of a personal link, whose hash is `token`. It gets into a locked or a full class too. */
  async signIn(token: string, inheritance: Inheritance): Promise<Refused | null> {
    const before = this.#names.deviceWith(token);
    if (before === null) return refused('bad-personal-link');
    const { record } = before;
    const name = nameIn(record, this.#names.of) ?? record.id;
    if (!isAdmissible(this.#log.decided, record)) return refused('not-on-roster', { name });
    const isAsked = this.typedUnder(before, inheritance.token).length > 0;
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

function withFields(register: Register, id: string, fields: Newcomer['fields']): Register {
  const part = register.stored.get(id);
  return part === undefined ? register : withRecords(register, [{ ...part, ...fields }]);
}
