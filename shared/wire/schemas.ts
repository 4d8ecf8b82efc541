/** Schemas for all client requests. One unknown key or wrong value refuses the whole request. */
import * as v from 'valibot';
import type { StudentCommand } from '../class/meetings/types.ts';
import type { RoomCommand } from '../engine/room/commands.ts';
import { isEngineCommand, type Move } from '../engine/game/commands.ts';
import { checkFields, letterId, durationSchema, number, wholeNumber, seat } from '../engine/game/schemas.ts';
import { lessonId, MAX_QUESTIONS } from '../learning/lessons/schema.ts';
import { MAX_ARMIES } from '../engine/game/seats.ts';
import { JOIN_CODE_PATTERN, normalizeCode } from '../engine/room/typed-text.ts';
import { anySettingsSchema, type SettingsSchema } from '../engine/room/settings-schema.ts';
import { SPEEDS } from '../engine/room/settings.ts';
import { agendaSchema } from '../class/meetings/steps/table.ts';
import { SESSIONS_AT_ONCE } from '../class/marks/games/activity-by-person.ts';
import { FOLLOWER_STATES, LONGEST_PACKED_LINE, PICTURE_MODES, type DebriefCursor } from './debrief.ts';
import {
  columnIdSchema,
  identifier,
  namesake,
  person,
  rawName,
  rawReason,
  reasonText,
  record,
  recordCommand,
  rosterSchema,
  student,
  studentKey,
  unclearCommand,
  uploadCommand,
} from './student-schemas.ts';
import { REACTIONS } from '../engine/room/events.ts';
import { classSchemas, meetingKeySchema } from './class-schemas.ts';
import { isPlayable, type BaseProtocols } from '../full-protocol.ts';
import { COLLEAGUE_ID, COLLEAGUE_ROLES } from '../class/people/team.ts';
import { HINT_NOTE_LENGTH } from './class-view.ts';
import { momentSchema } from '../class/meetings/steps/step-rules.ts';

const member = v.pipe(v.string(), v.regex(/^m[1-9]\d{0,8}$/));

/** The room's code as people type it: case, width, spaces and hyphens do not count. */
export const code = v.pipe(v.string(), v.maxLength(20), v.transform(normalizeCode), v.regex(JOIN_CODE_PATTERN));
export const token = v.pipe(v.string(), v.regex(/^[\w-]{32}$/));
export const sessionIdSchema = v.pipe(v.string(), v.maxLength(40));
/** Chosen by the client and unique among its commands. A command that is sent twice has one effect. */
const commandId = v.pipe(v.string(), v.regex(/^[\w-]{8,40}$/));

/** What was on the sender's screen: the room's current or last game, and how many events of their own log of it. */
const seen = v.strictObject({ session: v.nullable(sessionIdSchema), have: v.exactOptional(wholeNumber) });
export type LastSeen = v.InferOutput<typeof seen>;

/** `room`: the target room, if the socket has entered several. */
const TO_ROOM = { room: v.exactOptional(code), seen: v.exactOptional(seen) };

const word = v.pipe(v.string(), v.regex(/^[\w-]{1,60}$/));
const facts = v.pipe(v.record(word, v.union([v.pipe(v.string(), v.maxLength(200)), v.number()])), v.maxEntries(20));
const warning = v.strictObject({ sentence: word, facts, isMistake: v.boolean(), blocks: v.boolean() });

const messenger = { letter: letterId, copy: number };

export const ENGINE_COMMANDS = v.variant('type', [
  v.strictObject({
    type: v.literal('choose'),
    step: wholeNumber,
    option: v.nullable(v.pipe(v.string(), v.maxLength(40))),
  }),
  v.strictObject({ type: v.picklist(['capture', 'hold', 'release', 'copy']), ...messenger }),
  v.strictObject({ type: v.literal('delay'), ...messenger, by: durationSchema }),
  v.strictObject({ type: v.picklist(['raid', 'recover']), seat }),
  v.strictObject({ type: v.picklist(['pause', 'resume', 'end']) }),
  v.strictObject({ type: v.literal('dawn'), within: durationSchema }),
]);

