/** Fills the gradebook from the log and the register. */
import type { Outlined } from '../../engine/game/outline.ts';
import { grouped, memo } from '../base/collections.ts';
import { scopeKey } from '../evidence/evidence.ts';
import type { Scope } from '../base/activities.ts';
import type { Assignment } from '../homework/homework.ts';
import {
  uploadsIn,
  type Grade,
  type LegacyGrades,
  type MarkPair,
  type SittingResult,
  type UploadHeading,
} from '../evidence/mark-pair.ts';
import type { RecordId } from '../base/people.ts';
import { isAssignedTo } from '../homework/assignees.ts';
import { deadlineFor, isOpenForStudent, isOpenForAnySection, extensionOf } from '../homework/deadlines.ts';
import { hasLegacyGrades } from '../meetings/rooms/games.ts';
import { hasFinalTicket, sittingOf } from '../meetings/sittings.ts';
import { deletionRequests } from '../people/students.ts';
import type { Adjustment } from '../people/records/adjustments.ts';
import {
  recordsIn,
  recordViews,
  type RecordView,
  type Register,
  type StudentRecord,
} from '../people/records/records.ts';
import type { Gradebook, GradebookColumn, GradebookRow, HomeworkColumn, MeetingColumn } from './gradebook.ts';
import { homeworkColumnId, meetingColumnId } from '../base/columns.ts';
import { isAwaited, isSealed, sealingAssignment } from '../homework/awaited-work.ts';
import type { MarkSum } from '../evidence/mark-sums.ts';
import { studentMarksIn } from './scope-marks.ts';
import { isTicketSealed } from './keys/sealed-tickets.ts';
import { sectionOf, sectionsIn, withSection } from '../people/sections.ts';
import { pointsOf } from './uploaded-marks.ts';
import { hasSectionMet, heldSittings, missedSitting, type HeldSitting } from './meeting-column.ts';
import { joinedAfterHomework, joinedAfterMeeting } from './joining.ts';
import { conflictsOf, conflictView } from './whose-work/conflicts.ts';
import { unclearColumns, type Names } from './whose-work/unclear-students.ts';
import { countedHomework, type CountedHomework } from '../homework/counted-homework.ts';
import { countedVisit, type CountedVisit } from './whose-work/meeting-work.ts';
import type { MarksState } from './types.ts';

interface Column {
  readonly heading: GradebookColumn;
  readonly marksOf: (record: StudentRecord) => MarkPair | null;
  readonly isPending: (record: StudentRecord, marks: MarkPair | null) => boolean;
  /** An exit ticket of the meeting counts for other students, but not for this one. */
  readonly lacksTicket?: (record: StudentRecord) => boolean;
  /** It counts even if nobody does it. */
  readonly isRequired?: boolean;
  readonly isAssigned?: (record: StudentRecord) => boolean;
  /** It had ended when the student joined. */
  readonly isBeforeJoining: (record: StudentRecord) => boolean;
}

/** The single grades that an earlier release gave. They stand for both marks. */
export interface EarlierGrades {
  readonly firstMeeting: LegacyGrades;
  readonly homework: (assignment: number, pseudonyms: readonly string[]) => Grade | null;
}

/** A gradebook whose rows have yet to be filled, since a large class's take too long for one turn. */
export interface UnfilledGradebook extends Omit<Gradebook, 'rows'> {
  readonly students: readonly RecordView[];
  readonly rowOf: (student: RecordView) => GradebookRow;
}

