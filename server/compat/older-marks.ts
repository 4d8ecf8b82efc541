/**
 * Marks for older clients. Before wire version 8, no mark was above 100, so a mark with a bonus is read as 100. Before version 9,
 * there were fewer reasons for a cell to be blank. Writing back what was read leaves the stored mark as it is.
 */
import * as v from 'valibot';
import { cellOf, type Gradebook, type GradebookRow } from '../../shared/class/marks/gradebook.ts';
import { MARK_KINDS, type MarkPair } from '../../shared/class/model/marks.ts';
import type { Adjustment, AdjustmentChanges } from '../../shared/class/students/adjustments.ts';
import { recordOf, type RecordCommand, type Register } from '../../shared/class/students/records.ts';
import { pointsOf, withBonus, type UploadedMark } from '../../shared/class/students/uploaded-marks.ts';
import type { RequestSchemas } from '../../shared/wire/schemas.ts';
import { markSchema, markListSchema, record, uploadShapes } from '../../shared/wire/student-schemas.ts';
import { MARK_DETAILS_SINCE } from '../../shared/wire/wire.ts';
import { BONUS_SINCE, EXCUSES_SINCE, RECORDS_SINCE } from '../../shared/compat/wire/versions.ts';
import { MARKS_HANDLERS } from '../socket/handlers/marks.ts';
import { RECORDS } from '../socket/handlers/records.ts';
import type { Handlers, Caller } from '../socket/caller.ts';
import { countedScopes } from '../../shared/class/marks/sitting-marks.ts';
import { NO_WORK, workIn, type Scope } from '../../shared/class/model/evidence.ts';
import { diagnosisOf } from '../../shared/compat/wire/misses.ts';
import type { Classroom } from '../../shared/host/class/classroom.ts';
import type { MarksView } from '../../shared/wire/marks-view.ts';

export const OLD_MARKS_HANDLERS = {
  gradebook: async (caller, request) => {
    const answer = await MARKS_HANDLERS.gradebook(caller, request);
    return answer.ok ? { ...answer, gradebook: bookFor(caller.version, answer.gradebook) } : answer;
  },

  ownTerm: async (caller) => {
    const answer = await MARKS_HANDLERS.ownTerm(caller);
    return answer.ok ? { ...answer, gradebook: bookFor(caller.version, answer.gradebook) } : answer;
  },

  /** A student who is excused from everything is left out, like one who was offered nothing. */
  marks: async (caller, request) => {
    const current = await MARKS_HANDLERS.marks(caller, request);
    if (!current.ok || caller.class === null) return current;
    const answer = { ...current, diagnosis: await missesIn(caller.class.classroom, request.scope, current.counted) };
    if (caller.version >= EXCUSES_SINCE) return answer;
    const isMarked = (who: string): boolean => answer.marks[who]?.allExcused === undefined;
    const marks = Object.fromEntries(Object.entries(answer.marks).filter(([who]) => isMarked(who)));
    const counted = Object.fromEntries(Object.entries(answer.counted).filter(([, who]) => isMarked(who)));
    return { ...answer, marks, counted };
  },

  records: async (caller, { command }) => {
    const mayRepeat = caller.version < EXCUSES_SINCE && (command?.type === 'adjust' || command?.type === 'edit');
    const meant = mayRepeat ? await withoutStandIns(caller, command) : command;
    const answer = await RECORDS.records(caller, meant ? { command: meant } : {});
    if (!answer.ok || caller.version >= BONUS_SINCE) return answer;
    const records = answer.records.map((one) =>
      one.uploaded ? { ...one, uploaded: mapValues(one.uploaded, withBonus) } : one,
    );
    return { ...answer, records };
  },

  markHistory: (caller, request) => {
    const answer = RECORDS.markHistory(caller, request);
    if (!answer.ok || caller.version >= BONUS_SINCE) return answer;
    const changes = answer.changes.map((one) => (one.uploaded ? { ...one, uploaded: withBonus(one.uploaded) } : one));
    return { ...answer, changes };
  },

  uploads: (caller, request) => {
    const { command } = request;
    if (caller.version >= BONUS_SINCE || caller.class === null || command.type !== 'update')
      return MARKS_HANDLERS.uploads(caller, request);
    const { names, state } = caller.class.classroom;
    const { outOf = 100 } = state.marking.uploads?.find(({ id }) => id === command.column) ?? {};
    const isSameScale = (command.outOf ?? outOf) === outOf;
    const marks = command.marks.map((given) => asStored(names.register, command.column, given, isSameScale));
    return MARKS_HANDLERS.uploads(caller, { command: { ...command, marks } });
  },
} satisfies Partial<Handlers>;

async function missesIn({ protocols, archive, names }: Classroom, scope: Scope, counted: MarksView['counted']) {
  const state = await archive.recallAll(scope);
  const scopeFor = countedScopes(protocols, state, names.register, scope);
  const workOf = (who: string) => workIn(state.portfolio, scopeFor(who)).get(who) ?? NO_WORK;
  return diagnosisOf(
    protocols,
    Object.entries(counted).map(([id, who]) => [id, workOf(who)]),
  );
}

