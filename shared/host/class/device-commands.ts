/** Carries out what the teaching team decides about a student's devices and tries. Each decision goes into the history of the marks. */
import { conflictsOf } from '../../class/marks/whose-work/conflicts.ts';
import type { ColumnId } from '../../class/base/columns.ts';
import type { Authorship } from '../../class/people/team.ts';
import { withdrawStudent } from '../../class/people/leaving.ts';
import { isStudent } from '../../class/people/students.ts';
import { pairedWith, studentAmong, withApproval, type Enrolled } from '../../class/people/devices/devices.ts';
import { joinedNow } from '../../class/marks/joining.ts';
import { EVERY_COLUMN, type MarkChange } from '../../class/people/records/mark-history.ts';
import { withDevicesReturned, withOriginNoted, withWorkMoved } from '../../class/people/records/merges.ts';
import {
  nameIn,
  partIn,
  partsOfDevice,
  recordMarkChange,
  recordOf,
  withFields,
  withRecords,
  type DeviceCommand,
  type Register,
  type StudentRecord,
} from '../../class/people/records/records.ts';
import { refused, type Refused, type WireRefusal } from '../../wire/refusal.ts';
import type { ClassLog } from './class-log.ts';
import type { ClassNames } from './class-names.ts';
import type { ClassPresence } from './class-presence.ts';
import type { ClassDeps } from './deps.ts';
import type { Enrolment } from './enrolment.ts';
import type { TermTracker } from './term-keeper.ts';
import { settlementOf } from '../../class/evidence/counted-try.ts';
import type { ClassState } from '../../class/whole/types.ts';

interface ClassParts {
  readonly log: ClassLog;
  readonly names: ClassNames;
  readonly presence: ClassPresence;
  readonly enrolment: Enrolment;
  readonly term: TermTracker;
}

type CommandOf<Type> = Extract<DeviceCommand, { type: Type }>;

function signed(register: Register, handle: string, change: MarkChange, column: ColumnId = EVERY_COLUMN): Register {
  return recordMarkChange(register, handle, column, change);
}

export class DeviceCommands {
  readonly #class: ClassParts;
  readonly #deps: ClassDeps;

  constructor(parts: ClassParts, deps: ClassDeps) {
    this.#class = parts;
    this.#deps = deps;
  }

  run(command: DeviceCommand, author: Authorship): Promise<Refused | null> {
    switch (command.type) {
      case 'approve':
        return this.#approve(command.who, author);
      case 'let-in':
        return this.#letIn(command.students);
      case 'settle':
        return this.#class.enrolment.tryEdit((enrolled) => withSettlement(enrolled, command, author));
      case 'move-work':
        return this.#moveWork(command, author);
      case 'discard-work':
        return this.#discardWork(command, author);
    }
  }

  /** Paired devices share one seat and one name. Pages that had entered as another of the pseudonyms enter again. */
  async afterPairing(joined: readonly string[]): Promise<void> {
    const { log, names, presence, enrolment } = this.#class;
    const paired = pairedWithPseudonym(names.register, joined[0] ?? '');
    if (paired === null) return;
    const kept = studentAmong(log.decided, paired, paired);
    const others = paired.pseudonyms.filter((who) => who !== kept);
    const students = others.filter((who) => log.decided.students.has(who));
    if (students.length > 0) await log.record({ type: 'went-home', students });
    presence.dismiss('moved', ({ who }) => others.includes(who));
    await enrolment.takeName(joined);
  }

