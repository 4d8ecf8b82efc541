/** Finds out who is beginning a homework, and gives them a pseudonym if they need one. */
import { extensionOf } from '../../class/marks/homework-deadlines.ts';
import type { CommandOf } from '../../class/model/class.ts';
import type { Worksheet } from '../../class/model/homework.ts';
import type { Person } from '../../class/model/people.ts';
import type { Section } from '../../class/model/sections.ts';
import { isAssignedTo, worksheetByToken } from '../../class/state/assignments.ts';
import { deviceIn, heldWith, isAdmissible, shownIdOf, type Device } from '../../class/students/devices.ts';
import {
  nextPerson,
  orphanedWork,
  personFor,
  personToContinue,
  type Doing,
} from '../../class/marks/homework-persons.ts';
import type { Introduction, Newcomer } from '../../class/students/newcomers.ts';
import { namedRecord, partWith, type StudentRecord } from '../../class/students/records.ts';
import { refused, type Refused } from '../../wire/refusal.ts';
import type { Admission, PlacedName } from './admission.ts';
import type { ClassLog } from './class-log.ts';
import type { ClassNames } from './class-names.ts';
import type { ClassDeps } from './deps.ts';

/** A typed name, or the hash of a device's or a worksheet's token. It is looked up when the work begins, as it may be revoked. */
export type WorkerCaller = Introduction | { readonly as: string } | { readonly worksheet: string };

/** The deadline that applies to somebody. */
export interface Terms {
  readonly extension: number | undefined;
  readonly section: Section | null;
}

export interface Worker extends Terms {
  readonly person: Person;
  /** The hash of their device's token, if they gave it. */
  readonly device: string | undefined;
  /** What their device may see. Null if it is new. */
  readonly own: StudentRecord | null;
  /** Whether they are on the roster or have shown proof. */
  readonly isExpected: boolean;
  /** Set if `person` is new. */
  readonly newcomer?: Newcomer | PlacedName;
}

export class HomeworkWorkers {
  readonly #log: ClassLog;
  readonly #names: ClassNames;
  readonly #admission: Admission;
  readonly #deps: ClassDeps;

  constructor(log: ClassLog, names: ClassNames, admission: Admission, deps: ClassDeps) {
    this.#log = log;
    this.#names = names;
    this.#admission = admission;
    this.#deps = deps;
  }

  /** `handle`: a pseudonym or a record's id. A device whose work waits has the deadline of the student whose name it typed. */
  termsOf(handle: string | undefined, assignment: number): Terms {
    const record = namedRecord(this.#names.register, handle ?? '');
    return { extension: extensionOf(record, assignment), section: record && this.#names.sectionOf(record.id) };
  }

  /** The worksheet that this token opens. */
  sheetWith(assignment: number, token: string): Worksheet | Refused {
    const sheet = worksheetByToken(this.#log.state, assignment, token);
    const record = sheet && this.#names.recordOf(sheet.person);
    const part = sheet && partWith(this.#names.register, sheet.person);
    if (sheet === null || record === null || part === null) return refused('bad-token');
    // After two devices are paired, they may continue only the worksheet that is marked. A person without a name begins again.
    const person = personToContinue(this.#doing(assignment), heldWith(record, part), record);
    return person === sheet.person ? sheet : refused('bad-token');
  }

  /** Stores what must precede `find`: what a link inherits, or a device for a name that may finish orphaned work. */
  async prepare(caller: WorkerCaller, assignment: number, token: string): Promise<Refused | null> {
    if ('worksheet' in caller) return null;
    const device = this.#deviceOf(caller, token);
    if (device !== null) return device.hasProof ? this.#admission.confirm(device) : null;
    if ('as' in caller || this.#log.decided.linksOnly) return null;
    const placed = this.#admission.place(caller, token);
    if ('ok' in placed || placed.record === null || !orphanedWork(this.#doing(assignment), placed.record, token))
      return null;
    this.#admission.evictFor(placed);
    const student = await this.#admission.arrive(placed, token, true);
    return typeof student === 'string' ? null : student;
  }

  /** `token` is that of the new attempt or worksheet. With a typed name, it becomes the device's own. */
  find(caller: WorkerCaller, assignment: number, token: string): Worker | Refused {
    const { decided } = this.#log;
    if ('worksheet' in caller) {
      const sheet = this.sheetWith(assignment, caller.worksheet);
      if ('ok' in sheet) return sheet;
      const { person } = sheet;
      return { person, device: undefined, own: null, isExpected: true, ...this.termsOf(person, assignment) };
    }
    const device = this.#deviceOf(caller, token);
    if (decided.linksOnly && !device?.hasProof) return refused('link-required');
    if (device !== null) return this.#workerOn(device, assignment);
    if ('as' in caller) return refused('bad-token');
    const placed = this.#admission.place(caller, token);
    if ('ok' in placed) return placed;
    return {
      person: nextPerson(decided),
      device: token,
      own: null,
      isExpected: Boolean(placed.record?.listed),
      newcomer: { ...placed, fields: { ...placed.fields, devices: [{ token }] } },
      ...this.termsOf(placed.record?.id, assignment),
    };
  }

  #deviceOf(caller: Exclude<WorkerCaller, { worksheet: string }>, token: string): Device | null {
    return deviceIn(this.#names.enrolled(this.#log.decided), 'as' in caller ? caller.as : token);
  }

  #workerOn(device: Device, assignment: number): Worker | Refused {
    const { decided } = this.#log;
    const { own, record, claimed, hasProof, token } = device;
    const name = this.#names.nameOfDevice(device) ?? shownIdOf(device);
    if (device.student === null && !isAdmissible(decided, claimed ?? record)) return refused('not-on-roster', { name });
    if (!isAssignedTo(decided, assignment, own)) return refused('not-assigned');
    const isExpected = hasProof || (claimed ?? record).listed !== null;
    const worker = { device: token, own, isExpected, ...this.termsOf(record.id, assignment) };
    const found = personFor(this.#doing(assignment), device);
    if (typeof found === 'string') return { ...worker, person: found };
    return { ...worker, person: nextPerson(decided), newcomer: { ...found, name } };
  }

  /** Starts an attempt or a worksheet, and names the person if they are new. */
  async start(
    { person, newcomer }: Worker,
    command: CommandOf<'attempt' | 'begin-worksheet'>,
  ): Promise<Refused | null> {
    const before = this.#log.decided;
    const starting = this.#log.record(command);
    const isNew = this.#log.decided !== before && newcomer !== undefined;
    if (isNew) this.#names.reserve(person, newcomer);
    if (isNew && 'is' in newcomer) this.#admission.evictFor(newcomer);
    const refusal = await starting;
    if (refusal !== null && isNew) this.#names.release(person);
    return refusal;
  }

  /** A retry runs this too, in case the store failed or the server stopped the first time. */
  async storeName(
    { person, assignment }: Pick<Worksheet, 'person' | 'assignment'>,
    caller: WorkerCaller,
    token: string,
  ): Promise<void> {
    if (this.#names.of(person) === null && !this.#log.decided.deleted.has(person)) {
      const found = this.find(caller, assignment, token);
      const typed = 'name' in caller && { name: caller.name };
      if (!('ok' in found) && found.newcomer !== undefined)
        this.#names.reserve(person, { ...found.newcomer, ...typed });
    }
    await this.#names.set(person, this.#names.of(person));
  }

  #doing(assignment: number): Doing {
    return {
      ...this.#names.enrolled(this.#log.decided),
      protocols: this.#deps.protocols,
      nameOf: this.#names.of,
      assignment,
    };
  }
}
