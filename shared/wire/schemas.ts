/**
 * Schemas for all client requests. They are strict: one unknown key or wrong value refuses the whole request. The
 * compiler checks that they match the types of the core.
 */
import * as v from 'valibot';
import { isEngineCommand, type Move } from '../game/commands.ts';
import { ALL_RULES, LOCATED } from '../protocols.ts';
import { letterId, milliseconds, number, numberOrNone, some, seat } from '../game/schemas.ts';
import { customLessonIn } from '../lessons/built-in.ts';
import type { Lesson } from '../lessons/lesson.ts';
import { lessonId, LONGEST_TITLE, MOST_QUESTIONS } from '../lessons/schema.ts';
import { allClassPuzzles } from '../puzzles/puzzles.ts';
import { MAX_ARMIES } from '../game/seats.ts';
import { MOST_NAMES, tidyText } from '../room/names.ts';
import { CODE, plainCode } from '../room/typed-text.ts';
import type { RoomCommand } from '../room/commands.ts';
import { protocolId, roomSettings } from '../room/settings-schema.ts';
import { SPEEDS } from '../room/settings.ts';
import { allConcepts } from '../questions/concepts.ts';
import { MOST_SET_QUESTIONS } from '../class/model/homework.ts';
import { MOST_MOVES, KEEP_DAYS, type ClassCommand, type StudentCommand } from '../class/model/commands.ts';
import { MARK_KINDS } from '../class/model/marks.ts';
import { STAGES } from '../class/model/discussion.ts';
import { planSteps } from '../class/steps/table.ts';
import { oldSteps, roundsCommands } from '../compat/rounds/rounds.ts';
import { WALL_SCENES, type Guess } from '../class/model/legacy.ts';
import { SESSIONS_AT_ONCE } from '../class/marks/activity-by-person.ts';
import type { ClassSettings } from '../class/model/events.ts';
import type { SeatPlace } from '../class/model/people.ts';
import { STANCES, type DebriefCursor } from './debrief.ts';
import { HAND_IN, SHEET_COMMANDS } from '../compat/sheets/schemas.ts';
import {
  column,
  identifier,
  moment,
  namesake,
  person,
  rawName,
  record,
  recordCommand,
  roster,
  student,
} from './student-schemas.ts';
import { REACTIONS } from '../room/events.ts';

const settings = roomSettings(LOCATED);
const member = v.pipe(v.string(), v.regex(/^m[1-9]\d{0,8}$/));

/** The room's code as people type it: case, width, spaces and hyphens do not count. */
export const code = v.pipe(v.string(), v.maxLength(20), v.transform(plainCode), v.regex(CODE));
export const token = v.pipe(v.string(), v.regex(/^[\w-]{32}$/));
export const session = v.pipe(v.string(), v.maxLength(40));
/** Chosen by the client and unique among its commands. A command that is sent twice has one effect. */
const commandId = v.pipe(v.string(), v.regex(/^[\w-]{8,40}$/));

const messenger = { letter: letterId, copy: number };

export const ENGINE_COMMANDS = v.variant('type', [
  v.strictObject({ type: v.literal('choose'), step: numberOrNone, option: v.pipe(v.string(), v.maxLength(40)) }),
  v.strictObject({ type: v.picklist(['capture', 'hold', 'release', 'copy']), ...messenger }),
  v.strictObject({ type: v.literal('delay'), ...messenger, by: milliseconds }),
  v.strictObject({ type: v.picklist(['raid', 'recover']), seat }),
  v.strictObject({ type: v.picklist(['pause', 'resume', 'end']) }),
  v.strictObject({ type: v.literal('dawn'), within: milliseconds }),
]);

/** Only the room knows its protocol, so the room validates the rest of a move. */
const move = v.custom<Move>((input) => typeof (input as Partial<Move> | null | undefined)?.type === 'string');

const gameCommand: v.GenericSchema<unknown, WireCommand> = v.lazy((input) =>
  move.check(input) && !isEngineCommand(input as Move) ? move : ENGINE_COMMANDS,
);

