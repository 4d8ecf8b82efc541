/**
 * Before wire version 8, no mark was above 100. Such a client reads a mark with a bonus as 100, and leaves it as it is by
 * writing that back.
 */
import * as v from 'valibot';
import type { Gradebook, GradebookRow } from '../../shared/class/marks/gradebook.ts';
import type { MarkPair } from '../../shared/class/model/marks.ts';
import { recordOf, type Register } from '../../shared/class/students/records.ts';
import { pointsOf, withBonus, type UploadedMark } from '../../shared/class/students/uploaded-marks.ts';
import type { RequestSchemas } from '../../shared/wire/schemas.ts';
import { mark, markList, record, uploadShapes } from '../../shared/wire/student-schemas.ts';
import { BONUS_SINCE } from '../../shared/wire/wire.ts';
import { MARKS } from '../socket/handlers/marks.ts';
import { RECORDS } from '../socket/handlers/records.ts';
import type { Handlers } from '../socket/session.ts';

export const OLDER_MARKS = {
  gradebook: async (session, request) => {
    const answer = await MARKS.gradebook(session, request);
    return answer.ok && session.version < BONUS_SINCE ? { ...answer, gradebook: cappedBook(answer.gradebook) } : answer;
  },

  ownTerm: async (session) => {
    const answer = await MARKS.ownTerm(session);
    return answer.ok && session.version < BONUS_SINCE ? { ...answer, gradebook: cappedBook(answer.gradebook) } : answer;
  },

  records: async (session, request) => {
    const answer = await RECORDS.records(session, request);
    if (!answer.ok || session.version >= BONUS_SINCE) return answer;
    const records = answer.records.map((one) =>
      one.uploaded ? { ...one, uploaded: mapValues(one.uploaded, withBonus) } : one,
    );
    return { ...answer, records };
  },

  markHistory: (session, request) => {
    const answer = RECORDS.markHistory(session, request);
    if (!answer.ok || session.version >= BONUS_SINCE) return answer;
    const changes = answer.changes.map((one) => (one.uploaded ? { ...one, uploaded: withBonus(one.uploaded) } : one));
    return { ...answer, changes };
  },

  uploads: (session, request) => {
    const { command } = request;
    if (session.version >= BONUS_SINCE || session.class === null || command.type !== 'update')
      return MARKS.uploads(session, request);
    const { names, state } = session.class.classroom;
    const { outOf = 100 } = state.marking.uploads?.find(({ id }) => id === command.column) ?? {};
    const isSameScale = (command.outOf ?? outOf) === outOf;
    const marks = command.marks.map((given) => asStored(names.register, command.column, given, isSameScale));
    return MARKS.uploads(session, { command: { ...command, marks } });
  },
} satisfies Partial<Handlers>;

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
export function olderUploads(today: RequestSchemas['uploads']): RequestSchemas['uploads'] {
  const given = v.strictObject({
    record,
    mark: v.nullable(v.union([mark, v.literal('excused')])),
    seen: v.exactOptional(v.nullable(mark)),
  });
  const shapes = uploadShapes.options.map(({ entries }) =>
    v.strictObject('marks' in entries ? { ...entries, marks: markList(given) } : entries),
  );
  const earlier = v.strictObject({ command: v.variant('type', shapes) });
  // `earlier` accepts nothing that `today` refuses, so it never has an output.
  return v.lazy((request) => (v.is(today, request) ? today : (earlier as typeof today)));
}
