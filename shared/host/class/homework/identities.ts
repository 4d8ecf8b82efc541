/** Finds out who is beginning a homework, and gives them a pseudonym if they need one. */
import type { Starter, Worksheet, WorkTerms } from '#shared/class/homework/homework.ts';
import type { Person } from '#shared/class/base/people.ts';
import { isAssignedTo, starterOf } from '#shared/class/homework/assignees.ts';
import { extensionOf } from '#shared/class/homework/deadlines.ts';
import { worksheetByToken } from '#shared/class/homework/attempts.ts';
import {
  deviceIn,
  isAdmissible,
  isProvisional,
  pairedWith,
  shownIdOf,
  trustIn,
  trustOf,
  type Device,
} from '#shared/class/people/devices/devices.ts';
import {
  nextPerson,
  orphanedWork,
  personFor,
  personToContinue,
  type PersonLookup,
} from '#shared/class/homework/persons.ts';
import type { Introduction, Newcomer } from '#shared/class/people/devices/newcomers.ts';
import { partIn, type StoredRecord, type StudentRecord } from '#shared/class/people/records/records.ts';
import { refused, type Refused, type WireRefusal } from '#shared/wire/refusal.ts';
import type { Admission, PlacedName } from '../people/admission.ts';
import type { PersonalData } from '../people/personal-data.ts';
import type { ClassDeps } from '../base/deps.ts';
import type { HomeworkLog } from './types.ts';
import type { OfType } from '#shared/class/base/part.ts';
import type { HomeworkInternalCommand } from '#shared/class/homework/types.ts';

/** A typed name, or the hash of a device's or a worksheet's token. It is looked up when the work begins, as it may be revoked. */
export type HomeworkCaller = Introduction | { readonly as: string } | { readonly worksheet: string };

export interface WorkRequest {
  readonly assignment: number;
  readonly caller: HomeworkCaller;
  readonly tokenHash: string;
}

type DevicePart = Pick<StoredRecord, 'unknown' | 'untold'>;

export interface HomeworkIdentity {
  readonly person: Person;
  /** The hash of their device's token, if they gave it. */
  readonly device: string | undefined;
  readonly by: Starter;
  readonly terms: WorkTerms;
  /** The work that their device may continue. Null if it is new. */
  readonly held: StudentRecord | null;
  /** Whether they are on the roster or have shown proof. */
  readonly isExpected: boolean;
  /** Set if `person` is new. */
  readonly newcomer?: Newcomer | PlacedName;
}

export class HomeworkIdentities {
  readonly #log: HomeworkLog;
  readonly #personalData: PersonalData;
  readonly #admission: Admission;
  readonly #deps: ClassDeps;

  constructor(log: HomeworkLog, personalData: PersonalData, admission: Admission, deps: ClassDeps) {
    this.#log = log;
    this.#personalData = personalData;
    this.#admission = admission;
    this.#deps = deps;
  }

