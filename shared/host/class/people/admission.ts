/** Gives students their place in a class: a pseudonym for its meetings, and a seat unless the class is locked or full. */
import type { JoiningRule, Student } from '#shared/class/base/people.ts';
import { isVerified, recordOf, withFields, type StudentRecord } from '#shared/class/people/records/records.ts';
import { isLockedOut, leftAs, studentOf, type SignedIn } from '#shared/class/people/sign-in/browsers.ts';
import {
  isAdmissible,
  isClassFull,
  isDisposable,
  joiningRuleOf,
  type Newcomer,
} from '#shared/class/people/sign-in/joining.ts';
import { studentByToken } from '#shared/class/people/students.ts';
import { refused, type Refused } from '#shared/wire/refusal.ts';
import type { ClassDeps } from '../base/deps.ts';
import type { Enrolment } from './enrolment.ts';
import type { PersonalData } from './personal-data.ts';
import type { PeopleHooks, PeopleLog } from './types.ts';

export interface Arrival {
  /** What the log and the rooms know them by. A retry finds them by it, if their record was lost in a crash. */
  readonly key: string;
  /** They are absent until they enter the class. */
  readonly fromHome: boolean;
  /** The pseudonym under which they had left. */
  readonly back?: Student | null;
}

export class Admission {
  readonly #log: PeopleLog;
  readonly #personalData: PersonalData;
  readonly #enrolment: Enrolment;
  readonly #hooks: PeopleHooks;
  readonly #deps: ClassDeps;

  constructor(log: PeopleLog, personalData: PersonalData, enrolment: Enrolment, hooks: PeopleHooks, deps: ClassDeps) {
    this.#log = log;
    this.#personalData = personalData;
    this.#enrolment = enrolment;
    this.#hooks = hooks;
    this.#deps = deps;
  }

  get joining(): JoiningRule {
    return joiningRuleOf(this.#log.decided, this.#hooks.hasCourse());
  }

  /** Why a student who isn't in the class can't come into it. `record` is null for a new one. The roster always has its places. */
  refusalFor(record: StudentRecord | null): Refused | null {
    const { decided } = this.#log;
    const { register } = this.#personalData;
    if (record !== null && (record.listed !== null || studentOf(decided, record) !== null)) return null;
    if (record !== null && !isAdmissible(register, this.joining, record))
      return refused('not-on-roster', { name: this.#personalData.nameOf(record) ?? record.id });
    const isExpected = record !== null && isVerified(record);
    return !isExpected && isClassFull(decided, register, this.#deps.limits.students) ? refused('class-full') : null;
  }

  async bringIn(record: StudentRecord): Promise<Student | Refused> {
    return this.refusalFor(record) ?? this.admit(record);
  }

  /** The student's pseudonym for meetings. One who has none gets one, and one who has left comes back. */
  admit(record: StudentRecord, name = this.#personalData.nameOf(record)): Promise<Student | Refused> {
    const { decided } = this.#log;
    const student = studentOf(decided, record);
    if (student !== null) return this.#durable(student);
    const newcomer = { name, part: record.id };
    const key = `of ${record.id}`;
    const earlier = studentByToken(decided, key);
    // A pseudonym that is only in the log is given an empty record of its own when the class is loaded.
    if (earlier !== null && this.#personalData.recordOf(earlier)?.id === `r${earlier}`)
      return this.complete(earlier, newcomer);
    return this.arrive(newcomer, { key, fromHome: true, back: leftAs(decided, record) });
  }

  async arrive(newcomer: Newcomer, { key, fromHome, back = null }: Arrival): Promise<Student | Refused> {
    const { decided } = this.#log;
    const student = back ?? `s${decided.arrivalCount + 1}`;
    // Rooms tell students apart by their keys, and a browser or a record may have been another student's.
    const token = studentByToken(decided, key) === null ? key : this.#deps.ids.session();
    const arriving = this.#log.record({ type: 'arrive', token, student: back, fromHome });
    const isNew = this.#log.decided !== decided && back === null;
    if (isNew) this.#personalData.reserve(student, newcomer);
    const refusal = await arriving;
    if (refusal !== null && isNew) this.#personalData.release(student);
    return refusal ?? this.#storeName(student);
  }

  /** A retry stores the record and the name again, in case the store failed or the server stopped the first time. */
  async complete(student: Student, newcomer: Newcomer): Promise<Student | Refused> {
    if (this.#personalData.of(student) === null) this.#personalData.reserve(student, newcomer);
    const durable = await this.#durable(student);
    return typeof durable === 'string' ? this.#storeName(student) : durable;
  }

  async #durable(student: Student): Promise<Student | Refused> {
    if (this.#log.state.present.has(student) || this.#log.state.absent.has(student)) return student;
    return (await new Promise<Refused | null>((resolve) => this.#log.writer.wait(resolve))) ?? student;
  }

  async #storeName(student: Student): Promise<Student> {
    if (!this.#log.decided.deleted.has(student)) await this.#enrolment.rename(student, this.#personalData.of(student));
    return student;
  }

  /** Whether the student gets a seat when they enter. Once they have had one, locking the class again doesn't keep them out. */
  async mayAttend(record: StudentRecord): Promise<boolean> {
    if (isLockedOut(this.#log.decided, record)) return false;
    if (record.parts.some(({ lockedOut }) => lockedOut)) await this.letIn([record.id]);
    return true;
  }

  /** `students`: pseudonyms, or the ids of records. */
  letIn(students: readonly string[]): Promise<Refused | null> {
    return this.#enrolment.edit((register) => {
      const parts = students.flatMap((who) => recordOf(register, who)?.parts ?? []);
      return withFields(register, parts, { lockedOut: undefined });
    });
  }

  /** Forgets a student who has joined under the wrong name and done nothing under it. A name on the roster is free again. */
  async dropName({ record }: SignedIn): Promise<{ readonly dropped?: true } | Refused> {
    const { pseudonyms } = record;
    if (!isDisposable(this.#log.decided, record, this.#hooks.hasWorked)) return {};
    const refusal = await this.#log.record({ type: 'deleted', who: pseudonyms });
    if (refusal === null) await this.#personalData.forget(pseudonyms);
    return refusal ?? { dropped: true };
  }
}
