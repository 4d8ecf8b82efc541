/** The cells in which a student has two tries, which only a merge or an earlier release can have given them. */
import type { Outlined } from '#shared/engine/game/outline.ts';
import { memo } from '../../base/collections.ts';
import { workIn } from '../../evidence/evidence.ts';
import type { Scope } from '../../base/activities.ts';
import { columnOfScope, type ColumnId } from '../../base/columns.ts';
import { isMeetingPseudonym } from '../../base/people.ts';
import { assignmentIn } from '../../homework/assignments.ts';
import { lastMeeting, sittingsOf, ticketSittings } from '../../meetings/sittings.ts';
import { withRecords, type NameOf, type Register, type StudentRecord } from '../../people/records/records.ts';
import type { Conflict, ConflictEntry } from '../gradebook.ts';
import { workInTime } from '../../homework/counted-homework.ts';
import { countedVisit, visitsOf } from './meeting-work.ts';
import { studentMarksIn } from '../scope-marks.ts';
import { worksheetScore } from '../../homework/worksheet-score.ts';
import type { HeldSitting } from '../meeting-column.ts';
import { countedTry, inOrderOfTries, settlementOf, startOfTry } from '../../evidence/counted-try.ts';
import { hasTry, ticketAnswersIn } from './begun-tries.ts';
import type { MarksState } from '../types.ts';

export interface CellInConflict {
  readonly scope: Scope;
  readonly column: ColumnId;
  readonly tries: readonly string[];
  /** The pseudonyms whose work is in question. */
  readonly entries: readonly string[];
  readonly isFlagged: boolean;
}

export function gradebookScopes(state: MarksState): readonly Scope[] {
  return [
    ...Array.from({ length: lastMeeting(state) }, (_, i) => ({ meeting: i + 1 })),
    ...state.assignments.flatMap(({ gone }, i) => (gone ? [] : { assignment: i + 1 })),
  ];
}

export function hasWorkIn(state: MarksState, scope: Scope, who: string): boolean {
  const isActive = (stored: Scope): boolean =>
    Object.values(workIn(state.portfolio, stored).get(who)?.activities ?? {}).includes(true);
  if ('assignment' in scope) return isActive(scope);
  return sittingsOf(state, scope.meeting).some((meeting) => {
    const ended = state.term.ended[meeting - 1];
    return ended ? (ended.marks[who]?.participation ?? 0) > 0 : isActive({ meeting });
  });
}

const CONFLICTS = memo<readonly CellInConflict[]>();

export function conflictsOf(state: MarksState, record: StudentRecord): readonly CellInConflict[] {
  const kinds = record.pseudonyms.map((who) => who[0]);
  if (new Set(kinds).size === kinds.length && !record.parts.some(({ settled }) => settled)) return [];
  return CONFLICTS([record, state.tries, state.unscored, state.overdue, state.term, state.assignments], () =>
    gradebookScopes(state).flatMap((scope) => conflictIn(state, scope, record) ?? []),
  );
}

/** Those of a student's pseudonyms that could have work in this scope, and the state without what they handed in too late. */
export function peopleInScope(state: MarksState, scope: Scope, record: StudentRecord) {
  return 'assignment' in scope
    ? workInTime(state, scope.assignment, record)
    : { state, people: record.pseudonyms.filter(isMeetingPseudonym) };
}

function conflictIn(stored: MarksState, scope: Scope, record: StudentRecord): CellInConflict | null {
  const { state, people } = peopleInScope(stored, scope, record);
  const isMarked =
    'assignment' in scope ||
    ticketSittings(state, scope.meeting).some((sitting) => state.term.counted?.[sitting]?.ticket !== false);
  const tries = isMarked ? people.filter((who) => hasTry(state, scope, who)) : [];
  const { counts = '', seen = [], doubted = [] } = settlementOf(record, scope) ?? {};
  const inDoubt = people.filter((who) => doubted.includes(who));
  if (tries.length < 2 && inDoubt.length === 0) return null;
  const entries = [...new Set([...tries, ...inDoubt])];
  const isFlagged = entries.some((who) => !seen.includes(who)) || (tries.length > 1 && !tries.includes(counts));
  return { scope, column: columnOfScope(scope), tries, entries, isFlagged };
}

/** Notes that somebody has looked at a cell's entries. If `counts` is one of its tries, it is the one that counts from now on. */
export function withTryChosen(
  register: Register,
  record: StudentRecord,
  { scope, column, tries, entries }: CellInConflict,
  counts: string,
): Register {
  const [own] = record.parts;
  const settlement = { seen: entries, counts: tries.includes(counts) ? counts : settlementOf(record, scope)?.counts };
  return withRecords(register, [{ ...own, settled: { ...own.settled, [column]: settlement } }]);
}

/** `sittings`: all that have been held. */
export function conflictView(
  protocols: Outlined,
  state: MarksState,
  sittings: readonly HeldSitting[],
  record: StudentRecord,
  { scope, tries, entries, isFlagged }: CellInConflict,
  nameOf: NameOf,
): Conflict {
  const own = sittings.filter(({ meeting }) => 'meeting' in scope && meeting === scope.meeting);
  const counted = 'meeting' in scope ? countedVisit(state, own, record)?.who : countedTry(state, scope, record, tries);
  const shown = inOrderOfTries(state, scope, entries).map((who): ConflictEntry => {
    const start = startOfTry(state, scope, who);
    return {
      who,
      name: nameOf(who),
      ...(start && { at: start.at }),
      ...('meeting' in scope
        ? ticketOf(state, own, record, who)
        : homeworkOf(protocols, state, scope.assignment, record, who)),
      ...(who === counted && tries.includes(who) && { counts: true }),
    };
  });
  return {
    ...(isFlagged && { flagged: true }),
    entries: shown,
  };
}

type Progress = Pick<ConflictEntry, 'done' | 'size' | 'marks'>;

function ticketOf(state: MarksState, sittings: readonly HeldSitting[], record: StudentRecord, who: string): Progress {
  const visit = visitsOf(sittings, record).find((one) => one.who === who);
  if (visit === undefined) return { marks: null };
  const { marks, sitting } = visit;
  const size = state.term.ticketSizes[sitting.number];
  return { marks, ...(size !== undefined && { done: ticketAnswersIn(state, sitting.number, who), size }) };
}

function homeworkOf(
  protocols: Outlined,
  stored: MarksState,
  assignment: number,
  record: StudentRecord,
  who: string,
): Progress {
  const { state } = workInTime(stored, assignment, record);
  const terms = assignmentIn(state, assignment);
  const sheet = state.worksheets.get(assignment)?.get(who);
  const score = terms && 'task' in terms && sheet && worksheetScore(protocols, state, terms.task, sheet);
  const { participation, understanding } = studentMarksIn(protocols, state, { assignment }, who);
  return { marks: { participation, understanding }, ...(score && { done: score.done, size: score.size }) };
}
