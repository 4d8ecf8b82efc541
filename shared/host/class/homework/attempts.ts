/**
 * Attempts at the assignments of a class. Each has its own room, which is reconciled like the class's other rooms. The
 * person plays one role, and bots play the rest. The class scores the finished game from the record and the verdict.
 */
import type { Assignment, Attempt, AttemptStart } from '#shared/class/homework/homework.ts';
import type { Person } from '#shared/class/base/people.ts';
import { isPlayed, playedIn } from '#shared/class/base/protocol.ts';
import { assignmentIn } from '#shared/class/homework/assignments.ts';
import { conceptsFor } from '#shared/class/homework/assignees.ts';
import {
  attemptRefusal,
  attemptsAt,
  attemptToEvict,
  hasBegun,
  lastAttempt,
  lessonOf,
} from '#shared/class/homework/attempts.ts';
import type { HomeworkState } from '#shared/class/homework/types.ts';
import { findClassGame } from '#shared/class/meetings/rooms/games.ts';
import { examOf, type Lesson } from '#shared/learning/lessons/lesson.ts';
import { roomStream, sessionStream } from '../../base/stream-names.ts';
import type { ClassRooms } from '../meetings/rooms.ts';
import type { ClassDeps } from '../base/deps.ts';
import type { Room } from '../../room/room.ts';
import { readRecord } from '#shared/engine/judge/judge.ts';
import { hasActed } from '#shared/learning/lessons/decisions.ts';
import type { LessonRole } from '#shared/learning/lessons/goals.ts';
import { lessonResultOf } from '#shared/learning/lessons/result.ts';
import { markScene } from '#shared/learning/lessons/scene-questions.ts';
import { lessonRoomSettings } from '#shared/learning/lessons/settings-of.ts';
import { refused, type Refused } from '#shared/wire/refusal.ts';
import { findBuiltInLesson } from '#shared/learning/lessons/built-in.ts';
import { isVerified, type StudentRecord } from '#shared/class/people/records/records.ts';
import type { HomeworkIdentities, HomeworkIdentity, WorkRequest } from './identities.ts';
import type { PersonalData } from '../people/personal-data.ts';
import type { HomeworkLog } from './types.ts';

export interface AttemptRequest extends WorkRequest {
  readonly role: LessonRole;
  /** The id of a lesson on the caller's worksheet. */
  readonly lesson?: string | undefined;
}

/** The lesson that an attempt plays. */
interface AttemptGame {
  readonly lesson: Lesson;
  /** The client doesn't have the lesson, so its texts go into the room's settings. */
  readonly isSent: boolean;
}

/** A full assignment still takes such a student. */
const isExpected = (record: StudentRecord): boolean => record.listed !== null || isVerified(record);

/** Whether the game was deleted before it had ended, so that the attempt can't be continued. */
export const isLost = (state: HomeworkState, { session, result }: Attempt): boolean =>
  result === null && session !== null && findClassGame(state, session) === null;

export class Attempts {
  readonly #log: HomeworkLog;
  readonly #personalData: PersonalData;
  readonly #rooms: ClassRooms;
  readonly #identities: HomeworkIdentities;
  readonly #deps: ClassDeps;
  /** Whether `scoreOld` has already looked for attempts that a stopped server left unscored. */
  #looked = false;

  constructor(
    log: HomeworkLog,
    personalData: PersonalData,
    rooms: ClassRooms,
    identities: HomeworkIdentities,
    deps: ClassDeps,
  ) {
    this.#log = log;
    this.#personalData = personalData;
    this.#rooms = rooms;
    this.#identities = identities;
    this.#deps = deps;
  }