/** With `own`, it has just that student, and leaves out the homework that they weren't given. */
export function gradebookOf(
  protocols: Outlined,
  state: MarksState,
  earlier: EarlierGrades,
  names: Names,
  now: number,
  own?: StudentRecord,
): UnfilledGradebook {
  const { register } = names;
  const records = recordsIn(register);
  const sittings = heldSittings(protocols, state);
  const columns = [
    ...meetingColumns(state, sittings, register, earlier.firstMeeting),
    ...homeworkColumns(protocols, state, register, earlier, now, own?.id),
    ...uploadsIn(state.gradebook).map((upload) => uploadedColumn(state, upload)),
  ]
    .map((column) => (own ? column : heldUntilDue(state, register, now, column)))
    .map((column) => (own && isColumnSealed(state, register, column.heading, now) ? sealed(column) : column))
    .filter(
      ({ heading, isAssigned }) => own === undefined || heading.id in own.adjustments || isAssigned?.(own) !== false,
    );
  const unmarkedAt = grouped(
    state.term.ended.flatMap(({ unmarked = [] }, i) => unmarked.map((who) => ({ who, ...sittingOf(state, i + 1) }))),
    ({ who }) => [who],
  );
  const attendanceOf = ({ pseudonyms }: StudentRecord): Pick<GradebookRow, 'attended'> => {
    const attended = pseudonyms.flatMap((who) => unmarkedAt.get(who) ?? []).map(({ meeting }) => meeting);
    return attended.length === 0 ? {} : { attended };
  };
  const conflictsField = (record: StudentRecord): Pick<GradebookRow, 'conflicts'> => {
    const cells = own ? [] : conflictsOf(state, record);
    const views = cells.map(
      (cell) => [cell.column, conflictView(protocols, state, sittings, record, cell, names.of)] as const,
    );
    return views.length === 0 ? {} : { conflicts: Object.fromEntries(views) };
  };
  const shown = new Map((own ? [own] : records).map((record) => [record.id, record]));
  const rowOf = (view: RecordView): GradebookRow => {
    const record = shown.get(view.record);
    if (record === undefined) throw new RangeError(`The gradebook has no student ${view.record}`);
    const cells = { ...cellsOf(record, columns), ...attendanceOf(record), ...conflictsField(record) };
    return { ...withSection(state, register, view), ...cells };
  };
  const isUnmarked = ({ heading, marksOf, isRequired, isPending }: Column): boolean =>
    records.every(
      (one) => overridden(marksOf(one), one.adjustments[heading.id]) === null && (!isRequired || isPending(one, null)),
    );
  // A student isn't told when another's extension ends, unless their own marks are sealed until then.
  const extended = columns.some(({ heading }) => heading.sealed) ? records : [...shown.values()];
  const deadlines = [
    ...state.assignments.flatMap(({ until, gone }) => (gone ? [] : (until ?? []))),
    ...state.assignments.flatMap((one) => one.deadlines?.map(({ until }) => until) ?? []),
    ...extended.flatMap(({ adjustments }) => Object.values(adjustments).flatMap(({ until }) => until ?? [])),
  ].filter((until) => until > now);
  const unclear = own ? new Set<string>() : unclearColumns(state, names);
  const isUnclear = (heading: GradebookColumn): boolean =>
    unclear.has(heading.kind === 'meeting' ? meetingColumnId(heading.meeting) : heading.id);
  return {
    columns: columns.map((column) => ({
      ...column.heading,
      ...(state.gradebook.leftOut.includes(column.heading.id) && { leftOut: true }),
      ...(isUnmarked(column) && { unmarked: true }),
      ...(isUnclear(column.heading) && { unclear: true }),
    })),
    students: recordViews(register, names.of, deletionRequests(state)).filter(({ record }) => shown.has(record)),
    rowOf,
    gradeBy: state.gradebook.gradeBy,
    staleIn: deadlines.length === 0 ? null : Math.min(...deadlines) - now,
  };
}