/** The game commands that players, hosts and the red army may send. The clock, the room and the director do not use the wire. */
export type WireCommand = Move | v.InferOutput<typeof ENGINE_COMMANDS>;

const roomCommand: v.GenericSchema<unknown, RoomCommand> = v.variant('type', [
  v.strictObject({
    type: v.literal('sit'),
    seat: v.union([v.picklist(['any', 'needed']), seat]),
    program: v.exactOptional(v.literal(true)),
  }),
  v.strictObject({ type: v.picklist(['command', 'stand', 'leave', 'fill', 'start', 'release', 'linger']) }),
  v.strictObject({ type: v.literal('ready'), on: v.boolean() }),
  v.strictObject({ type: v.literal('react'), with: v.picklist(REACTIONS) }),
  v.strictObject({ type: v.literal('hunch'), yes: v.boolean() }),
  v.strictObject({ type: v.literal('bot'), seat, on: v.boolean() }),
  v.strictObject({ type: v.literal('remove'), member }),
  v.strictObject({ type: v.literal('settle'), settings }),
  v.strictObject({ type: v.literal('stopped'), command: move }),
  v.strictObject({ type: v.literal('helped'), re: v.nullable(letterId) }),
  v.strictObject({ type: v.literal('speed'), speed: v.picklist(SPEEDS) }),
  v.strictObject({
    type: v.literal('reply'),
    question: v.pipe(numberOrNone, v.maxValue(MOST_QUESTIONS - 1)),
    answer: v.nullable(v.union([v.boolean(), v.pipe(v.array(seat), v.maxLength(2 * MAX_ARMIES))])),
  }),
]);

const scope = v.union([v.strictObject({ meeting: number }), v.strictObject({ assignment: number })]);
const seatOrNone = v.nullable(seat);
const classSettings: v.GenericSchema<unknown, ClassSettings> = v.strictObject({
  room: settings,
  leftovers: v.picklist(['bots', 'pairs', 'watch']),
});
const place: v.GenericSchema<unknown, SeatPlace> = v.strictObject({
  room: code,
  seat: seatOrNone,
  role: v.picklist(['player', 'partner', 'watcher', 'red']),
});
const guess: v.GenericSchema<unknown, Guess> = v.strictObject({
  chosen: v.nullable(v.boolean()),
  value: v.nullable(v.pipe(v.string('time'), v.regex(/^([01]\d|2[0-3]):[0-5]\d$/, 'time'))),
  open: v.nullable(v.boolean()),
  known: some(seat),
  unopened: v.exactOptional(v.literal(true)),
});

/** Stops at a lesson's first fault. The page lists all faults before it sends the lesson. */
const soundLesson = v.custom<Lesson>((value) => customLessonIn(LOCATED, value) !== null);

const rawTitle = v.pipe(
  v.string(),
  v.maxLength(4 * LONGEST_TITLE),
  v.transform((raw) => tidyText(raw, LONGEST_TITLE)),
  v.string(),
);

/** A list of different items, with at least one. */
const choiceOf = <Item extends string>(items: readonly Item[]) =>
  v.pipe(
    v.array(v.picklist(items)),
    v.minLength(1),
    v.check((chosen) => new Set(chosen).size === chosen.length),
  );

const task = v.variant('kind', [
  v.strictObject({
    kind: v.literal('questions'),
    concepts: choiceOf(allConcepts(LOCATED)),
    count: v.pipe(number, v.maxValue(MOST_SET_QUESTIONS)),
  }),
  v.strictObject({ kind: v.literal('puzzles'), puzzles: choiceOf(allClassPuzzles(LOCATED)) }),
]);

const assignmentTerms = {
  title: v.nullable(rawTitle),
  until: v.nullable(moment),
  /** A class can have as many students off its roster as on it. */
  records: v.exactOptional(v.pipe(v.array(record), v.minLength(1), v.maxLength(2 * MOST_NAMES))),
  leftOut: v.exactOptional(v.boolean()),
};