/** Only the room knows its protocol, so the room validates the rest of a move. */
const move = v.custom<Move>((input) => typeof (input as Partial<Move> | null | undefined)?.type === 'string');

/** The second schema always fails, and says that the type is at fault. */
const stoppedMove = v.lazy((input) =>
  move.check(input) ? move : v.looseObject({ type: v.string() }),
) as v.GenericSchema<unknown, Move>;

const seats = v.pipe(v.array(seat), v.maxLength(2 * MAX_ARMIES));

const gameCommand: v.GenericSchema<unknown, WireCommand> = v.lazy((input) =>
  move.check(input) && !isEngineCommand(input as Move) ? move : ENGINE_COMMANDS,
);

/** The game commands that players, hosts and the red army may send. The clock, the room and the director do not use the wire. */
export type WireCommand = Move | v.InferOutput<typeof ENGINE_COMMANDS>;

const roomCommand = (settings: SettingsSchema): v.GenericSchema<unknown, RoomCommand> =>
  v.variant('type', [
    v.strictObject({
      type: v.literal('sit'),
      seat: v.union([v.picklist(['any', 'needed']), seat]),
      program: v.exactOptional(v.literal(true)),
    }),
    /** `end-match` ends a match between its turns, without those who have yet to command. */
    v.strictObject({
      type: v.picklist(['command', 'stand', 'leave', 'fill', 'release', 'take-over', 'end-match']),
    }),
    v.strictObject({
      type: v.literal('start'),
      /** The players first change roles. Programs keep their seats. */
      swap: v.exactOptional(v.literal(true)),
      /** Counts down first, unless everybody else is ready. A `settle` or a restart of the server cancels the countdown. */
      notice: v.exactOptional(v.literal(true)),
      /** Who commands the red army, in a room with the setting `versus`. Null gives it back to the server. */
      red: v.exactOptional(v.nullable(member)),
    }),
    /** `again`: the host wants to repeat the night in the same seats, while `campaign.again` offers that. */
    v.strictObject({ type: v.literal('ready'), on: v.boolean(), again: v.exactOptional(v.literal(true)) }),
    /** A general's one guess in a battle at whether this time will be chosen. It is no part of the game or its record. */
    v.strictObject({
      type: v.literal('predict'),
      value: v.pipe(v.string(), v.regex(/^\d\d:\d\d$/)),
      stands: v.boolean(),
    }),
    v.strictObject({ type: v.literal('react'), with: v.picklist(REACTIONS) }),
    v.strictObject({ type: v.literal('bot'), seat, on: v.boolean() }),
    v.strictObject({ type: v.literal('remove'), member }),
    v.strictObject({ type: v.literal('settle'), settings }),
    /** Reports a move that the page's referee has stopped, which the server judges as the player's first attempt. */
    v.strictObject({ type: v.literal('stopped'), command: stoppedMove }),
    /** Reports a hint for the answer to letter `re`, or else for the next move. It must arrive before that move. */
    v.strictObject({ type: v.literal('helped'), re: v.nullable(letterId) }),
    v.strictObject({ type: v.literal('speed'), speed: v.picklist(SPEEDS) }),
    /** Answers a question of a version-1 lesson in homework. Null means "cannot tell". Only the first answer counts. */
    v.strictObject({
      type: v.literal('reply'),
      question: v.pipe(wholeNumber, v.maxValue(MAX_QUESTIONS - 1)),
      answer: v.nullable(v.lazy((input) => (Array.isArray(input) ? seats : v.boolean()))),
    }),
  ]);

