/**
 * Attempts at the assignments of a class. Each has its own room, which is reconciled like the class's other rooms. The
 * person plays one role, and bots play the rest. The class scores the finished game from the record and the verdict.
 */
import { marksInScope } from '../../class/marks/scope-marks.ts';
import { countedIn, extensionOf } from '../../class/marks/term-marks.ts';
import type { ClassState, InternalClassCommand } from '../../class/model/class.ts';
import type { Assignment, Attempt, Worksheet } from '../../class/model/homework.ts';
import type { Person } from '../../class/model/people.ts';
import { isPlayed, playedIn } from '../../class/protocol.ts';
import {
  attemptRefusal,
  assignmentIn,
  attemptsAt,
  attemptByToken,
  conceptsFor,
  hasBegun,
  isAssignedTo,
  isRestarted,
  lessonOf,
  attemptToEvict,
  worksheetByToken,
} from '../../class/state/assignments.ts';
import { findClassGame } from '../../class/state/games.ts';
import type { SelfIdentification } from '../../class/students/identify.ts';
import type { StudentRecord } from '../../class/students/records.ts';
import { examOf, type Lesson } from '../../learning/lessons/lesson.ts';
import { roomStream, sessionStream } from '../base/stream-names.ts';
import type { ClassLog } from './class-log.ts';
import type { ClassNames, Newcomer } from './class-names.ts';
import type { ClassRooms } from './class-rooms.ts';
import type { ClassDeps } from './deps.ts';
import type { Room } from '../room/room.ts';
import { readRecord } from '../../engine/judge/judge.ts';
import { hasActed } from '../../learning/lessons/decisions.ts';
import type { LessonRole } from '../../learning/lessons/goals.ts';
import { lessonResultOf } from '../../learning/lessons/result.ts';
import { markScene } from '../../learning/lessons/scene-questions.ts';
import { lessonRoomSettings } from '../../learning/lessons/settings-of.ts';
import { isNamesake } from '../../engine/room/names.ts';
import { nameTakenRefusal, refused, type Refused } from '../../wire/refusal.ts';
import { findBuiltInLesson } from '../../learning/lessons/built-in.ts';
import type { Section } from '../../class/model/sections.ts';

/** Unless `returning` is false, a known name continues that student's work. */
type Named = SelfIdentification & { readonly returning?: boolean };

/** A token's holder is looked up only when the work begins, because it may be revoked until then. */
export type AttemptCaller = Named | { readonly holder: () => Newcomer | Refused };

interface Worker extends Newcomer {
  readonly person: Person;
  readonly extension: number | undefined;
  readonly section: Section | null;
}

export interface AttemptRequest {
  readonly assignment: number;
  readonly caller: AttemptCaller;
  readonly role: LessonRole;
  /** The id of a lesson on the caller's worksheet. */
  readonly lesson?: string | undefined;
  readonly tokenHash: string;
}

/** The lesson that an attempt plays. */
interface AttemptGame {
  readonly lesson: Lesson;
  /** The client doesn't have the lesson, so its texts go into the room's settings. */
  readonly isSent: boolean;
}

export class Attempts {
  readonly #log: ClassLog;
  readonly #names: ClassNames;
  readonly #rooms: ClassRooms;
  readonly #deps: ClassDeps;
  /** Whether `scoreOld` has already looked for attempts that a stopped server left unscored. */
  #looked = false;

  constructor(log: ClassLog, names: ClassNames, rooms: ClassRooms, deps: ClassDeps) {
    this.#log = log;
    this.#names = names;
    this.#rooms = rooms;
    this.#deps = deps;
  }