const shortId = v.pipe(v.string(), v.maxLength(60));
/** Commands for generated questions and puzzles, in a meeting or on a worksheet. */
const WORK_COMMANDS = [
  v.strictObject({ type: v.literal('pose') }),
  v.strictObject({ type: v.literal('pick'), question: shortId, option: shortId }),
  v.strictObject({
    type: v.literal('solve'),
    puzzle: v.picklist(allClassPuzzles(LOCATED)),
    moves: v.pipe(v.array(shortId), v.maxLength(MOST_MOVES), v.readonly()),
  }),
] as const;

const classCommand: v.GenericSchema<unknown, ClassCommand> = v.variant('type', [
  v.strictObject({ type: v.literal('settle'), settings: classSettings }),
  v.strictObject({ type: v.literal('next-meeting'), from: number }),
  v.strictObject({ type: v.literal('count-column'), column, on: v.boolean() }),
  v.strictObject({ type: v.picklist(['lock', 'require-links', 'hold-nights']), on: v.boolean() }),
  v.strictObject({ type: v.literal('end-rehearsal') }),
  v.strictObject({ type: v.literal('keep'), days: v.nullable(v.picklist(KEEP_DAYS)) }),
  v.strictObject({ type: v.literal('seat'), all: v.boolean() }),
  v.strictObject({ type: v.literal('move'), student, place: v.nullable(place) }),
  v.strictObject({ type: v.literal('swap'), students: v.strictTuple([student, student]) }),
  v.strictObject({ type: v.picklist(['remove', 'dismiss']), student }),
  v.strictObject({ type: v.literal('close'), room: code }),
  v.strictObject({ type: v.literal('grade-by'), mark: v.picklist(MARK_KINDS) }),
  v.strictObject({
    type: v.literal('correct-key'),
    meeting: number,
    question: numberOrNone,
    key: shortId,
    keep: v.exactOptional(v.boolean()),
  }),
  v.strictObject({ type: v.literal('keep-lesson'), lesson: soundLesson }),
  v.strictObject({ type: v.literal('drop-lesson'), lesson: lessonId }),
  v.strictObject({
    type: v.literal('assign'),
    lesson: lessonId,
    own: v.boolean(),
    ...assignmentTerms,
  }),
  v.strictObject({ type: v.literal('assign'), task, ...assignmentTerms }),
  v.strictObject({ type: v.literal('show-solution'), on: v.boolean() }),
  v.strictObject({
    type: v.literal('set-assignment'),
    assignment: number,
    open: v.boolean(),
    until: v.nullable(moment),
  }),
  v.strictObject({ type: v.literal('drop-assignment'), assignment: number }),
  v.strictObject({
    type: v.literal('set-steps'),
    steps: planSteps(LOCATED),
    protocol: v.exactOptional(protocolId(LOCATED)),
    replaces: v.exactOptional(v.pipe(v.string(), v.maxLength(16))),
  }),
  v.strictObject({ type: v.literal('go'), from: numberOrNone, to: numberOrNone }),
  v.strictObject({
    type: v.literal('slide'),
    slide: numberOrNone,
    beat: v.exactOptional(v.pipe(numberOrNone, v.maxValue(99))),
  }),
  v.strictObject({ type: v.literal('hold-wall'), scene: v.nullable(v.picklist(WALL_SCENES)) }),
  v.strictObject({ type: v.literal('discuss'), after: numberOrNone }),
  v.strictObject({
    type: v.literal('advance-discussion'),
    discussion: number,
    stage: v.picklist(STAGES),
    skip: v.exactOptional(v.literal(true)),
  }),
  v.strictObject({
    type: v.literal('show-shortlist'),
    after: numberOrNone,
    moment: v.exactOptional(v.nullable(v.pipe(v.string(), v.maxLength(200)))),
  }),
  v.strictObject({ type: v.literal('open-moment') }),
  v.strictObject({ type: v.literal('show-shot'), discussion: number, shot: v.nullable(numberOrNone) }),
  ...roundsCommands(code, protocolId(LOCATED)),
  ...SHEET_COMMANDS,
]);