const meetingScope = v.strictObject({ meeting: number });
const assignmentScope = v.strictObject({ assignment: number });
// Unlike a union, this reports which field is wrong.
const scope = v.lazy((input) => ('assignment' in Object(input) ? assignmentScope : meetingScope));
const seatOrNone = v.nullable(seat);
const cursor: v.GenericSchema<unknown, DebriefCursor> = v.strictObject({
  session: sessionIdSchema,
  seq: wholeNumber,
  at: wholeNumber,
  eyes: v.union([v.literal('all'), seat]),
  picture: v.exactOptional(v.picklist(PICTURE_MODES)),
  line: v.exactOptional(
    v.strictObject({
      packed: v.pipe(v.string(), v.maxLength(LONGEST_PACKED_LINE), v.regex(/^[\w-]+$/)),
      seq: wholeNumber,
      at: wholeNumber,
      hidesFuture: v.exactOptional(v.literal(true)),
    }),
  ),
});

const secretWords = v.pipe(v.string(), v.minLength(1), v.maxLength(200));

const sessions = v.pipe(v.array(sessionIdSchema), v.minLength(1), v.maxLength(SESSIONS_AT_ONCE));

const claim = v.pipe(v.number(), v.safeInteger(), v.minValue(1));
/** As it was typed. `tidyPin` reads it. */
const pin = v.pipe(v.string(), v.maxLength(100));

/** The request to fork a game: its record up to the moment from which the new game continues. */
export const FORK_REQUEST = v.strictObject({
  name: rawName,
  /** The host's seat in the new game. Null: the host watches. */
  seat: seatOrNone,
  /** The host's token. A retry with the same token after a lost response returns the same room. */
  token,
  text: v.string(),
  /** The new game is a battle, which ends by itself. */
  battle: v.exactOptional(v.literal(true)),
});

/** `data`: a PNG or JPEG file, in base64. */
export const PICTURE_UPLOAD = v.strictObject({ code, token, data: v.string() });

const colleague = v.pipe(v.string(), v.regex(COLLEAGUE_ID));
const position = {
  name: rawName,
  role: v.picklist(COLLEAGUE_ROLES),
  sections: v.nullable(v.pipe(v.array(rawName), v.minLength(1), v.maxLength(100), v.readonly())),
};

const teamCommand = v.pipe(
  v.variant('type', [
    v.strictObject({ type: v.literal('invite'), token, ...position }),
    v.strictObject({ type: v.literal('change'), colleague, ...position }),
    v.strictObject({ type: v.literal('relink'), colleague, token }),
    /** `forget` also deletes the name. */
    v.strictObject({ type: v.picklist(['revoke', 'forget']), colleague }),
  ]),
  // Only an assistant can be limited to sections.
  checkFields((command) =>
    'role' in command && command.role === 'co-instructor' && command.sections !== null ? ['sections'] : null,
  ),
);

/** A flow or a proof of campus sign-in, which only the server can read. */
const sealed = v.pipe(v.string(), v.maxLength(32_000));

/** What vouches for a student: the secret of their personal link, or the proof of a campus sign-in or of a launch. */
const voucher = v.variant('kind', [
  v.strictObject({ kind: v.literal('link'), secret: token }),
  v.strictObject({ kind: v.picklist(['account', 'launch']), secret: sealed }),
]);

const account = v.pipe(v.string(), v.regex(/^[\w-]{43}$/));

const waitingCommand = v.variant('type', [
  /** `replace`: if the student has another account, their link is replaced, which unties that one. */
  v.strictObject({ type: v.literal('match'), person: account, record, replace: v.exactOptional(v.boolean()) }),
  /** `add` makes them a student off the roster. */
  v.strictObject({ type: v.picklist(['add', 'decline']), person: account }),
]);

const hint = v.pipe(v.string(), v.maxLength(4000));

const courseCommand = v.variant('type', [
  /** Connects the course of this launch, and ties its teacher's account to the owner. */
  v.strictObject({ type: v.literal('connect'), proof: sealed }),
  v.strictObject({ type: v.literal('disconnect') }),
  /** The address at which students find the class in the course. Null removes it. */
  v.strictObject({ type: v.literal('set-address'), address: v.nullable(v.pipe(v.string(), v.maxLength(2000))) }),
  /** `as`: a role for a new colleague, or the member of the team whom the teacher is. */
  v.strictObject({
    type: v.literal('approve'),
    person: account,
    as: v.union([v.picklist([...COLLEAGUE_ROLES, 'owner']), colleague]),
  }),
  v.strictObject({ type: v.literal('decline'), person: account }),
]);