  async #approve(who: string, author: Authorship): Promise<Refused | null> {
    const { names, enrolment } = this.#class;
    const wasLockedOut = partIn(names.recordOf(who), who)?.lockedOut;
    const refusal = await enrolment.tryEdit((enrolled) =>
      recordOf(enrolled.register, who) === null
        ? 'unknown-student'
        : signed(withApproval(enrolled, who), who, { ...author, action: 'approve' }),
    );
    if (refusal === null && wasLockedOut) this.#welcome(pairedWithPseudonym(names.register, who)?.pseudonyms ?? []);
    return refusal;
  }

  async #letIn(students: readonly string[]): Promise<Refused | null> {
    const refusal = await this.#class.enrolment.edit((register) => {
      const parts = students.flatMap((who) => partsOfDevice(register, who));
      return withFields(register, parts, { lockedOut: undefined });
    });
    if (refusal === null) this.#welcome(students);
    return refusal;
  }

  /** Brings those into the meeting who were connected but locked out. */
  #welcome(students: readonly string[]): void {
    const { presence, term } = this.#class;
    for (const student of students) if (presence.whereabouts(student).is === 'here') term.welcome(student);
  }

  async #moveWork({ record, who, to }: CommandOf<'move-work'>, author: Authorship): Promise<Refused | null> {
    const { log, names, enrolment } = this.#class;
    const joined = joinedNow(log.decided, this.#deps.wallTime());
    const change = { ...author, action: 'move-work' } as const;
    const refusal = await enrolment.tryEdit(({ register }) => {
      const target = to === undefined ? null : recordOf(register, to);
      if (to !== undefined && target === null) return 'unknown-student';
      if (deviceToTake(register, record, who) === null || target === recordOf(register, who))
        return 'changed-meanwhile';
      const given = withDevicesReturned(
        withWorkMoved(withOriginNoted(register, who, record), who, target, joined),
        who,
      );
      return signed(signed(given, record, change), who, change);
    });
    const moved = pairedWithPseudonym(names.register, who);
    if (refusal !== null || moved === null) return refusal;
    if (to !== undefined) {
      // Under its old name, the device would lead everybody who types that to the wrong record.
      const name = nameIn(moved, names.of) ?? moved.id;
      for (const one of moved.pseudonyms) await enrolment.rename(one, names.labelFor(one, name));
      return null;
    }
    // A class that admits only its roster keeps nobody who turns out not to be on it.
    const students = log.decided.listedOnly ? moved.pseudonyms.filter((one) => isStudent(log.decided, one)) : [];
    for (const student of students) log.append(null, () => withdrawStudent(log.decided, student, false));
    await enrolment.yieldName(moved.pseudonyms);
    return null;
  }

  async #discardWork({ record, who }: CommandOf<'discard-work'>, author: Authorship): Promise<Refused | null> {
    const { names, enrolment } = this.#class;
    const device = deviceToTake(names.register, record, who);
    if (device === null) return refused('changed-meanwhile');
    const refusal = await enrolment.edit(
      (register) => signed(register, record, { ...author, action: 'discard-work' }),
      {
        type: 'deleted',
        who: device.pseudonyms,
      },
    );
    if (refusal === null) await names.forget(device.pseudonyms);
    return refusal;
  }
}

function pairedWithPseudonym(register: Register, who: string): StudentRecord | null {
  const record = recordOf(register, who);
  const part = partIn(record, who);
  return record && part && pairedWith(record, part);
}

/** Null unless the device is still this student's. Taking the only one of a student off the roster would delete the student. */
function deviceToTake(register: Register, id: string, who: string): StudentRecord | null {
  const record = recordOf(register, id);
  const device = pairedWithPseudonym(register, who);
  if (record === null || device?.id !== record.id) return null;
  return record.listed !== null || device.pseudonyms.length < record.pseudonyms.length ? device : null;
}

function withSettlement(
  { state, register }: Enrolled<ClassState>,
  { record: id, column, seen, counts }: CommandOf<'settle'>,
  author: Authorship,
): Register | WireRefusal {
  const record = recordOf(register, id);
  if (record === null) return 'unknown-student';
  const conflict = conflictsOf(state, record).find((one) => one.column === column);
  if (!conflict?.entries.every((who) => seen.includes(who))) return 'changed-meanwhile';
  if (counts !== undefined && !conflict.tries.includes(counts)) return 'changed-meanwhile';
  const [own] = record.parts;
  const settlement = { seen: conflict.entries, counts: counts ?? settlementOf(record, conflict.scope)?.counts };
  const settled = withRecords(register, [{ ...own, settled: { ...own.settled, [column]: settlement } }]);
  return signed(settled, id, { ...author, action: counts === undefined ? 'settle' : 'choose' }, column);
}