/** Puts the stored mark, with its points, in place of the one that the client has read. */
function asStored(register: Register, column: string, given: UploadedMark, isSameScale: boolean): UploadedMark {
  const student = recordOf(register, given.record);
  const stored = student?.uploaded[column];
  if (student === null || stored === undefined) return given;
  const points = isSameScale ? pointsOf(student)[column] : undefined;
  return {
    ...given,
    ...(given.seen === withBonus(stored) && { seen: stored }),
    ...(given.mark === withBonus(stored) &&
      !('points' in given) && { mark: stored, ...(points !== undefined && { points }) }),
  };
}

function bookFor(version: number, book: Gradebook): Gradebook {
  if (version >= EXCUSES_SINCE) return book;
  const known = { ...book, rows: book.rows.map((row) => withKnownBlanks(version, book, row)) };
  return version < BONUS_SINCE ? cappedBook(known) : known;
}

/**
 * The overrides with which to show a cell to an older client. Null unless that version would count a mark that should be
 * blank. The cell is then shown as pending, which blanks both marks, and an override stands in for one that isn't blank.
 */
function standInsFor(version: number, book: Gradebook, row: GradebookRow, index: number): Adjustment | null {
  const { id = '' } = book.columns[index] ?? {};
  const cells = MARK_KINDS.map((kind) => ({ kind, ...cellOf(book, row, index, kind) }));
  const isMisread = cells.some(
    ({ state, adjustment }) =>
      (state === 'excused' && !adjustment.excused) ||
      (version < MARK_DETAILS_SINCE && (state === 'damaged' || (state === 'ungraded' && row.ungraded?.includes(id)))),
  );
  const marked = cells.flatMap(({ kind, state, grade }) =>
    grade === null || state === 'overridden' ? [] : [[kind, grade] as const],
  );
  return isMisread ? Object.fromEntries(marked) : null;
}

function withKnownBlanks(version: number, book: Gradebook, whole: GradebookRow): GradebookRow {
  return book.columns.reduce((row, { id }, i) => {
    const standIns = standInsFor(version, book, whole, i);
    if (standIns === null) return row;
    const { adjustment, computed = row.marks[i] ?? null } = row.adjusted?.[id] ?? {};
    // The first gradebooks could only leave both marks out.
    if (version < RECORDS_SINCE)
      return computed?.allExcused && !adjustment ? { ...row, marks: row.marks.with(i, null) } : row;
    const adjusted = { ...row.adjusted, [id]: { adjustment: { ...adjustment, ...standIns }, computed } };
    const pending = [...new Set([...(row.pending ?? []), id])];
    return { ...row, pending, ...(Object.keys(standIns).length > 0 && { adjusted }) };
  }, whole);
}

/** Removes the stand-ins of `standInsFor` that a client sends back, so that they aren't stored as real overrides. */
async function withoutStandIns(
  caller: Caller,
  command: Extract<RecordCommand, { type: 'adjust' | 'edit' }>,
): Promise<RecordCommand> {
  const answer = await MARKS_HANDLERS.gradebook(caller, {});
  const book = answer.ok ? answer.gradebook : null;
  const row = book?.rows.find(({ record: id }) => id === command.record);
  if (!book || !row) return command;
  const shown = new Map(book.columns.map(({ id }, i) => [id, standInsFor(caller.version, book, row, i)]));
  function own<Fields extends AdjustmentChanges>(fields: Fields, ...columns: readonly string[]): Fields {
    const isStandIn = (field: string, value: unknown): boolean =>
      columns.every((id) => shown.get(id)?.[field as keyof Adjustment] === value);
    return Object.fromEntries(Object.entries(fields).filter(([field, value]) => !isStandIn(field, value))) as Fields;
  }
  if (command.type === 'adjust') return { ...command, adjustment: own(command.adjustment, ...command.columns) };
  const cells = command.cells.map(({ column, seen, changes }) => ({
    column,
    seen: own(seen, column),
    changes: own(changes, column),
  }));
  return { ...command, cells };
}

function cappedBook(book: Gradebook): Gradebook {
  const capped = (pair: MarkPair | null): MarkPair | null =>
    pair && { ...pair, understanding: withBonus(pair.understanding), participation: withBonus(pair.participation) };
  const rows = book.rows.map((row): GradebookRow => ({
    ...row,
    marks: row.marks.map(capped),
    ...(row.adjusted && { adjusted: mapValues(row.adjusted, (one) => ({ ...one, computed: capped(one.computed) })) }),
  }));
  return { ...book, rows };
}

function mapValues<Value>(all: Readonly<Record<string, Value>>, change: (one: Value) => Value): Record<string, Value> {
  return Object.fromEntries(Object.entries(all).map(([key, one]) => [key, change(one)]));
}

/** Whatever today's schema accepts is accepted. Anything else is refused for the fault that release 0.5.0 found in it. */
export function oldUploadsSchema(today: RequestSchemas['uploads']): RequestSchemas['uploads'] {
  const given = v.strictObject({
    record,
    mark: v.nullable(v.union([markSchema, v.literal('excused')])),
    seen: v.exactOptional(v.nullable(markSchema)),
  });
  const shapes = uploadShapes.options.map(({ entries }) =>
    v.strictObject('marks' in entries ? { ...entries, marks: markListSchema(given) } : entries),
  );
  const earlier = v.strictObject({ command: v.variant('type', shapes) });
  // `earlier` accepts nothing that `today` refuses, so it never has an output.
  return v.lazy((request) => (v.is(today, request) ? today : (earlier as typeof today)));
}