function cellsOf(
  record: StudentRecord,
  columns: readonly Column[],
): Pick<GradebookRow, 'marks' | 'adjusted' | 'pending' | 'unassigned' | 'ungraded' | 'points'> {
  const cells = columns.map(({ heading: { id }, marksOf, isPending }) => {
    const computed = marksOf(record);
    return { id, computed, adjustment: record.adjustments[id], isPending: isPending(record, computed) };
  });
  const adjusted = cells.flatMap(({ id, adjustment, computed }) =>
    adjustment ? [[id, { adjustment, computed }] as const] : [],
  );
  const pending = cells.filter(({ isPending }) => isPending).map(({ id }) => id);
  const ungraded = columns.filter(({ lacksTicket }) => lacksTicket?.(record)).map(({ heading }) => heading.id);
  const unassigned = columns
    .filter(({ heading, isAssigned, isBeforeJoining }, i) => {
      const isEmpty = cells[i]?.computed === null && !pending.includes(heading.id);
      return isAssigned?.(record) === false || (isEmpty && isBeforeJoining(record));
    })
    .map(({ heading }) => heading.id);
  const points = pointsOf(record);
  return {
    marks: cells.map(({ computed, adjustment }) => overridden(computed, adjustment)),
    ...(adjusted.length > 0 && { adjusted: Object.fromEntries(adjusted) }),
    ...(ungraded.length > 0 && { ungraded }),
    ...(pending.length > 0 && { pending }),
    ...(unassigned.length > 0 && { unassigned }),
    ...(Object.keys(points).length > 0 && { points }),
  };
}

function overridden(computed: MarkPair | null, { understanding, participation }: Adjustment = {}): MarkPair | null {
  if (understanding === undefined && participation === undefined) return computed;
  return {
    participation: participation ?? computed?.participation ?? 0,
    understanding: understanding ?? computed?.understanding ?? 0,
  };
}

/** The sum of the single grade that an earlier release gave a student in this scope. Null if it gave none. */
export function earlierSumOf(
  { firstMeeting, homework }: EarlierGrades,
  scope: Scope,
  record: StudentRecord,
): MarkSum | null {
  const given = 'meeting' in scope ? bestGrade(firstMeeting, record) : homework(scope.assignment, record.pseudonyms);
  return given ? { kind: 'points', parts: given.parts, mark: given.grade } : null;
}

/** The oldest meetings had no exit ticket, and a single grade. */
function bestGrade(grades: LegacyGrades, { pseudonyms }: StudentRecord): Grade | undefined {
  return pseudonyms.flatMap((who) => grades[who] ?? []).sort((a, b) => b.grade - a.grade)[0];
}

/** Whether students can't see this column's marks yet. */
export function isColumnSealed(state: MarksState, register: Register, column: GradebookColumn, now: number): boolean {
  if (column.kind === 'homework') return isSealed(state, register, column.assignment, now);
  return column.kind === 'meeting' && column.part !== 'legacy' && isTicketSealed(state, register, column.meeting);
}

/** Seals a column for a student. Even a mark would reveal which answers were right. */
function sealed(column: Column): Column {
  return { ...column, heading: { ...column.heading, sealed: true }, marksOf: () => null, isPending: () => true };
}

/** Keeps each mark of a sealed homework out of the instructor's averages and exports until its student's own deadline. */
function heldUntilDue(state: MarksState, register: Register, now: number, column: Column): Column {
  const { heading } = column;
  const assignment = heading.kind === 'homework' && sealingAssignment(state, heading.assignment);
  if (!assignment) return column;
  const isPending: Column['isPending'] = (record, marks) =>
    isOpenForStudent(assignment, now, extensionOf(record, heading.assignment), sectionOf(state, register, record.id)) ||
    column.isPending(record, marks);
  return {
    ...column,
    heading: { ...heading, ...(isOpenForAnySection(assignment, now) && { sealed: true }) },
    isPending,
  };
}