const studentCommand: v.GenericSchema<unknown, StudentCommand> = v.variant('type', [
  v.strictObject({ type: v.literal('guess'), guess }),
  v.strictObject({ type: v.literal('leave'), keep: v.exactOptional(v.literal(true)) }),
  ...WORK_COMMANDS,
  v.strictObject({ type: v.literal('vote'), discussion: number, option: v.pipe(v.string(), v.maxLength(200)) }),
  HAND_IN,
]);

const cursor: v.GenericSchema<unknown, DebriefCursor> = v.strictObject({
  session,
  seq: numberOrNone,
  at: numberOrNone,
  eyes: v.union([v.literal('all'), seat]),
});

/** A passphrase or a password, as people type it. */
const secretWords = v.pipe(v.string(), v.minLength(1), v.maxLength(200));

const sessions = v.pipe(v.array(session), v.minLength(1), v.maxLength(SESSIONS_AT_ONCE));

/** Says who does homework: a name, or in `as` a personal link or a student's token. */
const WORKER = {
  code,
  assignment: number,
  token,
  name: v.exactOptional(rawName),
  as: v.exactOptional(token),
  identifier,
  namesake,
  /** False: a name that has done homework already is refused, so that the sender can be asked whether it is theirs. */
  returning: v.exactOptional(v.boolean()),
};

/** The request to fork a game: its record up to the moment from which the new game continues. */
export const FORK = v.strictObject({
  name: rawName,
  /** The host's seat in the new game. Null: the host watches. */
  seat: seatOrNone,
  /** The host's token. A retry with the same token after a lost response returns the same room. */
  token,
  text: v.string(),
});

/** Stops at the first fault, because only one is reported. */
export const FIRST_FAULT = { abortEarly: true } as const;