/** Stops at the first fault, because only one is reported. */
export const FIRST_FAULT = { abortEarly: true } as const;

/** Build these once for each server. */
export function requestSchemas(protocols: BaseProtocols) {
  const settings = anySettingsSchema(protocols.filter(isPlayable));
  const { classSettings, classCommand, studentCommands, worksheetCommands, puzzleMoves } = classSchemas(
    protocols,
    code,
  );
  const studentCommand: v.GenericSchema<unknown, StudentCommand> = v.variant('type', studentCommands);
  const rules = protocols.flatMap(({ outline }) => outline.rules.map(({ id }) => id));
  return {
    open: v.strictObject({ name: rawName, settings: v.exactOptional(settings) }),
    look: v.strictObject({ code }),
    join: v.strictObject({ code, name: rawName, token: v.exactOptional(token), namesake }),
    enter: v.strictObject({
      code,
      token,
      session: v.nullable(sessionIdSchema),
      have: wholeNumber,
      /** The socket also stays in the rooms that it entered before. */
      beside: v.exactOptional(v.boolean()),
      /** False: the client needs only the room's views, and is sent nothing of the game's log. */
      log: v.exactOptional(v.boolean()),
    }),
    act: v.strictObject({ id: commandId, command: gameCommand, ...TO_ROOM }),
    arrange: v.strictObject({ id: commandId, command: roomCommand(settings), ...TO_ROOM }),
    record: v.strictObject({ room: v.exactOptional(code), session: v.exactOptional(sessionIdSchema) }),
    /** The verdict, for the player whom a scene is asking, once only questions about other games are left. */
    ending: v.strictObject({ room: v.exactOptional(code) }),
    openClass: v.strictObject({
      /** Generated by the client. A retry with the same token after a lost response returns the same class. */
      token,
      settings: v.exactOptional(classSettings),
      plan: v.exactOptional(agendaSchema(protocols)),
      passphrase: v.exactOptional(secretWords),
      rehearsal: v.exactOptional(v.boolean()),
      /** Opens the demonstration, in this language: a rehearsal with a past, which has its own settings and agenda. */
      demo: v.exactOptional(v.picklist(['en', 'zh'])),
      /** The server's password, if it requires one. */
      password: v.exactOptional(secretWords),
      /** From `finishSignIn`. The class is tied to that account. */
      proof: v.exactOptional(sealed),
      /** Without this, a proof that has expired starts a class that isn't tied. */
      mustTie: v.exactOptional(v.boolean()),
    }),
    /**
     * Signs the browser with this token in under a name. The token then serves for the class, its rooms and its homework. Sent
     * without a PIN, it is refused with `choose-pin` or `enter-pin`, which ask for `newPin` and `pin`. `namesake`: the sender is
     * a separate student with this name. `fromHome`: they have come for homework, and aren't present until they enter the class.
     */
    attend: v.strictObject({
      code,
      token,
      name: rawName,
      identifier,
      namesake,
      pin: v.exactOptional(pin),
      newPin: v.exactOptional(pin),
      fromHome: v.exactOptional(v.boolean()),
    }),
    /** Signs out the student's other browsers, except those that came by link or account. */
    setPin: v.strictObject({ code, token, pin }),
    /** Says that the browser has joined under the wrong name. Its student is deleted if they have done nothing. */
    dropName: v.strictObject({ code, token }),
    /** Asks a room's host for admission. */
    claim: v.strictObject({ code, name: rawName, token, again: v.boolean() }),
    /** `room`: the code of a room that belongs to no class. */
    answerClaim: v.strictObject({ claim, admit: v.boolean(), room: code }),
    /**
     * `patches`: an instructor is sent `patch` frames instead of whole views. `attended`: the student didn't ask to enter,
     * so this counts as attending only the meeting with that number. 0 is no meeting. `sitIn`: they attend even if it
     * is held for another section.
     */
    enterClass: v.strictObject({
      code,
      token,
      patches: v.exactOptional(v.boolean()),
      /** From a dashboard or a projector: it takes patches, `bundle` frames and packed responses. */
      lean: v.exactOptional(v.boolean()),
      sitIn: v.exactOptional(v.boolean()),
      attended: v.exactOptional(v.pipe(v.number(), v.safeInteger(), v.minValue(0))),
    }),
    /** A command from the instructor. `step`: the id of the only step at which it applies. */
    teach: v.strictObject({
      id: commandId,
      command: classCommand,
      step: v.exactOptional(v.pipe(v.string(), v.maxLength(100))),
    }),
    study: v.strictObject({ id: commandId, command: studentCommand }),
    /** From a student: the position on their board in the meeting's puzzle. It isn't stored, so the page keeps repeating it. */
    puzzleProgress: v.strictObject({ ...puzzleMoves, lost: v.boolean(), hinted: v.boolean() }),
    /** The attempts at that puzzle which have changed since a revision. */
    puzzleAttempts: v.strictObject({ since: v.exactOptional(v.pipe(v.number(), v.safeInteger(), v.minValue(0))) }),
    /** From a student: the rule that repeatedly blocks this student. Null once it no longer does. */
    stuck: v.strictObject({
      on: v.nullable(
        v.strictObject({
          session: sessionIdSchema,
          rule: v.picklist(rules),
          since: wholeNumber,
          warning: v.exactOptional(warning),
        }),
      ),
      screen: v.exactOptional(
        v.strictObject({
          session: sessionIdSchema,
          warning: v.exactOptional(warning),
          hint: v.exactOptional(v.strictObject({ words: v.pipe(v.string(), v.maxLength(600)), isSent: v.boolean() })),
        }),
      ),
    }),
    /** Replaces the instructor's link. The old link stops working. */
    relink: v.strictObject({ token }),
    team: v.strictObject({ command: teamCommand }),
    /** `code` confirms which class is meant. */
    deleteClass: v.strictObject({ code }),
    /** Also revokes every token that an earlier passphrase let in, apart from the sender's. */
    passphrase: v.strictObject({ passphrase: secretWords }),
    /** With the right passphrase, this token becomes one of the instructor's tokens. */
    recover: v.strictObject({ code, passphrase: secretWords, token }),
    /** Signs out a student's browser, or a teacher's that `recover` or a launch let in. Any other token stays as it is. */
    revokeToken: v.strictObject({ code, token }),
    /** A null name deletes the name in the class and in all its rooms. `key` links to that roster entry. */
    nameStudent: v.strictObject({
      student: v.union([student, person]),
      name: v.nullable(rawName),
      key: v.exactOptional(studentKey),
    }),
    roster: rosterSchema,
    /** Carries out the command, if there is one, and returns every student's record. */
    records: v.strictObject({ command: v.exactOptional(recordCommand) }),
    /** Carries out the command, if there is one, and returns the students who may be somebody else. */
    unclear: v.strictObject({ command: v.exactOptional(unclearCommand) }),
    /** The columns in which a merge of these students would have to choose a try. */
    mergeTries: v.strictObject({ from: record, into: record }),
    /** Who has changed a cell of the gradebook, and when. */
    markHistory: v.strictObject({ record, column: columnIdSchema }),
    meeting: v.strictObject({ meeting: meetingKeySchema }),
    links: v.strictObject({}),
    /** Signs the browser with this token in as the student for whom `by` vouches, and verifies that student. */
    signIn: v.strictObject({
      code,
      token,
      by: voucher,
      /** Only says who that student is. */
      preview: v.exactOptional(v.literal(true)),
      /** Whether the work that was done under their name is theirs. */
      mine: v.exactOptional(v.boolean()),
      /** The account is already waiting for the instructor. */
      again: v.exactOptional(v.boolean()),
    }),
    /** Begins campus sign-in, which returns to the URL `to`. With `fresh`, the provider makes the user log in again. */
    beginSignIn: v.strictObject({ to: v.pipe(v.string(), v.maxLength(2000)), fresh: v.exactOptional(v.boolean()) }),
    /** `response`: the query with which the provider sent the browser back. */
    finishSignIn: v.strictObject({ flow: sealed, response: v.pipe(v.string(), v.maxLength(16_000)) }),
    /** The classes that an account is tied to as a member of the teaching team. */
    accountClasses: v.strictObject({ proof: sealed }),
    /** Ties the account in `proof`, if there is one, to the sender's link, and returns all accounts that are tied to it. */
    tieAccount: v.strictObject({ proof: v.exactOptional(sealed) }),
    /** Carries out the command, if there is one, and returns the accounts that wait to be matched. */
    waitingAccounts: v.strictObject({ command: v.exactOptional(waitingCommand) }),
    /** Begins a launch from an LMS, with the parameters of its login request. */
    beginLaunch: v.strictObject({
      issuer: hint,
      loginHint: hint,
      clientId: v.exactOptional(hint),
      messageHint: v.exactOptional(hint),
    }),
    /** `state` and `idToken` are what the LMS has posted. */
    finishLaunch: v.strictObject({ flow: token, state: hint, idToken: sealed }),
    /** For a teacher's launch. `again`: the sender is already waiting. `token`: the one that their browser has for this class. */
    enterCourse: v.strictObject({
      code,
      proof: sealed,
      again: v.exactOptional(v.boolean()),
      token: v.exactOptional(token),
    }),
    /** Carries out the command, if there is one, and returns the teachers who wait. */
    course: v.strictObject({ command: v.exactOptional(courseCommand) }),
    courseRoster: v.strictObject({}),
    /** `again`: marks that haven't changed are sent too. `seen`: the digest of the preview. */
    previewGrades: v.strictObject({ again: v.boolean() }),
    sendGrades: v.strictObject({ again: v.boolean(), seen: hint }),
    sentGrades: v.strictObject({}),
    nudge: v.strictObject({ student }),
    /** Asks the student's page to show a hint, which affects no mark. `after` is the game's last `seq`. */
    hint: v.strictObject({
      student,
      note: v.exactOptional(v.pipe(v.string(), v.trim(), v.maxLength(HINT_NOTE_LENGTH))),
      noteOnly: v.exactOptional(v.literal(true)),
      after: v.exactOptional(wholeNumber),
    }),
    /** A game that was played in this class: its record and, once it is over, its verdict. */
    session: v.strictObject({
      session: sessionIdSchema,
      unjudged: v.exactOptional(v.literal(true)),
      review: v.exactOptional(v.boolean()),
    }),
    /** Who broke which rule in games that were played in this class. */
    breaches: v.strictObject({ sessions }),
    /** What each student did in games that were played in this class. */
    deeds: v.strictObject({ sessions }),
    marks: v.strictObject({ scope }),
    /** Where each student stands on each concept, after this meeting and its homework. Without a scope, where they stand now. */
    standings: v.strictObject({
      scope: v.exactOptional(scope),
      section: v.exactOptional(rawName),
      /** Leaves out sections that have yet to meet, and answers to sealed questions, which the choice of practice would give away. */
      forPractice: v.exactOptional(v.boolean()),
    }),
    /** How many students had each standing, week by week. */
    trend: v.strictObject({ section: v.exactOptional(rawName) }),
    /** Where one student stands, with the attempts behind it. */
    studentWork: v.strictObject({ record, scope: v.exactOptional(scope) }),
    /** The attempts behind one student's marks. Students may ask only for their own. */
    evidence: v.strictObject({ scope, who: v.union([student, person, record]) }),
    /** The same for the student's finished attempt at an assigned lesson, in this room. */
    attemptEvidence: v.strictObject({ code, token, room: code }),
    gradebook: v.strictObject({}),
    /** The progress sheets that an earlier release stored. */
    sheets: v.strictObject({}),
    /** Adds, changes or removes a column of uploaded marks. */
    uploads: v.strictObject({ command: uploadCommand }),
    /** The sender's own row of the gradebook. */
    ownTerm: v.strictObject({}),
    lesson: v.strictObject({ lesson: lessonId }),
    draft: v.strictObject({ draft: number }),
    /** Fetches a part of everything that was prepared for the class, counting from 0. */
    material: v.strictObject({ part: wholeNumber }),
    /** Describes an assignment to anyone who has its link. */
    assignment: v.strictObject({ code, assignment: number, as: v.exactOptional(token) }),
    /** Resumes the student's unfinished attempt at an assignment, or at this `lesson` of their worksheet, or else begins one. */
    attempt: v.strictObject({
      code,
      assignment: number,
      token,
      role: v.union([v.literal('red'), seat]),
      lesson: v.exactOptional(lessonId),
    }),
    /** Begins the student's worksheet at an assignment of questions or puzzles, unless they have one. */
    beginWorksheet: v.strictObject({ code, assignment: number, token }),
    /** Carries out the command, if there is one, and returns the worksheet. A command that is sent twice has one effect. */
    worksheet: v.strictObject({
      code,
      assignment: number,
      token,
      command: v.exactOptional(v.variant('type', worksheetCommands)),
    }),
    results: v.strictObject({ assignment: number }),
    /** The instructor's notes on the current discussion. With `others`, also those on the meeting's other votes. */
    discussion: v.strictObject({ others: v.exactOptional(v.boolean()) }),
    /** From a student: the line that goes with their second vote. An empty `text` withdraws it. */
    reason: v.strictObject({ discussion: number, text: reasonText }),
    /** Puts a student's reason on the projector, as the instructor read it. Null takes it off. */
    showReason: v.strictObject({
      discussion: number,
      student,
      line: v.nullable(v.strictObject({ option: rawName, text: rawReason })),
    }),
    /** Everyone's answers in the current meeting's exit ticket. With `cell`, also one student's question in one column. */
    ticketAnswers: v.strictObject({
      cell: v.exactOptional(v.strictObject({ student, column: v.pipe(v.number(), v.safeInteger(), v.minValue(0)) })),
    }),
    /** The moments that the current discussion could be about, or else the question that a debrief would ask on `moment`. */
    shortlist: v.strictObject({ moment: v.exactOptional(momentSchema) }),
    /** How each meeting's games ended. A sitting counts from its wrap-up. */
    gameResults: v.strictObject({}),
    /** The recap of one of a meeting's sittings: by default, the latest. */
    recap: v.strictObject({ meeting: number, sitting: v.exactOptional(number) }),
    /** Deletes a finished game with its record and, if it was an attempt, its result. */
    deleteSession: v.strictObject({ session: sessionIdSchema }),
    /** The presenter's position in the debrief, for the whole class or for this room. Null: nobody presents any more. */
    lead: v.strictObject({ cursor: v.nullable(cursor), room: v.exactOptional(code) }),
    follow: v.strictObject({ stance: v.picklist(FOLLOWER_STATES), room: v.exactOptional(code) }),
    /** The record of the game that is being presented. With `putRight`, that of the game which a debrief shows put right. */
    debrief: v.strictObject({ room: v.exactOptional(code), putRight: v.exactOptional(v.literal(true)) }),
  } as const;
}

type Schemas = ReturnType<typeof requestSchemas>;
export type RequestName = keyof Schemas;
export type Requests = { readonly [Name in RequestName]: v.InferOutput<Schemas[Name]> };
/** Typed by request name, so that a validated payload has that request's type. */
export type RequestSchemas = { readonly [Name in RequestName]: v.GenericSchema<unknown, Requests[Name]> };
