/** Carries out what the teaching team decides about whose work counts. Each decision goes into the history of the marks. */
import type { RecordId } from '#shared/class/base/people.ts';
import { conflictsOf, withTryChosen } from '#shared/class/marks/whose-work/conflicts.ts';
import { decideMerge } from '#shared/class/marks/whose-work/merge-tries.ts';
import {
  flaggedCells,
  isUnclear,
  unclearEntries,
  withBulkCommand,
  withKeptApart,
  type UnclearCommand,
  type UnclearList,
  type UnclearStudent,
} from '#shared/class/marks/whose-work/unclear-students.ts';
import { EVERY_COLUMN } from '#shared/class/people/records/mark-history.ts';
import {
  recordMarkChange,
  recordOf,
  recordsIn,
  type MergeCommand,
  type RecordCommand,
  type Register,
} from '#shared/class/people/records/records.ts';
import type { Authorship } from '#shared/class/people/team.ts';
import { refused, type Refused } from '#shared/wire/refusal.ts';
import { inSteps } from '../../base/time-slicing.ts';
import type { ClassDeps } from '../base/deps.ts';
import type { Enrolment } from '../people/enrolment.ts';
import type { PersonalData } from '../people/personal-data.ts';
import type { GameMarker } from './game-marker.ts';
import type { MarksLog } from './types.ts';

interface ClassParts {
  readonly log: MarksLog;
  readonly personalData: PersonalData;
  readonly enrolment: Enrolment;
  readonly marker: GameMarker;
}

/** Whether the sender teaches a student. */
type Sees = (record: RecordId) => boolean;

/** Comparing a name with a whole roster takes about as long as reading this many events. */
const ENTRY_WEIGHT = 50;

export class WhoseWork {
  readonly #class: ClassParts;
  readonly #deps: ClassDeps;

  constructor(parts: ClassParts, deps: ClassDeps) {
    this.#class = parts;
    this.#deps = deps;
  }

  async list(sees: Sees): Promise<UnclearList> {
    const { log, personalData, marker } = this.#class;
    await marker.catchUp();
    const { state } = log;
    const names = { register: personalData.register, of: personalData.of };
    const entryOf = unclearEntries(state, names, sees);
    const unclear = recordsIn(names.register).filter((record) => sees(record.id) && isUnclear(state, names, record));
    const students: UnclearStudent[] = [];
    await inSteps(unclear, this.#deps.clock, (record) => students.push(entryOf(record)), ENTRY_WEIGHT);
    return { students, cells: flaggedCells(state, names.register).filter(({ record }) => sees(record)) };
  }

  /** Only a student who is on the sender's list is merged or kept apart. */
  async run(command: UnclearCommand, sees: Sees, author: Authorship): Promise<Refused | null> {
    const { log, personalData, enrolment } = this.#class;
    if ('records' in command) {
      const { students } = await this.list(sees);
      const taken = students.filter(
        ({ record, takenBy }) => takenBy === command.type && command.records.includes(record),
      );
      return enrolment.edit((before) => {
        const register = withBulkCommand(log.decided, before, taken);
        const merged = taken.filter(({ record }) => recordOf(register, record)?.id !== record);
        return merged.reduce((now, { record }) => withMergeNoted(now, record, author), register);
      });
    }
    const id = command.type === 'merge' ? command.from : command.record;
    const record = personalData.recordOf(id);
    if (record?.id !== id || !isUnclear(log.decided, personalData, record)) return refused('changed-meanwhile');
    if (command.type === 'merge') return this.merge(command, author);
    return enrolment.tryEdit((register) => {
      const current = recordOf(register, id);
      return current?.id === id ? withKeptApart(register, current) : 'changed-meanwhile';
    });
  }

  async merge(command: MergeCommand, author: Authorship): Promise<Refused | null> {
    const { log, enrolment, marker } = this.#class;
    // A lesson that has ended is a try once it is marked.
    await marker.catchUp();
    return enrolment.tryEdit((register) => {
      const merged = decideMerge(log.decided, register, command);
      return typeof merged === 'string' ? merged : withMergeNoted(merged, command.into, author);
    });
  }

  choose(command: Extract<RecordCommand, { type: 'settle' }>, author: Authorship): Promise<Refused | null> {
    const { log, enrolment } = this.#class;
    const { record: id, column, seen, counts } = command;
    return enrolment.tryEdit((register) => {
      const record = recordOf(register, id);
      if (record === null) return 'unknown-student';
      const cell = conflictsOf(log.decided, record).find((one) => one.column === column);
      if (!cell?.entries.every((who) => seen.includes(who)) || !cell.entries.includes(counts))
        return 'changed-meanwhile';
      return recordMarkChange(withTryChosen(register, record, cell, counts), id, column, {
        ...author,
        action: 'choose',
      });
    });
  }
}

function withMergeNoted(register: Register, id: RecordId, author: Authorship): Register {
  return recordMarkChange(register, id, EVERY_COLUMN, { ...author, action: 'merge' });
}