  /** The student's unfinished attempt, which a retry after a lost response gets too. Null if they may begin another. */
  async resume(request: AttemptRequest): Promise<Attempt | Refused | null> {
    const found = this.#identities.find(request);
    if ('ok' in found) return found;
    const { decided } = this.#log;
    if (assignmentIn(decided, request.assignment) === null) return refused('unknown-assignment');
    const attempt = lastAttempt(decided, request.assignment, found.person, request.lesson);
    if (attempt?.result !== null || isLost(decided, attempt)) return null;
    const room = await this.#deps.rooms.find(attempt.room);
    if (room === null || room.state.phase === 'over') return null;
    const refusal = await new Promise<Refused | null>((resolve) => this.#log.writer.wait(resolve));
    return refusal ?? this.#enter(room, attempt);
  }

  /** Begins an attempt, unless the student has an unfinished one by the time its room is ready. */
  async begin(request: AttemptRequest): Promise<Attempt | Refused> {
    const { assignment: number, role } = request;
    const { rooms, wallTime, ids } = this.#deps;
    const asked = { assignment: number, role, lesson: request.lesson, at: wallTime() };
    const wishOf = ({ person, terms, record }: HomeworkIdentity) => ({
      ...asked,
      ...terms,
      person,
      isExpected: isExpected(record) && !hasBegun(this.#log.decided, number, person),
    });
    const expected = this.#identities.find(request);
    if ('ok' in expected) return expected;
    const last = lastAttempt(this.#log.decided, number, expected.person, request.lesson);
    const resumed = await this.resume(request);
    if (resumed !== null) return resumed;
    if (request.lesson !== undefined && !this.#log.decided.worksheets.get(number)?.has(expected.person))
      return refused('no-worksheet');
    // Checks in advance, so that a refused request creates no room.
    const reason = this.#refusalAfterMakingRoom(wishOf(expected));
    const game = this.#gameFor(request, assignmentIn(this.#log.state, number));
    if (reason !== null || game === null) return refused(reason ?? 'unknown-assignment');
    const { ownerTokenHash, code } = this.#log.state;
    const { lesson, isSent } = game;
    const settings = lessonRoomSettings(playedIn(this.#deps.protocols, lesson), examOf(lesson), isSent);
    const room = await rooms.open(settings, { code, link: ownerTokenHash, attempt: number });
    // Meanwhile, somebody else may have taken the next pseudonym, or another of the student's browsers may have begun.
    const found = this.#identities.find(request);
    if ('ok' in found) return found;
    if (lastAttempt(this.#log.decided, number, found.person, request.lesson)?.room !== last?.room)
      return (await this.resume(request)) ?? refused('moved');
    this.#refusalAfterMakingRoom(wishOf(found));
    const command = { type: 'attempt', ...wishOf(found), token: ids.session(), room: room.code } as const;
    const refusal = await this.#identities.start(found, command);
    const attempt = this.#log.state.attempts.get(room.code);
    return refusal ?? (attempt === undefined ? refused('moved') : this.#enter(room, attempt));
  }

  async #enter(room: Room, attempt: Attempt): Promise<Attempt | Refused> {
    await this.#identities.storeName(attempt.person);
    return (await this.settle(room, attempt)) ?? attempt;
  }

  #refusalAfterMakingRoom(wish: AttemptStart): ReturnType<typeof attemptRefusal> {
    if (attemptRefusal(this.#log.decided, wish) === 'attempts-used') this.#makeRoom(wish.assignment);
    return attemptRefusal(this.#log.decided, wish);
  }

  /** Does nothing if the student has a worksheet. */
  async beginWorksheet(request: WorkRequest): Promise<Refused | null> {
    const found = this.#identities.find(request);
    if ('ok' in found) return found;
    const { assignment } = request;
    const { person, record, terms } = found;
    const refusal = await this.#identities.start(found, {
      type: 'begin-worksheet',
      assignment,
      person,
      isExpected: isExpected(record),
      at: this.#deps.wallTime(),
      concepts: conceptsFor(this.#log.decided, assignment, record),
      ...terms,
    });
    if (refusal === null) await this.#identities.storeName(person);
    return refusal;
  }

  /** Reconciles the room with the attempt, and starts its game once everyone is there. */
  async settle(room: Room, { person, token, role }: Attempt): Promise<Refused | null> {
    room.classControl.rekeyHost(this.#log.state.ownerTokenHash);
    for (const member of this.#log.decided.members.get(room.code)?.keys() ?? []) room.classControl.rekey(member, token);
    const [as, seat] = role === 'red' ? (['red', null] as const) : (['player', role] as const);
    const wanted = [{ student: person, token, as, seat }];
    room.classControl.reconcileMembers(wanted.map((one) => ({ ...one, name: this.#personalData.of(person) })));
    this.#rooms.noteMembers(room, wanted);
    return room.classControl.begin('attempt');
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

  /** Deletes one attempt that ended without a move, if there is one. */
  #makeRoom(assignment: number): void {
    const { rooms, log } = this.#deps;
    const spare = attemptToEvict(this.#log.decided, assignment, (code) => rooms.running(code)?.idleFor() ?? Infinity);
    if (spare === null || spare.session === null) return;
    const { room, session } = spare;
    this.#log.runInternal({ type: 'erase', session, due: false }, (refusal) => {
      if (refusal !== null) return;
      this.delete({ room, session }).catch((error: unknown) => {
        log.error({ error, room }, 'failed to delete an idle attempt');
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
