import * as v from 'valibot';
import { JOINING_RULES } from '../class/base/people.ts';
import { calendarDay, checkDay } from '../class/base/calendar-day.ts';
import { homeworkSchemas, homeworkTitleSchema } from '../class/homework/schemas.ts';
import { materialSchema } from '../class/material/schema.ts';
import type { ClassCommand } from '../class/whole/types.ts';
import { PINNED_SCREENS } from '../class/meetings/agenda/agenda.ts';
import { number, wholeNumber, seat } from '../engine/game/schemas.ts';
import { lessonId } from '../learning/lessons/schema.ts';
import { allPuzzles } from '../learning/puzzles/puzzles.ts';
import { MAX_NAMES } from '../engine/room/names.ts';
import { protocolId, anySettingsSchema } from '../engine/room/settings-schema.ts';
import { MAX_MOVES } from '../class/meetings/puzzles/puzzle-attempts.ts';
import { KEEP_DAYS } from '../class/meetings/rooms/games.ts';
import { MARKING_SCHEME } from '../class/evidence/mark-pair.ts';
import { MARK_KINDS } from '../class/base/columns.ts';
import { STAGES } from '../class/meetings/discussion/discussion.ts';
import { agendaSchema } from '../class/meetings/steps/table.ts';
import { tidyLine } from '../class/base/tidy-line.ts';
import type { ClassSettings } from '../class/meetings/rooms/types.ts';
import type { SeatPlace } from '../class/base/people.ts';
import { columnIdSchema, moment, record, student } from './student-schemas.ts';
import type { BaseProtocols } from '../full-protocol.ts';
import { LONGEST_SECTION } from '../class/base/sections.ts';
import { LONGEST_TOPIC, MAX_DATES } from '../class/meetings/meeting.ts';
import { allConcepts } from '../learning/questions/concepts.ts';

const section = tidyLine(LONGEST_SECTION);
const topic = v.nullable(tidyLine(LONGEST_TOPIC));
const gamePoint = v.strictObject({ session: v.pipe(v.string(), v.maxLength(40)), seq: wholeNumber });
/** Scheme 1 marks the work by the rules of release 0.7.0. */
const scheme = v.exactOptional(v.picklist([1, MARKING_SCHEME]));
/** The `digestOf` what the sender saw. */
const replaces = v.exactOptional(v.pipe(v.string(), v.maxLength(16)));

/** Not just digits, so that it can't be mistaken for a meeting's number in a URL. */
const meetingId = v.pipe(v.string(), v.regex(/^(?!\d{1,9}$)[\w-]{1,40}$/));
export const meetingKeySchema = v.union([number, meetingId]);

const assignmentTerms = {
  title: v.nullable(homeworkTitleSchema),
  until: v.nullable(moment),
  /** A class can have as many students off its roster as on it. */
  records: v.exactOptional(v.pipe(v.array(record), v.minLength(1), v.maxLength(2 * MAX_NAMES))),
  leftOut: v.exactOptional(v.boolean()),
  draft: v.exactOptional(number),
  after: v.exactOptional(wholeNumber),
  meeting: v.exactOptional(v.nullable(meetingKeySchema)),
  scheme,
};

const shortId = v.pipe(v.string(), v.maxLength(60));

const correction = {
  type: v.literal('correct-key'),
  question: wholeNumber,
  key: shortId,
  /** Answers that were right stay right. */
  keep: v.exactOptional(v.boolean()),
  /** The ids of the right options as the sender saw them, beginning with the key. */
  seen: v.exactOptional(v.pipe(v.array(shortId), v.maxLength(20), v.readonly())),
};

