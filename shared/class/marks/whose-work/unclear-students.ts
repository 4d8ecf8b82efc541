/** The list of students who may be somebody else. No mark is sent or exported while the list concerns its column. */
import { withoutNumber } from '#shared/engine/room/names.ts';
import { columnOfScope, type ColumnId } from '../../base/columns.ts';
import type { RecordId } from '../../base/people.ts';
import { clashesBetween } from '../../people/records/adjustments.ts';
import {
  nameIn,
  recordOf,
  recordsIn,
  rosterOf,
  withFields,
  type MergeCommand,
  type NameOf,
  type Register,
  type StudentRecord,
} from '../../people/records/records.ts';
import { nearNames } from '../../people/roster/near-names.ts';
import type { MarksState } from '../types.ts';
import { conflictsOf, gradebookScopes, hasWorkIn } from './conflicts.ts';
import { trialMerge } from './merge-tries.ts';

/** A student who is off the roster and has marked work, or who is a numbered namesake in a class without a roster. */
export interface UnclearStudent {
  readonly record: RecordId;
  /** The columns in which they have work. */
  readonly columns: readonly ColumnId[];
  /** The students whom they may be. `mustChoose`: a merge has to choose between two tries, or would overrule a mark. */
  readonly fits: readonly { readonly record: RecordId; readonly mustChoose: boolean }[];
  /** The student whose name they used has said that this work isn't theirs. */
  readonly disowned?: true;
  /** The command for the whole list that takes them. Null if both skip them. */
  readonly takenBy: BulkCommand['type'] | null;
}

/** A cell with tries among which nobody has chosen. Its row of the gradebook has them in `conflicts`. */
export interface FlaggedCell {
  readonly record: RecordId;
  readonly column: ColumnId;
}

export interface UnclearList {
  readonly students: readonly UnclearStudent[];
  readonly cells: readonly FlaggedCell[];
}

/** `records`: the students whom the sender saw on the list. */
interface BulkCommand {
  readonly type: 'merge-all' | 'keep-all-apart';
  readonly records: readonly RecordId[];
}

export type UnclearCommand = MergeCommand | { readonly type: 'keep-apart'; readonly record: RecordId } | BulkCommand;

export interface Names {
  readonly register: Register;
  readonly of: NameOf;
}

/** Keeping a student apart from their namesakes doesn't say that they are nobody on a roster that comes later. */
const apartFrom = (register: Register): 'roster' | 'namesakes' =>
  rosterOf(register).length > 0 ? 'roster' : 'namesakes';

export function withKeptApart(register: Register, { parts: [own] }: StudentRecord): Register {
  return withFields(register, [own], { keptApart: apartFrom(register) });
}

function columnsOf(state: MarksState, { pseudonyms, uploaded }: StudentRecord): readonly ColumnId[] {
  const worked = gradebookScopes(state).filter((scope) => pseudonyms.some((who) => hasWorkIn(state, scope, who)));
  return [...worked.map(columnOfScope), ...Object.keys(uploaded)];
}

export function isUnclear(state: MarksState, { register, of }: Names, record: StudentRecord): boolean {
  const { listed, parts, pseudonyms, uploaded } = record;
  if (listed !== null || parts[0].keptApart === apartFrom(register)) return false;
  if (rosterOf(register).length === 0) {
    const name = nameIn(record, of) ?? '';
    return withoutNumber(name) !== name;
  }
  const hasWork = gradebookScopes(state).some((scope) => pseudonyms.some((who) => hasWorkIn(state, scope, who)));
  return hasWork || Object.keys(uploaded).length > 0;
}

function flaggedCellsOf(state: MarksState, record: StudentRecord): readonly FlaggedCell[] {
  return conflictsOf(state, record).flatMap(({ column, isFlagged }) =>
    isFlagged ? { record: record.id, column } : [],
  );
}

/** For each entry of the list, the student whom it is about. */
export function unclearRecords(state: MarksState, names: Names): readonly RecordId[] {
  return recordsIn(names.register).flatMap((record) => [
    ...(isUnclear(state, names, record) ? [record.id] : []),
    ...flaggedCellsOf(state, record).map(() => record.id),
  ]);
}

export function unclearColumns(state: MarksState, names: Names): ReadonlySet<ColumnId> {
  return new Set(
    recordsIn(names.register).flatMap((record) => [
      ...(isUnclear(state, names, record) ? columnsOf(state, record) : []),
      ...flaggedCellsOf(state, record).map(({ column }) => column),
    ]),
  );
}

/** Returns a function that gives a student's entry. `sees`: whether the viewer teaches a student. */
export function unclearEntries(
  state: MarksState,
  { register, of }: Names,
  sees: (record: RecordId) => boolean,
): (record: StudentRecord) => UnclearStudent {
  const near = nearNames(register, of);
  return (record) => {
    const all = near(record).map((other) => {
      const trial = trialMerge(state, register, { from: record.id, into: other.id });
      const hasTwoTries = typeof trial !== 'string' && trial.cells.length > 0;
      return { record: other.id, mustChoose: hasTwoTries || clashesBetween(other, record).length > 0 };
    });
    const fits = all.filter((one) => sees(one.record));
    const { disowned } = record.parts[0];
    const isSkipped = all.some(({ mustChoose }) => mustChoose) || fits.length < all.length;
    const takenBy = fits.length === 1 && !disowned ? 'merge-all' : 'keep-all-apart';
    const columns = columnsOf(state, record);
    return { record: record.id, columns, fits, ...(disowned && { disowned }), takenBy: isSkipped ? null : takenBy };
  };
}

export function flaggedCells(state: MarksState, register: Register): readonly FlaggedCell[] {
  return recordsIn(register).flatMap((record) => flaggedCellsOf(state, record));
}

/** Carries out a command for the whole list. A merge can give a later one two tries, so each is checked when its turn comes. */
export function withBulkCommand(state: MarksState, before: Register, students: readonly UnclearStudent[]): Register {
  return students.reduce((register, { record: from, fits: [fit], takenBy }) => {
    const record = recordOf(register, from);
    if (record?.id !== from) return register;
    if (takenBy === 'keep-all-apart' || fit === undefined) return withKeptApart(register, record);
    const trial = trialMerge(state, register, { from, into: fit.record });
    const clashes = clashesBetween(recordOf(register, fit.record) ?? {}, record);
    return typeof trial === 'string' || trial.cells.length + clashes.length > 0 ? register : trial.register;
  }, before);
}
