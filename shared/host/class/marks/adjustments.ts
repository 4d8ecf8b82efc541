/** Carries out the teaching team's changes to one student's marks: overrides, extensions and excuses. */
import type { RecordId } from '#shared/class/base/people.ts';
import { conflictsOf, type CellEdit } from '#shared/class/people/records/adjustments.ts';
import {
  adjustCells,
  recordMarkChange,
  recordOf,
  type RecordCommand,
  type StudentRecord,
} from '#shared/class/people/records/records.ts';
import { isRegisterFull } from '#shared/class/people/records/stored-records.ts';
import { refused, type Refused } from '#shared/wire/refusal.ts';
import { hasLegacyGrades } from '#shared/class/meetings/rooms/games.ts';
import { oneAtATime } from '../../base/one-at-a-time.ts';
import type { PersonalData } from '../people/personal-data.ts';
import type { ClassDeps } from '../base/deps.ts';
import type { Authorship } from '#shared/class/people/team.ts';
import { excusesFor } from '#shared/class/marks/whose-work/counted-work.ts';
import type { Enrolment, Edit } from '../people/enrolment.ts';
import type { MarksLog } from './types.ts';
import type { MarksInternalCommand } from '#shared/class/marks/types.ts';

type Excuse = Extract<RecordCommand, { type: 'excuse' }>;

export class MarkAdjustments {
  readonly #log: MarksLog;
  readonly #personalData: PersonalData;
  readonly #enrolment: Enrolment<MarksInternalCommand>;
  readonly #deps: ClassDeps;
  /** Excuses run one at a time, because a new mark is computed from the durable state, which must include all earlier ones. */
  readonly #excusesInTurn = oneAtATime();

  constructor(log: MarksLog, personalData: PersonalData, enrolment: Enrolment<MarksInternalCommand>, deps: ClassDeps) {
    this.#log = log;
    this.#personalData = personalData;
    this.#enrolment = enrolment;
    this.#deps = deps;
  }

  excuse(record: StudentRecord, command: Excuse, author: Authorship): Promise<Refused | null> {
    return this.#excusesInTurn(() => this.#excuse(record, command, author));
  }

  async #excuse(record: StudentRecord, { meeting, activity, on }: Excuse, author: Authorship): Promise<Refused | null> {
    const state = await this.#log.archive.recallAll({ meeting });
    const events = excusesFor(this.#deps.protocols, state, record, { meeting, activity, on });
    if (events === null) return refused('changed-meanwhile');
    if (events.length === 0) return null;
    const column = `meeting_${meeting}${hasLegacyGrades(state, { meeting }) ? '_continued' : ''}`;
    const change = { ...author, action: on ? 'excuse' : 'unexcuse' } as const;
    return this.#enrolment.edit((register) => recordMarkChange(register, record.id, column, change), ...events);
  }

  /** An edit without `seen` overwrites whatever is there. */
  async adjust(
    id: RecordId,
    cells: readonly (Omit<CellEdit, 'seen'> & Partial<CellEdit>)[],
    author: Authorship,
  ): Promise<Refused | null> {
    const isAdding = cells.some(({ changes }) => Object.values(changes).some((value) => value !== null));
    if (isAdding && isRegisterFull(this.#personalData.register)) return refused('log-full');
    // Edits are queued, so a conflict can be ruled out only when this one runs.
    let refusal: Refused | null = null;
    const edit: Edit = (register) => {
      const record = recordOf(register, id);
      const hasConflict = cells.some(
        ({ column, seen, changes }) =>
          seen !== undefined && conflictsOf(record?.adjustments[column] ?? {}, { seen, changes }).length > 0,
      );
      if (record === null || hasConflict) refusal = refused(record === null ? 'unknown-student' : 'changed-meanwhile');
      return record === null || refusal !== null ? register : adjustCells(register, record, cells, author);
    };
    return (await this.#enrolment.edit(edit)) ?? refusal;
  }
}