export function classSchemas(protocols: BaseProtocols, code: v.GenericSchema<unknown, string>) {
  const classSettings: v.GenericSchema<unknown, ClassSettings> = v.strictObject({
    room: anySettingsSchema(protocols),
    leftovers: v.picklist(['bots', 'pairs', 'watch']),
  });
  const place: v.GenericSchema<unknown, SeatPlace> = v.strictObject({
    room: code,
    seat: v.nullable(seat),
    role: v.picklist(['player', 'partner', 'watcher', 'red']),
  });

  const { soundLesson, task, draft } = homeworkSchemas(protocols, moment, meetingKeySchema);

  const concepts = allConcepts(protocols);
  const practice = v.pipe(
    v.array(v.strictObject({ concept: v.picklist(concepts), records: v.unwrap(assignmentTerms.records) })),
    v.minLength(1),
    v.maxLength(concepts.length),
  );

  const puzzleMoves = {
    puzzle: v.picklist(allPuzzles(protocols)),
    moves: v.pipe(v.array(shortId), v.maxLength(MAX_MOVES), v.readonly()),
  };

  /** Commands for generated questions and puzzles, in a meeting or on a worksheet. */
  const workCommands = [
    v.strictObject({ type: v.literal('pose') }),
    v.strictObject({ type: v.literal('pick'), question: shortId, option: shortId }),
    v.strictObject({ type: v.literal('skip'), question: shortId }),
    v.strictObject({ type: v.literal('solve'), ...puzzleMoves }),
  ] as const;

  const worksheetCommands = [
    ...workCommands,
    v.strictObject({
      type: v.literal('design'),
      item: v.picklist(protocols.flatMap(({ outline }) => outline.workshops ?? [])),
      design: v.pipe(v.string(), v.maxLength(500)),
    }),
  ] as const;

  const correctHomeworkKey = v.strictObject({ ...correction, assignment: number });
  const assignTask = v.strictObject({
    type: v.literal('assign'),
    task,
    practice: v.exactOptional(practice),
    ...assignmentTerms,
  });

  const classCommands = [
    v.strictObject({ type: v.literal('settle'), settings: classSettings }),
    v.strictObject({ type: v.literal('next-meeting'), from: number, recess: v.exactOptional(v.literal(true)) }),
    v.strictObject({
      type: v.literal('hold-meeting'),
      from: number,
      meeting: number,
      section: v.exactOptional(v.nullable(section)),
      unbegun: v.exactOptional(v.literal(true)),
      recess: v.exactOptional(v.literal(true)),
    }),
    v.strictObject({ type: v.literal('name-class'), name: topic, seen: v.exactOptional(topic) }),
    v.strictObject({ type: v.literal('set-topic'), meeting: meetingKeySchema, topic, seen: v.exactOptional(topic) }),
    v.strictObject({
      type: v.literal('set-dates'),
      dates: v.pipe(
        v.array(
          v.pipe(
            v.strictObject({
              meeting: meetingKeySchema,
              section: v.nullable(section),
              at: v.nullable(moment),
              day: v.exactOptional(calendarDay),
            }),
            checkDay(),
          ),
        ),
        v.maxLength(MAX_DATES),
      ),
    }),
    v.strictObject({
      type: v.literal('add-meeting'),
      id: meetingId,
      topic,
      protocol: protocolId(protocols),
      steps: agendaSchema(protocols),
    }),
    v.strictObject({ type: v.literal('move-meeting'), meeting: meetingId, before: v.nullable(meetingId) }),
    /** Exchanges a prepared meeting's agenda, protocol, topic and homework with the current one's, which must not have begun. */
    v.strictObject({ type: v.literal('swap-meeting'), meeting: meetingId, current: number, replaces }),
    v.strictObject({ type: v.literal('remove-meeting'), meeting: meetingId, replaces }),
    v.strictObject({
      type: v.literal('label-sitting'),
      sitting: number,
      section: v.nullable(section),
      ended: v.exactOptional(v.literal(true)),
    }),
    v.strictObject({ type: v.literal('add-section'), section }),
    v.strictObject({ type: v.literal('rename-section'), section, to: v.nullable(section) }),
    v.strictObject({
      type: v.literal('move-to-section'),
      records: v.unwrap(assignmentTerms.records),
      section: v.nullable(section),
    }),
    v.strictObject({
      type: v.literal('set-section-deadline'),
      assignment: number,
      section,
      until: v.nullable(moment),
      seen: v.exactOptional(v.nullable(moment)),
    }),
    v.strictObject({ type: v.literal('count-column'), column: columnIdSchema, on: v.boolean() }),
    v.strictObject({ type: v.literal('lock'), on: v.boolean() }),
    v.strictObject({ type: v.literal('set-joining'), joining: v.picklist(JOINING_RULES) }),
    v.strictObject({ type: v.literal('hold-nights'), on: v.boolean(), room: v.exactOptional(code) }),
    v.strictObject({ type: v.literal('deal-with'), student, game: v.exactOptional(gamePoint) }),
    v.strictObject({
      type: v.literal('count-activity'),
      activity: v.pipe(v.string(), v.maxLength(100)),
      on: v.boolean(),
    }),
    v.strictObject({ type: v.literal('end-rehearsal') }),
    v.strictObject({ type: v.literal('keep'), days: v.nullable(v.picklist(KEEP_DAYS)) }),
    v.strictObject({ type: v.literal('seat'), all: v.boolean() }),
    /** A student who is made a partner or a watcher isn't given a bot's seat. One who is left waiting sits out the battles. */
    v.strictObject({ type: v.literal('move'), student, place: v.nullable(place) }),
    v.strictObject({ type: v.literal('swap'), students: v.strictTuple([student, student]) }),
    v.strictObject({ type: v.picklist(['remove', 'dismiss']), student }),
    v.strictObject({ type: v.literal('close'), room: code }),
    v.strictObject({ type: v.literal('grade-by'), mark: v.picklist(MARK_KINDS) }),
    v.strictObject({ ...correction, meeting: number }),
    correctHomeworkKey,
    v.strictObject({ type: v.literal('release-keys'), meeting: number }),
    v.strictObject({ type: v.literal('keep-lesson'), lesson: soundLesson }),
    v.strictObject({ type: v.literal('drop-lesson'), lesson: lessonId }),
    v.strictObject({
      type: v.literal('assign'),
      lesson: lessonId,
      own: v.boolean(),
      ...assignmentTerms,
    }),
    assignTask,
    v.strictObject({
      type: v.literal('show-attempt'),
      puzzle: puzzleMoves.puzzle,
      attempt: v.strictObject({
        moves: puzzleMoves.moves,
        at: v.exactOptional(wholeNumber),
        model: v.exactOptional(v.boolean()),
      }),
    }),
    v.strictObject({ type: v.literal('show-solution'), on: v.boolean() }),
    v.strictObject({
      type: v.literal('set-assignment'),
      assignment: number,
      open: v.boolean(),
      until: v.nullable(moment),
      seen: v.exactOptional(v.strictObject({ open: v.boolean(), until: v.nullable(moment) })),
    }),
    v.strictObject({ type: v.literal('move-assignment'), assignment: number, meeting: v.nullable(meetingKeySchema) }),
    v.strictObject({ type: v.literal('drop-assignment'), assignment: number }),
    v.strictObject({ type: v.literal('save-draft'), homework: draft, replaces: v.exactOptional(number) }),
    v.strictObject({ type: v.literal('drop-draft'), draft: number }),
    /** Adds all of the material or none. A class that is too large for one message goes in several parts, lessons first. */
    v.strictObject({
      type: v.literal('add-material'),
      material: materialSchema(protocols, moment),
      /** The first meeting replaces meeting 1 of a new class, unless that has begun or has been edited. */
      first: v.exactOptional(v.boolean()),
      /** The digest of the list of the meetings' topics. */
      seen: replaces,
    }),
    v.strictObject({
      type: v.literal('set-steps'),
      steps: agendaSchema(protocols),
      protocol: v.exactOptional(protocolId(protocols)),
      replaces,
      meeting: v.exactOptional(meetingKeySchema),
    }),
    v.strictObject({
      type: v.literal('go'),
      preview: v.exactOptional(v.literal(true)),
      tracksRules: v.exactOptional(v.literal(true)),
      from: wholeNumber,
      to: wholeNumber,
      scheme,
    }),
    v.strictObject({
      type: v.literal('slide'),
      slide: wholeNumber,
      beat: v.exactOptional(v.pipe(wholeNumber, v.maxValue(99))),
    }),
    v.strictObject({ type: v.literal('hold-wall'), scene: v.nullable(v.picklist(PINNED_SCREENS)) }),
    v.strictObject({ type: v.literal('discuss'), after: wholeNumber }),
    v.strictObject({
      type: v.literal('advance-discussion'),
      discussion: number,
      stage: v.picklist(STAGES),
      skip: v.exactOptional(v.literal(true)),
    }),
    v.strictObject({
      type: v.literal('show-shortlist'),
      after: wholeNumber,
      moment: v.exactOptional(v.nullable(v.pipe(v.string(), v.maxLength(200)))),
    }),
    v.strictObject({ type: v.literal('open-moment'), ask: v.exactOptional(v.literal(true)) }),
    v.strictObject({ type: v.literal('take-reasons'), discussion: number, on: v.boolean() }),
    v.strictObject({ type: v.literal('show-shot'), discussion: number, shot: v.nullable(wholeNumber) }),
  ] as const;

  const anyClassCommand = v.variant('type', classCommands);
  // Two types have two forms each, and the variant would always report what is wrong with the first.
  const classCommand: v.GenericSchema<unknown, ClassCommand> = v.lazy((input) => {
    const given = Object(input) as Readonly<Record<string, unknown>>;
    if (given['type'] === 'assign' && 'task' in given) return assignTask;
    return given['type'] === 'correct-key' && 'assignment' in given ? correctHomeworkKey : anyClassCommand;
  });

  const studentCommands = [
    v.strictObject({ type: v.literal('leave'), keep: v.exactOptional(v.literal(true)) }),
    v.strictObject({ type: v.literal('raise-hand'), on: v.boolean() }),
    ...workCommands,
    /** An unfinished attempt at a warm-up. Any legal moves earn its participation. */
    v.strictObject({ type: v.literal('try'), ...puzzleMoves }),
    v.strictObject({
      type: v.literal('vote'),
      discussion: number,
      round: v.exactOptional(v.picklist(['first', 'second'])),
      option: v.pipe(v.string(), v.maxLength(200)),
    }),
  ] as const;

  return { classSettings, classCommand, classCommands, studentCommands, worksheetCommands, puzzleMoves };
}
