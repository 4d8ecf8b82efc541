import * as v from 'valibot';
import type { Activity } from '../class/base/activities.ts';
import { HIGHEST_BONUS, HIGHEST_WEIGHT, LONGEST_COLUMN_TITLE } from '../class/evidence/mark-pair.ts';
import { REASON_LIMITS, reasonLength, tidyReason } from '../class/meetings/discussion/reason.ts';
import { LONGEST_NOTE } from '../class/people/records/adjustments.ts';
import type { RecordCommand } from '../class/people/records/records.ts';
import type { UnclearCommand } from '../class/marks/whose-work/unclear-students.ts';
import type { RosterCorrection, RosterEntry } from '../class/people/roster/roster.ts';
import type { UploadCommand } from '../class/marks/uploaded-marks.ts';
import { checkFields, firstRepeat, number } from '../engine/game/schemas.ts';
import { MAX_NAMES, tidyText } from '../engine/room/names.ts';
import { tidyLine } from '../class/base/tidy-line.ts';

export const rawName = v.pipe(v.string(), v.maxLength(200));
export const student = v.pipe(v.string(), v.regex(/^s[1-9]\d{0,8}$/));
/** A student's pseudonym in homework. */
export const person = v.pipe(v.string(), v.regex(/^p[1-9]\d{0,8}$/));
export const record = v.pipe(v.string(), v.regex(/^r[sp]?[1-9]\d{0,8}$/));
export const columnIdSchema = v.pipe(
  v.string(),
  v.regex(/^(meeting_1_continued|(meeting|homework|upload)_[1-9]\d{0,2})$/),
);
/** Milliseconds since 1970. */
export const moment = v.pipe(v.number(), v.integer(), v.minValue(0), v.maxValue(8.64e15));

/** True: the sender is not the person who already has this name, and joins under a numbered name. */
export const namesake = v.exactOptional(v.boolean());
/** Says which of the roster's namesakes the sender is: an id, e-mail address or username. Null: the sender has none. */
export const identifier = v.exactOptional(v.nullable(rawName));

export const rawReason = v.pipe(v.string(), v.maxLength(REASON_LIMITS.codeUnits));
export const reasonText = v.pipe(
  rawReason,
  v.transform(tidyReason),
  v.string(),
  v.check((text) => reasonLength(text) <= REASON_LIMITS.characters),
);

const lmsId = v.pipe(v.string(), v.nonEmpty(), v.maxLength(300));

const rosterEntry: v.GenericSchema<unknown, RosterEntry> = v.strictObject({
  name: rawName,
  id: v.nullable(rawName),
  email: v.nullable(rawName),
  username: v.optional(v.nullable(rawName), null),
  family: v.exactOptional(rawName),
  canvasId: v.exactOptional(rawName),
  lmsId: v.exactOptional(lmsId),
  section: v.exactOptional(rawName),
  meetsWith: v.exactOptional(v.nullable(rawName)),
});

export const studentKey = v.pipe(v.string(), v.maxLength(2000));

const rosterCorrection: v.GenericSchema<unknown, RosterCorrection> = v.strictObject({
  key: studentKey,
  name: rawName,
  id: v.nullable(rawName),
  email: v.exactOptional(v.nullable(rawName)),
  username: v.nullable(rawName),
});

/** Has either `students` or `names`. */
export const rosterSchema = v.pipe(
  v.strictObject({
    students: v.exactOptional(v.pipe(v.array(rosterEntry), v.maxLength(MAX_NAMES))),
    names: v.exactOptional(v.pipe(v.array(rawName), v.maxLength(MAX_NAMES))),
    /** Applied to the stored roster before it is compared with this one. */
    corrections: v.exactOptional(v.pipe(v.array(rosterCorrection), v.maxLength(MAX_NAMES))),
    /** They are taken off the roster in any mode, and remembered. */
    leftOut: v.exactOptional(v.pipe(v.array(rosterEntry), v.maxLength(MAX_NAMES))),
    /** These accounts get no record that isn't theirs already. */
    apart: v.exactOptional(v.pipe(v.array(lmsId), v.maxLength(MAX_NAMES))),
    only: v.boolean(),
    /** A known name with another ID is a new student in either mode. Without a mode, it corrects that student's ID. */
    mode: v.exactOptional(v.picklist(['add', 'replace'])),
    preview: v.exactOptional(v.boolean()),
    /** The `digest` of a preview. The upload is refused if it would now have another effect. */
    seen: v.exactOptional(rawName),
  }),
  checkFields(({ students, names }) => {
    if (students === undefined) return names === undefined ? ['students'] : null;
    return names === undefined ? null : ['names'];
  }),
);

export const markSchema = v.pipe(v.number(), v.minValue(0), v.maxValue(100));
const note = tidyLine(LONGEST_NOTE);

const adjustment = v.strictObject({
  understanding: v.exactOptional(markSchema),
  participation: v.exactOptional(markSchema),
  excused: v.exactOptional(v.literal(true)),
  note: v.exactOptional(note),
  until: v.exactOptional(moment),
});

