/**
 * A stamp that tells a student's page when to fetch their term's marks and standings again. Every student's view has one, so
 * it hashes what those are made from instead of working them out. A change to one student leaves the others' stamps alone,
 * unless it alters a column for everyone.
 */
import { digestOf } from '../base/digest.ts';
import { memo } from '../base/collections.ts';
import { workIn } from '../evidence/evidence.ts';
import type { Assignment } from '../homework/homework.ts';
import { uploadsIn } from '../evidence/mark-pair.ts';
import { MARK_KINDS, homeworkColumnId, type ColumnId } from '../base/columns.ts';
import { currentTraits } from '../meetings/agenda/step-traits.ts';
import { isDamaged, isVerified, recordsIn, type Register, type StudentRecord } from '../people/records/records.ts';
import { sectionOf, sectionsIn } from '../people/sections.ts';
import { weekOf } from './standings/weeks.ts';
import { extensionOf } from '../homework/deadlines.ts';
import type { MarksState } from './types.ts';

const CLASS_STAMPS = memo<string>();
const OWN_STAMPS = memo<string>();

/**
 * `open`: the homework that the student can still do. The work on the rest is left unread in the class's snapshot.
 * `sealed`: the keys of the scopes with sealed questions.
 */
export function termStamp(
  state: MarksState,
  register: Register,
  record: StudentRecord,
  open: readonly number[],
  sealed: readonly string[],
): string {
  const shared = CLASS_STAMPS([state, register, sealed.join()], () => classStamp(state, register, sealed));
  const section = sectionOf(state, register, record.id);
  const work = open.map((assignment) => amountOfWork(state, assignment, record)).join();
  return OWN_STAMPS([record, shared, section, work], () => {
    const { id, pseudonyms, adjustments, uploaded, parts } = record;
    // The history shows what was done to the work behind a mark, such as an excused activity or a restart.
    const histories = parts.map(({ history }) => history);
    const flags = [isDamaged(record), isVerified(record)];
    return digestOf([shared, section, work, id, pseudonyms, adjustments, uploaded, histories, ...flags]);
  });
}

function classStamp(state: MarksState, register: Register, sealed: readonly string[]): string {
  const { gradebook, sitting, term } = state;
  const records = recordsIn(register);
  const { ticket, isWrapUp } = currentTraits(state.agenda);
  return digestOf({
    // No view has this secret, so nobody can work out a mark from a stamp by trying them all.
    salt: state.ownerTokenHash,
    rules: [gradebook.gradeBy, gradebook.leftOut, sectionsIn(state, register)],
    sealed,
    meetings: [state.sittings, [...(state.topics ?? [])], term.counted, term.ticketSizes],
    current: [sitting, term.began, ticket, isWrapUp, workIn(state.portfolio, { meeting: sitting }).size > 0],
    homework: state.assignments.map((assignment, i) => homeworkInputs(state, records, assignment, i + 1)),
    uploads: uploadsIn(gradebook).map((upload) => [upload, hasEnteredMark(records, upload.id)]),
  });
}

function homeworkInputs(
  state: MarksState,
  records: readonly StudentRecord[],
  assignment: Assignment,
  number: number,
): readonly unknown[] {
  const { title, open, until, deadlines, lapsed, gone } = assignment;
  const hasWork =
    workIn(state.portfolio, { assignment: number }).size > 0 || Boolean(state.worksheets.get(number)?.size);
  const counts = hasWork || hasEnteredMark(records, homeworkColumnId(number));
  const inputs = [title, open, until, deadlines, lapsed, gone, counts, weekOf(state, { assignment: number })];
  if (!('task' in assignment) || assignment.task.kind !== 'own') return inputs;
  // Sealed marks are withheld from everyone until the last extension ends.
  const extensions = assignment.task.sealed ? records.map((record) => extensionOf(record, number) ?? 0) : [];
  return [...inputs, assignment.questions?.map(({ corrections }) => corrections), Math.max(0, ...extensions)];
}

/** A column's first mark makes it count for everyone. */
function hasEnteredMark(records: readonly StudentRecord[], column: ColumnId): boolean {
  return records.some(
    ({ uploaded, adjustments }) =>
      column in uploaded || MARK_KINDS.some((kind) => adjustments[column]?.[kind] !== undefined),
  );
}

/** Grows with each answer, solution and marked game. */
function amountOfWork(state: MarksState, assignment: number, { pseudonyms }: StudentRecord): number {
  return pseudonyms.reduce((sum, who) => {
    const answers = workIn(state.portfolio, { assignment }).get(who)?.evidence.length ?? 0;
    return sum + answers + (state.worksheets.get(assignment)?.get(who)?.solved.length ?? 0);
  }, 0);
}
