/** Finds the student who is doing a homework, and gives them a pseudonym for it if they need one. */
import type { OfType } from '#shared/class/base/part.ts';
import type { Person } from '#shared/class/base/people.ts';
import { isAssignedTo } from '#shared/class/homework/assignees.ts';
import { extensionOf } from '#shared/class/homework/deadlines.ts';
import type { Task, Worksheet, WorkTerms } from '#shared/class/homework/homework.ts';
import { nextPerson, personFor, personToContinue, runsToCarry } from '#shared/class/homework/persons.ts';
import type { HomeworkInternalCommand } from '#shared/class/homework/types.ts';
import type { StudentRecord } from '#shared/class/people/records/records.ts';
import { signedInWith } from '#shared/class/people/sign-in/browsers.ts';
import { refused, type Refused } from '#shared/wire/refusal.ts';
import type { ClassDeps } from '../base/deps.ts';
import type { PersonalData } from '../people/personal-data.ts';
import type { HomeworkLog } from './types.ts';

export interface WorkRequest {
  readonly assignment: number;
  /** The hash of the browser's token. It is looked up again after every wait, because it may have been signed out. */
  readonly token: string;
}

export interface HomeworkIdentity {
  readonly record: StudentRecord;
  readonly person: Person;
  readonly terms: WorkTerms;
}

export class HomeworkIdentities {
  readonly #log: HomeworkLog;
  readonly #personalData: PersonalData;
  readonly #deps: ClassDeps;

  constructor(log: HomeworkLog, personalData: PersonalData, deps: ClassDeps) {
    this.#log = log;
    this.#personalData = personalData;
    this.#deps = deps;
  }

  /** The deadline that applies to a student. */
  termsOf(record: StudentRecord | null, assignment: number): WorkTerms {
    return { extension: extensionOf(record, assignment), section: record && this.#personalData.sectionOf(record.id) };
  }

  find({ assignment, token }: WorkRequest): HomeworkIdentity | Refused {
    const { decided } = this.#log;
    const { record } = signedInWith(decided, this.#personalData.register, token) ?? {};
    if (record === undefined) return refused('bad-token');
    if (!isAssignedTo(decided, assignment, record)) return refused('not-assigned');
    const person = personFor(this.#deps.protocols, decided, assignment, record) ?? nextPerson(decided);
    return { record, person, terms: this.termsOf(record, assignment) };
  }

  /** The worksheet that the browser's student goes on with. */
  sheetFor({
    assignment,
    token,
  }: WorkRequest): { readonly record: StudentRecord; readonly sheet: Worksheet } | Refused {
    const { state } = this.#log;
    const { record } = this.#personalData.signedInWith(token) ?? {};
    if (record === undefined) return refused('bad-token');
    const person = personToContinue(this.#deps.protocols, state, assignment, record) ?? '';
    const sheet = state.worksheets.get(assignment)?.get(person);
    return sheet === undefined ? refused('no-worksheet') : { record, sheet };
  }

  /** Lets a merged student go on with each concept's longest run. */
  async carryRuns(request: WorkRequest, task: Task): Promise<Refused | null> {
    const found = this.sheetFor(request);
    if ('ok' in found) return found;
    const { decided } = this.#log;
    const sheet = decided.worksheets.get(request.assignment)?.get(found.sheet.person);
    const carry = sheet && runsToCarry(decided, task, found.record, sheet);
    return carry ? this.#log.record(carry) : null;
  }

  /** Starts an attempt or a worksheet, and adds its pseudonym to the student's record if it is new. */
  async start(
    { record, person }: HomeworkIdentity,
    command: OfType<HomeworkInternalCommand, 'attempt' | 'begin-worksheet'>,
  ): Promise<Refused | null> {
    const before = this.#log.decided;
    const starting = this.#log.record(command);
    const isNew = this.#log.decided !== before && !record.pseudonyms.includes(person);
    if (isNew) this.#personalData.reserve(person, { name: this.#personalData.nameOf(record), part: record.id });
    const refusal = await starting;
    if (refusal !== null && isNew) this.#personalData.release(person);
    return refusal;
  }

  /** A retry runs this too, in case the store failed the first time. */
  storeName(person: Person): Promise<void> {
    return this.#personalData.set(person, this.#personalData.of(person));
  }
}
