/** Carries out what the teaching team decides about a student's devices and tries. Each decision goes into the history of the marks. */
import { conflictsOf } from '#shared/class/marks/whose-work/conflicts.ts';
import type { ColumnId } from '#shared/class/base/columns.ts';
import type { Authorship } from '#shared/class/people/team.ts';
import { withdrawStudent } from '#shared/class/people/leaving.ts';
import { isStudent } from '#shared/class/people/students.ts';
import { withApproval } from '#shared/class/people/devices/devices.ts';
import { joinedNow } from '#shared/class/marks/joining.ts';
import { EVERY_COLUMN, type MarkChange } from '#shared/class/people/records/mark-history.ts';
import { withDevicesReturned, withOriginNoted, withWorkMoved } from '#shared/class/people/records/merges.ts';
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
} from '#shared/class/people/records/records.ts';
import { refused, type Refused, type WireRefusal } from '#shared/wire/refusal.ts';
import type { PersonalData } from '../people/personal-data.ts';
import type { ClassPresence } from '../base/presence.ts';
import type { ClassDeps } from '../base/deps.ts';
import type { Enrolment } from '../people/enrolment.ts';
import type { TermTracker } from './term-keeper.ts';
import { settlementOf } from '#shared/class/evidence/counted-try.ts';
import type { MarksLog } from './types.ts';
import { pairedWithPseudonym } from '../people/pairing.ts';
import type { MarksState } from '#shared/class/marks/types.ts';

interface ClassParts {
  readonly log: MarksLog;
  readonly personalData: PersonalData;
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
        return this.#class.enrolment.tryEdit(({ register }) =>
          withSettlement(this.#class.log.decided, register, command, author),
        );
      case 'move-work':
        return this.#moveWork(command, author);
      case 'discard-work':
        return this.#discardWork(command, author);
    }
  }

  async #approve(who: string, author: Authorship): Promise<Refused | null> {
    const { personalData, enrolment } = this.#class;
    const wasLockedOut = partIn(personalData.recordOf(who), who)?.lockedOut;
    const refusal = await enrolment.tryEdit((lookup) =>
      recordOf(lookup.register, who) === null
        ? 'unknown-student'
        : signed(withApproval(lookup, who), who, { ...author, action: 'approve' }),
    );
    if (refusal === null && wasLockedOut)
      this.#welcome(pairedWithPseudonym(personalData.register, who)?.pseudonyms ?? []);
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
    const { log, personalData, enrolment } = this.#class;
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
    const moved = pairedWithPseudonym(personalData.register, who);
    if (refusal !== null || moved === null) return refusal;
    if (to !== undefined) {
      // Under its old name, the device would lead everybody who types that to the wrong record.
      const name = nameIn(moved, personalData.of) ?? moved.id;
      for (const one of moved.pseudonyms) await enrolment.rename(one, personalData.labelFor(one, name));
      return null;
    }
    // A class that admits only its roster keeps nobody who turns out not to be on it.
    const students = log.decided.listedOnly ? moved.pseudonyms.filter((one) => isStudent(log.decided, one)) : [];
    for (const student of students) log.append(null, () => withdrawStudent(log.decided, student, false));
    await enrolment.yieldName(moved.pseudonyms);
    return null;
  }

  async #discardWork({ record, who }: CommandOf<'discard-work'>, author: Authorship): Promise<Refused | null> {
    const { personalData, enrolment } = this.#class;
    const device = deviceToTake(personalData.register, record, who);
    if (device === null) return refused('changed-meanwhile');
    const refusal = await enrolment.edit(
      (register) => signed(register, record, { ...author, action: 'discard-work' }),
      {
        type: 'deleted',
        who: device.pseudonyms,
      },
    );
    if (refusal === null) await personalData.forget(device.pseudonyms);
    return refusal;
  }
}

/** Null unless the device is still this student's. Taking the only one of a student off the roster would delete the student. */
function deviceToTake(register: Register, id: string, who: string): StudentRecord | null {
  const record = recordOf(register, id);
  const device = pairedWithPseudonym(register, who);
  if (record === null || device?.id !== record.id) return null;
  return record.listed !== null || device.pseudonyms.length < record.pseudonyms.length ? device : null;
}

function withSettlement(
  state: MarksState,
  register: Register,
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