/** A meeting in which nobody was marked has no column. */
function meetingColumns(
  state: MarksState,
  held: readonly HeldSitting[],
  register: Register,
  legacy: LegacyGrades,
): readonly Column[] {
  const byMeeting = grouped(held, ({ meeting }) => [meeting]);
  const given = asMarks(legacy);
  const hasLegacy = Object.keys(given).length > 0;
  const column = (heading: MeetingColumn, sittings: readonly HeldSitting[]): Column => {
    const visits = memo<CountedVisit | undefined>();
    const visitOf = (record: StudentRecord) => visits([record], () => countedVisit(state, sittings, record));
    const sittingFor = (record: StudentRecord) =>
      visitOf(record)?.sitting ?? missedSitting(sittings, sectionOf(state, register, record.id));
    const isUngraded = sittings.every(({ ticket }) => ticket === 'none');
    const marksOf: Column['marksOf'] = (record) => visitOf(record)?.marks ?? null;
    const lacksTicket = (record: StudentRecord): boolean => {
      const section = sectionOf(state, register, record.id);
      // If nothing counted in the section's finished sitting, its students are neither absent nor still expected.
      const missed = sittings.find((one) => one.isOver && section !== null && one.section === section);
      const { ticket } = sittingFor(record) ?? missed ?? {};
      if (ticket !== 'optional') return ticket === 'none' && !isUngraded;
      const own = marksOf(record);
      return own === null || own.ungraded === true;
    };
    return {
      heading: { ...heading, ...(isUngraded && { ungraded: true }) },
      marksOf,
      isPending: (record, own) => {
        const isUnfinished = own === null || 'incomplete' in own;
        if ((isUnfinished || !hasFinalTicket(own)) && sittingFor(record)?.ticket === 'open') return true;
        return (
          isUnfinished && !hasSectionMet(sittings, sectionOf(state, register, record.id), sectionsIn(state, register))
        );
      },
      lacksTicket,
      isBeforeJoining: ({ id, joined }) =>
        joinedAfterMeeting(state, joined, heading.meeting, sectionOf(state, register, id)),
    };
  };
  const columns = [...byMeeting]
    .sort(([a], [b]) => a - b)
    .map(([meeting, sittings]) => {
      const topic = state.topics?.get(meeting)?.topic ?? null;
      const heading: MeetingColumn = {
        kind: 'meeting',
        id: meetingColumnId(meeting),
        meeting,
        began: sittings[0]?.began ?? null,
        ...(topic !== null && { topic }),
      };
      const isContinued = meeting === 1 && hasLegacy;
      return column(isContinued ? { ...heading, id: 'meeting_1_continued', part: 'continued' } : heading, sittings);
    });
  if (!hasLegacy) return columns;
  const first = { meeting: 1, began: (state.term.ended[0] ?? state.term).began };
  const sitting = { ...first, marks: given, section: null, number: 1, isOver: true, isRequired: true };
  const marksOf: Column['marksOf'] = (record) => {
    const best = bestGrade(legacy, record);
    return best ? both(best.grade) : null;
  };
  return [
    { ...column({ kind: 'meeting', id: 'meeting_1', ...first, part: 'legacy' }, [sitting]), marksOf },
    ...columns,
  ];
}