const cellEdit = v.strictObject({
  column: columnIdSchema,
  // The notes of merged records are joined, so the one that was seen may be longer than any that can be entered.
  seen: v.strictObject({ ...adjustment.entries, note: v.exactOptional(v.string()) }),
  changes: v.strictObject({
    understanding: v.exactOptional(v.nullable(markSchema)),
    participation: v.exactOptional(v.nullable(markSchema)),
    excused: v.exactOptional(v.nullable(v.literal(true))),
    note: v.exactOptional(v.nullable(note)),
    until: v.exactOptional(v.nullable(moment)),
  }),
});

const title = v.pipe(
  rawName,
  v.transform((raw) => tidyText(raw, LONGEST_COLUMN_TITLE)),
  v.string(),
);
const percent = v.pipe(v.number(), v.minValue(0), v.maxValue(HIGHEST_BONUS));
export const markListSchema = <Given extends { readonly record: string }>(given: v.GenericSchema<unknown, Given>) =>
  v.pipe(
    v.array(given),
    v.maxLength(5 * MAX_NAMES),
    checkFields((all) =>
      firstRepeat(
        all.map((one) => one.record),
        'record',
      ),
    ),
  );
const marks = markListSchema(
  v.strictObject({
    record,
    mark: v.nullable(v.union([percent, v.picklist(['excused', 'rescaled'])])),
    points: v.exactOptional(v.nullable(v.pipe(v.number(), v.finite(), v.minValue(0)))),
    seen: v.exactOptional(v.nullable(percent)),
  }),
);
const outOf = v.exactOptional(v.pipe(v.number(), v.finite(), v.gtValue(0)));
const bonus = v.exactOptional(v.picklist(['keep', 'cap']));

export const uploadShapes = v.variant('type', [
  v.strictObject({ type: v.literal('add'), title, marks, outOf, bonus }),
  v.strictObject({ type: v.literal('update'), column: columnIdSchema, marks, outOf, bonus }),
  v.strictObject({
    type: v.literal('set'),
    column: columnIdSchema,
    changes: v.strictObject({
      title: v.exactOptional(title),
      weight: v.exactOptional(v.pipe(v.number(), v.gtValue(0), v.maxValue(HIGHEST_WEIGHT))),
      missingIsZero: v.exactOptional(v.boolean()),
    }),
  }),
  v.strictObject({ type: v.literal('drop'), column: columnIdSchema }),
]);

export const uploadCommand: v.GenericSchema<unknown, UploadCommand> = v.pipe(
  uploadShapes,
  checkFields((one) => {
    if (!('marks' in one) || one.bonus === 'keep') return null;
    const at = one.marks.findIndex((given) => Number(given.mark) > 100 && given.mark !== given.seen);
    return at === -1 ? null : ['marks', at, 'mark'];
  }),
);

/** Checks only the id's form. An activity that the student hasn't missed is refused later, so no list of kinds is needed. */
const activity = v.custom<Activity>((id) => typeof id === 'string' && /^[a-z-]{1,20}( \S{1,80})?$/.test(id));

const pseudonym = v.union([student, person]);

const merge = v.strictObject({
  type: v.literal('merge'),
  from: record,
  into: record,
  counts: v.exactOptional(
    v.pipe(v.array(v.strictObject({ column: columnIdSchema, who: pseudonym })), v.maxLength(200)),
  ),
});

export const unclearCommand: v.GenericSchema<unknown, UnclearCommand> = v.variant('type', [
  merge,
  v.strictObject({ type: v.literal('keep-apart'), record }),
  v.strictObject({
    type: v.picklist(['merge-all', 'keep-all-apart']),
    records: v.pipe(v.array(record), v.maxLength(3 * MAX_NAMES)),
  }),
]);

export const recordCommand: v.GenericSchema<unknown, RecordCommand> = v.variant('type', [
  merge,
  v.strictObject({ type: v.picklist(['unmerge', 'delete', 'keep', 'restored', 'replace-link']), record }),
  /** Gives a seat to these students, who joined while the class was locked. */
  v.strictObject({ type: v.literal('let-in'), students: v.pipe(v.array(student), v.maxLength(MAX_NAMES)) }),
  /** Chooses the try that counts in a cell. `seen` must list all the cell's entries. */
  v.strictObject({
    type: v.literal('settle'),
    record,
    column: columnIdSchema,
    seen: v.pipe(v.array(pseudonym), v.maxLength(MAX_NAMES)),
    counts: pseudonym,
  }),
  v.strictObject({ type: v.literal('restart'), record, assignment: number }),
  v.strictObject({ type: v.literal('excuse'), record, meeting: number, activity, on: v.boolean() }),
  /** Changes only the given fields, so it is refused only if a colleague has changed one of those. */
  v.strictObject({ type: v.literal('edit'), record, cells: v.pipe(v.array(cellEdit), v.maxLength(200)) }),
  v.strictObject({
    type: v.literal('adjust'),
    record,
    columns: v.pipe(v.array(columnIdSchema), v.minLength(1), v.maxLength(200)),
    adjustment,
  }),
]);
