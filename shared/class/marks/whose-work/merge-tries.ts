/** Merges two students, and makes the instructor choose wherever both have a try. */
import { mergeRecords } from '../../people/records/merges.ts';
import { recordOf, type MergeCommand, type Register, type StudentRecord } from '../../people/records/records.ts';
import type { MarksState } from '../types.ts';
import { conflictsOf, withTryChosen, type CellInConflict } from './conflicts.ts';

export interface TrialMerge {
  readonly register: Register;
  readonly record: StudentRecord;
  /** The cells in which both students have a try. */
  readonly cells: readonly CellInConflict[];
}

type MergeRefusal = 'unknown-student' | 'both-listed';

export function trialMerge(
  state: MarksState,
  before: Register,
  { from, into }: Pick<MergeCommand, 'from' | 'into'>,
): TrialMerge | MergeRefusal {
  const one = recordOf(before, from);
  const other = recordOf(before, into);
  if (one === null || other === null) return 'unknown-student';
  const register = mergeRecords(before, one, other);
  if (typeof register === 'string') return register;
  const record = recordOf(register, into) ?? other;
  const hasTryIn = ({ tries }: CellInConflict, side: StudentRecord): boolean =>
    tries.some((who) => side.pseudonyms.includes(who));
  const cells = conflictsOf(state, record).filter(
    (cell) => one !== other && hasTryIn(cell, one) && hasTryIn(cell, other),
  );
  return { register, record, cells };
}

export function decideMerge(
  state: MarksState,
  before: Register,
  command: MergeCommand,
): Register | MergeRefusal | 'two-tries' {
  const trial = trialMerge(state, before, command);
  if (typeof trial === 'string') return trial;
  let { register } = trial;
  for (const cell of trial.cells) {
    const chosen = command.counts?.find(({ column, who }) => column === cell.column && cell.tries.includes(who));
    if (chosen === undefined) return 'two-tries';
    register = withTryChosen(register, recordOf(register, trial.record.id) ?? trial.record, cell, chosen.who);
  }
  return register;
}