function homeworkColumns(
  protocols: Outlined,
  state: MarksState,
  register: Register,
  earlier: EarlierGrades,
  now: number,
  only: RecordId = '',
): readonly Column[] {
  return state.assignments.flatMap((assignment, i): Column[] => {
    if (assignment.gone) return [];
    const { title, deadlines } = assignment;
    const ownSection = sectionOf(state, register, only);
    const until = deadlineFor(assignment, ownSection);
    const what = 'task' in assignment ? { task: assignment.task } : { lesson: { title: assignment.lesson.title } };
    const open = isOpenForStudent(assignment, now, 0, ownSection) && ({ open: true } as const);
    // An earlier release gave one grade, which doesn't say whether the work is finished.
    const isLegacy = !('task' in assignment) && hasLegacyGrades(state, { assignment: i + 1 });
    const counted = memo<CountedHomework>();
    const workOf = (record: StudentRecord) => counted([record], () => countedHomework(protocols, state, i + 1, record));
    const isPending: Column['isPending'] = (record, marks) => {
      const extension = extensionOf(record, i + 1);
      const section = sectionOf(state, register, record.id);
      // Up to 0.3.0, any mark counted at once, even a 0.
      const isEarlier = record.pseudonyms.some((who) => state.earlierWork.get(i + 1)?.has(who));
      if (isEarlier && marks !== null && extension === undefined) return false;
      // Without a deadline, a lesson counts once it is begun, and so does the homework of earlier releases.
      const waitsForEnd =
        'uniform' in assignment || (!isLegacy && (extension ?? deadlineFor(assignment, section)) !== null);
      const { participation = 0 } = marks ?? {};
      // Another pseudonym's finished try doesn't finish the one that counts.
      const isDone = waitsForEnd ? participation === 100 && (isLegacy || workOf(record).isFinished) : participation > 0;
      return !isDone && isAwaited(assignment, now, extension, section);
    };
    const heading: HomeworkColumn = {
      kind: 'homework',
      id: homeworkColumnId(i + 1),
      assignment: i + 1,
      title,
      what,
      until,
      ...(deadlines && { deadlines }),
      ...open,
    };
    const isAssigned = (record: StudentRecord): boolean => isAssignedTo(state, i + 1, record);
    const earlierMarks: Column['marksOf'] = ({ pseudonyms }) => {
      const given = earlier.homework(i + 1, pseudonyms);
      return given === null ? null : both(given.grade);
    };
    const marksOf = isLegacy ? earlierMarks : homeworkMarks(protocols, state, assignment, i + 1, workOf);
    const isBeforeJoining: Column['isBeforeJoining'] = (record) => {
      const terms = { extension: extensionOf(record, i + 1), section: sectionOf(state, register, record.id) };
      return joinedAfterHomework(record.joined, i + 1, assignment, terms);
    };
    return [{ heading, marksOf, isPending, isAssigned, isBeforeJoining, isRequired: assignment.required === true }];
  });
}

/** Caches homework marks. Every student can request their own term's marks, and most homework is unchanged between requests. */
const HOMEWORK = memo<Map<string, MarkPair>>();

function homeworkMarks(
  protocols: Outlined,
  state: MarksState,
  assignment: Assignment,
  number: number,
  workOf: (record: StudentRecord) => CountedHomework,
): Column['marksOf'] {
  const scope = { assignment: number };
  const inputs = [assignment, state.portfolio.get(scopeKey(scope)), state.worksheets.get(number)] as const;
  const known = HOMEWORK(inputs, () => new Map());
  const marksIn = (counted: MarksState, who: string): MarkPair => {
    const { participation, understanding } = studentMarksIn(protocols, counted, scope, who);
    return { participation, understanding };
  };
  return (record) => {
    const { who, state: pooled } = workOf(record);
    if (who === undefined) return null;
    if (pooled !== state) return marksIn(pooled, who);
    const marks = known.get(who) ?? marksIn(state, who);
    known.set(who, marks);
    return marks;
  };
}

function uploadedColumn({ gradebook }: MarksState, upload: UploadHeading): Column {
  const earlier = gradebook.uploads?.indexOf(upload) ?? 0;
  return {
    heading: { ...upload, kind: 'upload', uploaded: true },
    marksOf: ({ uploaded: { [upload.id]: mark } }) => (mark === undefined ? null : both(mark)),
    isPending: (_, marks) => marks === null && !upload.missingIsZero,
    isBeforeJoining: ({ joined }) => earlier < (joined?.uploads ?? 0),
  };
}

function asMarks(legacy: LegacyGrades): SittingResult['marks'] {
  return Object.fromEntries(Object.entries(legacy).map(([student, { grade }]) => [student, both(grade)]));
}

function both(grade: number): MarkPair {
  return { participation: grade, understanding: grade };
}