  /** A retry with the same token, after a lost response, returns the same attempt. */
  async begin(request: AttemptRequest): Promise<Attempt | Refused> {
    const { assignment: number, caller, role, tokenHash: token } = request;
    const { rooms, wallTime } = this.#deps;
    if (attemptByToken(this.#log.state, token) === null) {
      const expected = this.#whoIs(caller, number);
      if ('ok' in expected) return expected;
      const wish = {
        assignment: number,
        person: expected.person,
        role,
        lesson: request.lesson,
        at: wallTime(),
        extension: expected.extension,
        section: expected.section,
      };
      if (attemptRefusal(this.#log.decided, wish) === 'attempts-used') this.#makeRoom(number);
      // Checks in advance, so that a refused request creates no room.
      const reason = attemptRefusal(this.#log.decided, wish);
      const game = this.#gameFor(request, assignmentIn(this.#log.state, number));
      if (reason !== null || game === null) return refused(reason ?? 'unknown-assignment');
      const { link, code } = this.#log.state;
      const { lesson, isSent } = game;
      const settings = lessonRoomSettings(playedIn(this.#deps.protocols, lesson), examOf(lesson), isSent);
      const room = await rooms.open(settings, { code, link, attempt: number });
      // Somebody else may have taken the last free attempt meanwhile.
      if (attemptRefusal(this.#log.decided, wish) === 'attempts-used') this.#makeRoom(number);
      // Somebody else may also have taken the name or the next pseudonym.
      const found = this.#whoIs(caller, number);
      if ('ok' in found) return found;
      const { person } = found;
      const refusal = await this.#start(found, {
        type: 'attempt',
        ...wish,
        person,
        token,
        room: room.code,
      });
      if (refusal !== null) return refusal;
    }
    const attempt = attemptByToken(this.#log.state, token);
    const room = attempt === null ? null : await rooms.find(attempt.room);
    if (attempt === null || room === null) return refused('moved');
    await this.#storeName(attempt, caller);
    // The token may have been revoked meanwhile.
    if (attemptByToken(this.#log.state, token) === null) return refused('bad-token');
    return (await this.#rooms.settleAttempt(room, attempt)) ?? attempt;
  }

  /** Begins or continues a worksheet. A retry with the same token returns the same one. */
  async beginWorksheet({
    assignment,
    caller,
    tokenHash: token,
  }: Omit<AttemptRequest, 'role'>): Promise<Worksheet | Refused> {
    if (worksheetByToken(this.#log.state, assignment, token) === null) {
      const found = this.#whoIs(caller, assignment);
      if ('ok' in found) return found;
      const command = {
        type: 'begin-worksheet',
        assignment,
        person: found.person,
        token,
        at: this.#deps.wallTime(),
        concepts: conceptsFor(this.#log.decided, assignment, found.record),
        extension: found.extension,
        section: found.section,
      } as const;
      const refusal = await this.#start(found, command);
      if (refusal !== null) return refusal;
    }
    const sheet = worksheetByToken(this.#log.state, assignment, token);
    if (sheet !== null) await this.#storeName(sheet, caller);
    return sheet ?? refused('moved');
  }

  /** The pseudonym under which this student does an assignment. Null if they haven't begun it. */
  personIn({ pseudonyms, parts }: StudentRecord, assignment: number): Person | null {
    const { decided } = this.#log;
    const people = pseudonyms.filter((who) => this.#isPerson(who) && hasBegun(decided, assignment, who));
    const [first = null] = people;
    if (people.length < 2) return first;
    const scope = { assignment };
    const { protocols } = this.#deps;
    return (
      countedIn(protocols, decided, scope, marksInScope(protocols, decided, scope), { pseudonyms: people, parts }) ??
      first
    );
  }

  /** The worksheet that this token opens, and whose it is. */
  holderOf(assignment: number, tokenHash: string): (Newcomer & { readonly sheet: Worksheet }) | Refused {
    const sheet = worksheetByToken(this.#log.state, assignment, tokenHash);
    const record = sheet && this.#names.recordOf(sheet.person);
    const name = sheet && this.#names.of(sheet.person);
    // After the instructor has deleted a person's name, that person begins again.
    if (sheet === null || record === null || name === null) return refused('bad-token');
    // After two records are merged, the student may continue only the worksheet that is marked.
    return this.personIn(record, assignment) === sheet.person ? { sheet, record, name } : refused('bad-token');
  }

  /** The assigned lesson, or the one on a worksheet that the request names. */
  #gameFor(request: AttemptRequest, assignment: Assignment | null): AttemptGame | null {
    const set = assignment !== null && 'lesson' in assignment ? assignment : null;
    const lesson = set?.lesson ?? this.#builtIn(request);
    if (lesson === null) return null;
    const homework = playedIn(this.#deps.protocols, lesson).lessonFiles?.asHomework(lesson, request.role) ?? lesson;
    // Pages don't have the built-in lessons of version 1, which stored homework may play.
    return { lesson: homework, isSent: set?.own === true || lesson.scene === undefined };
  }

  #builtIn({ lesson }: Pick<AttemptRequest, 'lesson'>): Lesson | null {
    return lesson === undefined ? null : findBuiltInLesson(this.#deps.protocols, lesson);
  }

  /** Whether this is a homework pseudonym that still has a name. A person whose name was deleted starts over. */
  #isPerson(who: string): boolean {
    return who.startsWith('p') && this.#names.of(who) !== null;
  }

  /** Starts an attempt or a worksheet, and names the person if they are new. */
  async #start(
    worker: Worker,
    command: Extract<InternalClassCommand, { type: 'attempt' | 'begin-worksheet' }>,
  ): Promise<Refused | null> {
    const { person } = worker;
    const before = this.#log.decided;
    const starting = this.#log.record(command);
    const isNew = this.#log.decided !== before && this.#names.recordOf(person) === null;
    if (isNew) this.#names.reserve(person, worker);
    const refusal = await starting;
    if (refusal !== null && isNew) this.#names.release(person);
    return refusal;
  }

  /** A retry runs this too, in case the store failed or the server stopped the first time. */
  async #storeName({ person }: Pick<Attempt, 'person'>, caller: AttemptCaller): Promise<void> {
    if (this.#names.of(person) === null && !this.#log.decided.deleted.has(person)) {
      const found = 'holder' in caller ? caller.holder() : this.#introduced({ ...caller, returning: true });
      if (!('ok' in found)) this.#names.reserve(person, found);
    }
    await this.#names.set(person, this.#names.of(person));
  }

  #whoIs(caller: AttemptCaller, assignment: number): Worker | Refused {
    const found = 'holder' in caller ? caller.holder() : this.#introduced(caller);
    if ('ok' in found) return found;
    const { record } = found;
    if (!isAssignedTo(this.#log.decided, assignment, record)) return refused('not-assigned');
    const isFree = (who: string): boolean => this.#isPerson(who) && !isRestarted(this.#log.decided, assignment, who);
    const person =
      (record && this.personIn(record, assignment)) ??
      this.#names.partOf(found)?.pseudonyms.find(isFree) ??
      `p${this.#log.decided.people + 1}`;
    return {
      ...found,
      person,
      extension: extensionOf(record, assignment),
      section: record && this.#names.sectionOf(record.id),
    };
  }

  #introduced(introduction: Named): Newcomer | Refused {
    const { name, returning = true, namesake = false } = introduction;
    const identity = this.#names.identify(introduction);
    if (identity.is === 'ambiguous') return refused('which-student', { name });
    if (identity.is === 'mistaken') return refused('wrong-identifier');
    const { isListed, isProven, identified } = identity;
    const fits = identified === null ? identity.fits : [identified];
    const hasWorked = ({ pseudonyms }: StudentRecord): boolean => pseudonyms.some((who) => who.startsWith('p'));
    const apart = isListed || undefined;
    if (isProven) return { name, record: fits[0] ?? null };
    if (namesake) return { name, record: fits.find((one) => one.listed !== null && !hasWorked(one)) ?? null, apart };
    const labels = fits.flatMap(({ pseudonyms }) => pseudonyms.flatMap((who) => this.#names.of(who) ?? []));
    const namesakes = [...new Set(labels.filter((label) => isNamesake(label, name)))];
    const isInDoubt = fits.some(hasWorked) || fits.filter(({ pseudonyms }) => pseudonyms.length > 0).length > 1;
    return isInDoubt && !returning ? nameTakenRefusal(name, namesakes) : { name, record: fits[0] ?? null, apart };
  }

  /** Deletes one abandoned attempt, if there is one. */
  #makeRoom(assignment: number): void {
    const { rooms, log } = this.#deps;
    const spare = attemptToEvict(this.#log.decided, assignment, (code) => rooms.running(code)?.idleFor() ?? Infinity);
    if (spare === null || spare.session === null) return;
    const { room, session } = spare;
    this.#log.runInternal({ type: 'erase', session, due: false }, (refusal) => {
      if (refusal !== null) return;
      this.delete({ room, session }).catch((error: unknown) => {
        log.error({ error, room }, 'failed to delete an abandoned attempt');
      });
    });
  }

  /** Deletes the room and the game of an attempt that is no longer in the log. */
  async delete({ room: code, session }: Pick<Attempt, 'room' | 'session'>): Promise<void> {
    const { rooms, store } = this.#deps;
    const room = rooms.running(code);
    if (room !== null) await rooms.handOver(room);
    await store.remove(roomStream(code));
    if (session !== null) await store.remove(sessionStream(session));
  }

  /** Revokes the old link in all attempt rooms. Rooms that are not in memory are updated when they are loaded. */
  rekey(link: string): void {
    for (const { room } of this.#log.state.attempts.values())
      this.#deps.rooms.running(room)?.classControl.rekeyHost(link);
  }

  /** Closes the rooms of attempts to their earlier tokens. Rooms that are not in memory are updated when they are loaded. */
  revoke(before: ClassState): void {
    const { attempts, members } = this.#log.state;
    for (const { room, token } of attempts.values()) {
      if ((before.attempts.get(room)?.token ?? token) === token) continue;
      for (const member of members.get(room)?.keys() ?? [])
        this.#deps.rooms.running(room)?.classControl.rekey(member, token);
    }
  }

  /** Deletes this person's name from the rooms of their attempts. */
  forget(person: Person): void {
    const { store, log, rooms } = this.#deps;
    const { attempts, members } = this.#log.decided;
    for (const { person: whose, room, token } of attempts.values()) {
      if (whose !== person) continue;
      const held = rooms.running(room);
      if (held !== null) held.classControl.rename(token, null);
      for (const member of held === null ? (members.get(room)?.keys() ?? []) : []) {
        store.forgetName(roomStream(room), member).catch((error: unknown) => {
          log.error({ error, room }, 'failed to delete a name');
        });
      }
    }
  }

  async score(room: Room): Promise<void> {
    const { protocols, verdicts, wallTime } = this.#deps;
    const attempt = this.#log.state.attempts.get(room.code);
    const { session, phase, replies } = room.state;
    if (attempt?.result !== null || session === null || phase !== 'over') return;
    const lesson = lessonOf(this.#log.state, attempt) ?? this.#builtIn(attempt);
    const judged = await verdicts.on(session);
    const read = readRecord(protocols.filter(isPlayed), await verdicts.record(session));
    if (lesson === null || judged === null || !read.ok) return;
    const protocol = playedIn(this.#deps.protocols, lesson);
    const answers =
      'scene' in lesson
        ? markScene(protocol, read.record, attempt.role)
        : (protocol.teaching.marking.repliesIn?.(read.record, attempt.role, lesson, replies).marks ?? []);
    const result = {
      ...lessonResultOf(protocol, lesson, attempt.role, judged.verdict, read.record, answers),
      ended: (await verdicts.lastAt(session)) ?? wallTime(),
    };
    this.#log.runInternal({ type: 'score', room: room.code, result });
  }

  /**
   * Older results do not say whether the player made a move, and an attempt without one earns nothing. This adds that
   * fact from the record, if it is still stored. The marks stay as they were given.
   */
  async completeOldResults(assignment: number): Promise<void> {
    const { protocols, verdicts } = this.#deps;
    for (const { room, role, session, result } of attemptsAt(this.#log.state, assignment)) {
      if (result === null || result.acted !== undefined || session === null) continue;
      if (findClassGame(this.#log.state, session) === null) continue;
      // A damaged record must not hide the results of everyone else.
      const read = readRecord(protocols.filter(isPlayed), await verdicts.record(session).catch(() => ''));
      if (!read.ok) continue;
      const completed = { ...result, acted: hasActed(playedIn(protocols, read.record.header), role, read.record) };
      await this.#log.record({ type: 'score', room, result: completed });
    }
  }

  /** Scores the attempts whose games ended without a recorded result. */
  async scoreOld(): Promise<void> {
    if (this.#looked) return;
    this.#looked = true;
    const { rooms, verdicts, log } = this.#deps;
    const { unscored, attempts } = this.#log.state;
    for (const room of unscored.keys()) {
      const session = attempts.get(room)?.session;
      if (session === undefined || rooms.running(room) !== null) continue;
      // Loading a room notifies its class, which scores it. An abandoned room is not loaded.
      const over = session === null || (await verdicts.isOver(session));
      const read = over ? rooms.find(room) : null;
      await read?.catch((error: unknown) => {
        log.error({ error, room }, 'failed to load the room for an attempt');
      });
    }
  }
}