export const REQUESTS = {
  open: v.strictObject({ name: rawName, settings: v.exactOptional(settings) }),
  look: v.strictObject({ code }),
  join: v.strictObject({ code, name: rawName, token: v.exactOptional(token), namesake }),
  enter: v.strictObject({
    code,
    token,
    session: v.nullable(session),
    have: numberOrNone,
    /** The socket also stays in the rooms that it entered before. */
    beside: v.exactOptional(v.boolean()),
  }),
  /** `room`: the target room, if the socket has entered several. */
  act: v.strictObject({ id: commandId, command: gameCommand, room: v.exactOptional(code) }),
  arrange: v.strictObject({ id: commandId, command: roomCommand, room: v.exactOptional(code) }),
  record: v.strictObject({ room: v.exactOptional(code), session: v.exactOptional(session) }),
  openClass: v.strictObject({
    /** Generated by the client. A retry with the same token after a lost response returns the same class. */
    token,
    settings: v.exactOptional(classSettings),
    plan: v.exactOptional(v.union([planSteps(LOCATED), oldSteps])),
    passphrase: v.exactOptional(secretWords),
    rehearsal: v.exactOptional(v.boolean()),
    /** The server's password, if it requires one. */
    password: v.exactOptional(secretWords),
  }),
  attend: v.strictObject({ code, name: rawName, token, identifier, namesake }),
  claim: v.strictObject({ code, name: rawName, token, again: v.boolean(), identifier }),
  answerClaim: v.strictObject({
    claim: v.pipe(v.number(), v.safeInteger(), v.minValue(1)),
    admit: v.boolean(),
    /**
     * The code of a room that belongs to no class. Omitted: the claim is for the class that this socket has entered.
     */
    room: v.exactOptional(code),
  }),
  /** `patches`: an instructor is sent `patch` frames instead of whole views. */
  enterClass: v.strictObject({ code, token, patches: v.exactOptional(v.boolean()) }),
  /** A command from the instructor. */
  teach: v.strictObject({ id: commandId, command: classCommand }),
  /** A command from a student. */
  study: v.strictObject({ id: commandId, command: studentCommand }),
  /** From a student: the rule that repeatedly blocks this student. Null once it no longer does. */
  stuck: v.strictObject({
    on: v.nullable(
      v.strictObject({
        session,
        rule: v.picklist(ALL_RULES.map(({ id }) => id)),
        since: numberOrNone,
      }),
    ),
  }),
  /** Replaces the instructor's link. The old link stops working. */
  relink: v.strictObject({ token }),
  /** Sets or replaces the passphrase of the class. */
  passphrase: v.strictObject({ passphrase: secretWords }),
  /** Recovers a lost link. With the right passphrase, this token becomes the instructor's token. */
  recover: v.strictObject({ code, passphrase: secretWords, token }),
  /** A null name deletes the name in the class and in all its rooms. `key` links to that roster entry. */
  nameStudent: v.strictObject({
    student: v.union([student, person]),
    name: v.nullable(rawName),
    key: v.exactOptional(v.pipe(v.string(), v.maxLength(2000))),
  }),
  roster,
  /** Carries out the command, if there is one, and returns every student's record. */
  records: v.strictObject({ command: v.exactOptional(recordCommand) }),
  /** Every student's personal link. */
  links: v.strictObject({}),
  signIn: v.strictObject({ code, link: token }),
  nudge: v.strictObject({ student }),
  /** A game that was played in this class: its record and, once it is over, its verdict. */
  session: v.strictObject({ session }),
  /** Who broke which rule in games that were played in this class. */
  breaches: v.strictObject({ sessions }),
  /** What each student did in games that were played in this class. */
  deeds: v.strictObject({ sessions }),
  /** Everyone's marks in a meeting or an assignment. */
  marks: v.strictObject({ scope }),
  /** The attempts behind one student's marks. Students may ask only for their own. */
  evidence: v.strictObject({ scope, who: v.union([student, person, record]) }),
  /** The same for a finished attempt at an assigned lesson. `code` is the class's, and `token` the attempt's. */
  attemptEvidence: v.strictObject({ code, token }),
  /** Every student's marks in every meeting and assignment. */
  gradebook: v.strictObject({}),
  /** The sender's own row of the gradebook. */
  ownTerm: v.strictObject({}),
  /** Fetches one of the class's own lessons in full. */
  lesson: v.strictObject({ lesson: lessonId }),
  /** Describes an assignment to anyone who has its link. */
  assignment: v.strictObject({ code, assignment: number, as: v.exactOptional(token) }),
  /** Begins an attempt at an assignment and joins its room. */
  attempt: v.strictObject({ ...WORKER, role: v.union([v.literal('red'), seat]) }),
  /** Begins this person's worksheet at an assignment of questions or puzzles, or continues it. The token then opens it. */
  beginWorksheet: v.strictObject(WORKER),
  /** Carries out the command, if there is one, and returns the worksheet. A command that is sent twice has one effect. */
  worksheet: v.strictObject({
    code,
    assignment: number,
    token,
    command: v.exactOptional(v.variant('type', WORK_COMMANDS)),
  }),
  /** All attempts or worksheets at an assignment. */
  results: v.strictObject({ assignment: number }),
  /** The instructor's notes on the current discussion. */
  discussion: v.strictObject({}),
  /** The moments that the current discussion could be about. */
  shortlist: v.strictObject({}),
  /** All progress sheets that students have uploaded. */
  sheets: v.strictObject({}),
  /** Deletes a finished game, including its record. */
  deleteSession: v.strictObject({ session }),
  /** The presenter's position in the debrief, for the whole class or for this room. Null: nobody presents any more. */
  lead: v.strictObject({ cursor: v.nullable(cursor), room: v.exactOptional(code) }),
  /** Reports whether this viewer follows the presenter. */
  follow: v.strictObject({ stance: v.picklist(STANCES), room: v.exactOptional(code) }),
  /** Fetches the game that is being presented. */
  debrief: v.strictObject({ room: v.exactOptional(code) }),
} as const;

export type RequestName = keyof typeof REQUESTS;
export type Requests = { readonly [Name in RequestName]: v.InferOutput<(typeof REQUESTS)[Name]> };
