/** The cells that somebody must look at: those with two tries, or with work that a student has put in doubt. */
import type { Outlined } from '#shared/engine/game/outline.ts';
import { grouped, memo } from '../../base/collections.ts';
import { scopeKey, workIn } from '../../evidence/evidence.ts';
import type { Scope } from '../../base/activities.ts';
import { columnOfScope, type ColumnId } from '../../base/columns.ts';
import { isMeetingPseudonym, type RecordId } from '../../base/people.ts';
import { assignmentIn } from '../../homework/assignments.ts';
import { lastMeeting, sittingsOf, ticketSittings } from '../../meetings/sittings.ts';
import { trustIn } from '../../people/devices/devices.ts';
import {
  holderOf,
  nameIn,
  partIn,
  PRECEDENCE,
  recordsIn,
  type DeviceView,
  type NameOf,
  type Register,
  type StudentRecord,
} from '../../people/records/records.ts';
import type { Conflict, ConflictEntry } from '../gradebook.ts';
import { countedHomework, workInTime } from '../../homework/counted-homework.ts';
import { countedVisit, visitsOf } from './meeting-work.ts';
import { studentMarksIn } from '../scope-marks.ts';
import { worksheetScore } from '../../homework/worksheet-score.ts';
import type { HeldSitting } from '../meeting-column.ts';
import { settlementOf, startOfTry } from '../../evidence/counted-try.ts';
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

function gradebookScopes(state: MarksState): readonly Scope[] {
  return [
    ...Array.from({ length: lastMeeting(state) }, (_, i) => ({ meeting: i + 1 })),
    ...state.assignments.flatMap(({ gone }, i) => (gone ? [] : { assignment: i + 1 })),
  ];
}

function hasWorkIn(state: MarksState, scope: Scope, who: string): boolean {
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
  const doubted = record.parts.flatMap(({ doubt, pseudonyms }) => (doubt ? pseudonyms : []));
  const kinds = record.pseudonyms.map((who) => who[0]);
  if (doubted.length === 0 && new Set(kinds).size === kinds.length) return [];
  const inputs = [state.tries, state.overdue, state.term, state.assignments, doubted.length > 0 && state.portfolio];
  return CONFLICTS([record, ...inputs], () =>
    gradebookScopes(state).flatMap((scope) => conflictIn(state, scope, record, doubted) ?? []),
  );
}

function conflictIn(stored: MarksState, scope: Scope, record: StudentRecord, doubted: readonly string[]) {
  const { state, people } =
    'assignment' in scope
      ? workInTime(stored, scope.assignment, record)
      : { state: stored, people: record.pseudonyms.filter(isMeetingPseudonym) };
  const isMarked =
    'assignment' in scope ||
    ticketSittings(state, scope.meeting).some((sitting) => state.term.counted?.[sitting]?.ticket !== false);
  const tries = isMarked ? people.filter((who) => hasTry(state, scope, who)) : [];
  const inDoubt = people.filter((who) => doubted.includes(who) && hasWorkIn(state, scope, who));
  if (tries.length < 2 && inDoubt.length === 0) return null;
  const entries = [...new Set([...tries, ...inDoubt])];
  const { seen = [] } = settlementOf(record, scope) ?? {};
  return { scope, column: columnOfScope(scope), tries, entries, isFlagged: entries.some((who) => !seen.includes(who)) };
}

export interface FlaggedCell {
  readonly record: RecordId;
  readonly name: string | null;
  readonly column: ColumnId;
}

export function flaggedCells(state: MarksState, register: Register, nameOf: NameOf): readonly FlaggedCell[] {
  return recordsIn(register).flatMap((record) =>
    conflictsOf(state, record).flatMap(({ column, isFlagged }) =>
      isFlagged ? { record: record.id, name: nameIn(record, nameOf), column } : [],
    ),
  );
}

/** `sittings`: all that have been held. */
export function conflictView(
  protocols: Outlined,
  state: MarksState,
  sittings: readonly HeldSitting[],
  record: StudentRecord,
  { scope, tries, entries, isFlagged }: CellInConflict,
): Conflict {
  const own = sittings.filter(({ meeting }) => 'meeting' in scope && meeting === scope.meeting);
  const { who: counted } =
    ('meeting' in scope
      ? countedVisit(state, own, record)
      : countedHomework(protocols, state, scope.assignment, record)) ?? {};
  const order = [...(state.tries?.get(scopeKey(scope))?.keys() ?? [])];
  const shown = entries.map((who): ConflictEntry => {
    const start = startOfTry(state, scope, who);
    const { doubt, precedence = 0 } = partIn(record, who) ?? {};
    return {
      who,
      trust: start?.trust ?? (precedence < PRECEDENCE.waited ? trustIn(record, who) : 'unknown'),
      ...(doubt && { doubt }),
      ...(start && { at: start.at }),
      ...('meeting' in scope
        ? ticketOf(state, own, record, who)
        : homeworkOf(protocols, state, scope.assignment, record, who)),
      ...(who === counted && tries.includes(who) && { counts: true }),
    };
  });
  return {
    ...(isFlagged && { flagged: true }),
    entries: shown.toSorted((a, b) => order.indexOf(a.who) - order.indexOf(b.who)),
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

export function deviceViews(state: MarksState, record: StudentRecord): readonly DeviceView[] {
  const used = record.parts.filter(({ pseudonyms }) => pseudonyms.length > 0);
  const scopes = gradebookScopes(state);
  return [...grouped(used, (part) => [holderOf(part)]).values()].map((parts) => {
    const pseudonyms = record.pseudonyms.filter((one) => parts.some((part) => part.pseudonyms.includes(one)));
    const [who = ''] = pseudonyms;
    const doubt = parts.find((part) => part.doubt)?.doubt;
    const work = scopes.filter((scope) => pseudonyms.some((one) => hasWorkIn(state, scope, one)));
    return { who, pseudonyms, trust: trustIn(record, who), ...(doubt && { doubt }), work: work.map(columnOfScope) };
  });
}