  /** The deadline that applies to a record's work from one of its devices. An unknown device's is never told of an extension. */
  termsOf(record: StudentRecord | null, part: DevicePart | null, assignment: number): WorkTerms {
    const isProvisionalDevice = isProvisional(part);
    const extension = part?.unknown && !isProvisionalDevice ? undefined : extensionOf(record, assignment);
    return { extension, section: record && this.#personalData.sectionOf(record.id), isProvisionalDevice };
  }

  termsOfPerson(person: Person, assignment: number): WorkTerms {
    const record = this.#personalData.recordOf(person);
    return this.termsOf(record, partIn(record, person), assignment);
  }

  /** The worksheet that this token opens. */
  sheetWith(assignment: number, token: string): Worksheet | Refused {
    const sheet = worksheetByToken(this.#log.state, assignment, token);
    const record = sheet && this.#personalData.recordOf(sheet.person);
    const part = sheet && partIn(record, sheet.person);
    if (sheet === null || record === null || part === null) return refused('bad-token');
    // After two devices are paired, they continue only one of their worksheets. A person without a name begins again.
    const person = personToContinue(this.#personLookup(assignment), pairedWith(record, part));
    return person === sheet.person ? sheet : refused('bad-token');
  }

  /**
   * Stores what must precede `find`: what a link inherits, or a device for a name that may finish orphaned work. It stores nothing
   * for a request that is going to be refused.
   */
  async prepare(
    { caller, assignment, tokenHash: token }: WorkRequest,
    refusalFor: (terms: WorkTerms) => WireRefusal | null,
  ): Promise<Refused | null> {
    if ('worksheet' in caller) return null;
    const { decided } = this.#log;
    const wouldStart = (record: StudentRecord): boolean =>
      isAdmissible(decided, record) &&
      isAssignedTo(decided, assignment, record) &&
      refusalFor(this.termsOf(record, null, assignment)) === null;
    const device = this.#deviceOf(caller, token);
    if (device !== null) return device.hasProof && wouldStart(device.record) ? this.#admission.confirm(device) : null;
    if ('as' in caller || decided.linksOnly) return null;
    const placed = this.#admission.place(caller, token);
    if ('ok' in placed || placed.record === null || !orphanedWork(this.#personLookup(assignment), placed.record, token))
      return null;
    if (!wouldStart(placed.record)) return null;
    this.#admission.evictFor(placed);
    const student = await this.#admission.arrive(placed, token, true);
    return typeof student === 'string' ? null : student;
  }

  /** The request's token is that of the new attempt or worksheet. With a typed name, it becomes the device's own. */
  find({ caller, assignment, tokenHash: token }: WorkRequest): HomeworkIdentity | Refused {
    const { decided } = this.#log;
    if ('worksheet' in caller) {
      const sheet = this.sheetWith(assignment, caller.worksheet);
      if ('ok' in sheet) return sheet;
      const { person } = sheet;
      const record = this.#personalData.recordOf(person);
      const by = { trust: trustIn(record, person), record: record?.id ?? '' };
      return {
        person,
        device: undefined,
        by,
        held: null,
        isExpected: true,
        terms: this.termsOfPerson(person, assignment),
      };
    }
    const device = this.#deviceOf(caller, token);
    if (decided.linksOnly && !device?.hasProof) return refused('link-required');
    if (device !== null) return this.#identityOn(device, assignment);
    if ('as' in caller) return refused('bad-token');
    const placed = this.#admission.place(caller, token);
    if ('ok' in placed) return placed;
    const { record, fields = null } = placed;
    const person = nextPerson(decided);
    return {
      person,
      device: token,
      by: starterOf(decided, assignment, record, {
        trust: fields?.unknown ? 'unknown' : 'known',
        record: record?.id ?? `r${person}`,
      }),
      terms: this.termsOf(record, fields, assignment),
      held: null,
      isExpected: Boolean(record?.listed),
      newcomer: { ...placed, fields: { ...fields, devices: [{ token }] } },
    };
  }

  #deviceOf(caller: Exclude<HomeworkCaller, { worksheet: string }>, token: string): Device | null {
    return deviceIn(this.#personalData.deviceLookup(this.#log.decided), 'as' in caller ? caller.as : token);
  }

  #identityOn(device: Device, assignment: number): HomeworkIdentity | Refused {
    const { decided } = this.#log;
    const { held, record, part, hasProof, token } = device;
    const name = this.#personalData.nameOfDevice(device) ?? shownIdOf(device);
    if (device.student === null && !isAdmissible(decided, record)) return refused('not-on-roster', { name });
    if (!isAssignedTo(decided, assignment, held)) return refused('not-assigned');
    const identity = {
      device: token,
      by: starterOf(decided, assignment, record, { trust: trustOf(record, part), record: record.id }),
      terms: this.termsOf(record, part, assignment),
      held,
      isExpected: hasProof || record.listed !== null,
    };
    const person = personFor(this.#personLookup(assignment), device);
    return person ? { ...identity, person } : { ...identity, person: nextPerson(decided), newcomer: { part, name } };
  }

  /** Starts an attempt or a worksheet, and names the person if they are new. */
  async start(
    { person, newcomer }: HomeworkIdentity,
    command: OfType<HomeworkInternalCommand, 'attempt' | 'begin-worksheet'>,
  ): Promise<Refused | null> {
    const before = this.#log.decided;
    const starting = this.#log.record(command);
    const isNew = this.#log.decided !== before && newcomer !== undefined;
    if (isNew) this.#personalData.reserve(person, newcomer);
    if (isNew && 'is' in newcomer) this.#admission.evictFor(newcomer);
    const refusal = await starting;
    if (refusal !== null && isNew) this.#personalData.release(person);
    return refusal;
  }

  /** A retry runs this too, in case the store failed or the server stopped the first time. */
  async storeName(person: Person, request: WorkRequest): Promise<void> {
    const { caller } = request;
    if (this.#personalData.of(person) === null && !this.#log.decided.deleted.has(person)) {
      const found = this.find(request);
      const typed = 'name' in caller && { name: caller.name };
      if (!('ok' in found) && found.newcomer !== undefined)
        this.#personalData.reserve(person, { ...found.newcomer, ...typed });
    }
    await this.#personalData.set(person, this.#personalData.of(person));
  }

  #personLookup(assignment: number): PersonLookup {
    return {
      ...this.#personalData.deviceLookup(this.#log.decided),
      protocols: this.#deps.protocols,
      nameOf: this.#personalData.of,
      assignment,
    };
  }
}
