/**
 * Attempts at the assignments of a class. Each has its own room, which is reconciled like the class's other rooms. The
 * person plays one role, and bots play the rest. The class scores the finished game from the record and the verdict.
 */
import {
  againstAttempt,
  assignmentIn,
  attemptsAt,
  attemptWith,
  spareAttempt,
  type Attempt,
  type Person,
} from '../../class/assignments.ts';
import { gradeAnswers } from '../../paxos/class/grade-answers.ts';
import { likeliest, UNLISTED, type Introduction, type StudentKey } from '../../class/identify.ts';
import { findGame } from '../../class/state.ts';
import { worksheetWith, type Worksheet } from '../../class/worksheets.ts';
import { readRecord } from '../../paxos/play/record.ts';
import { hasActed } from '../../lessons/decisions.ts';
import { examOf } from '../../lessons/exam-lesson.ts';
import type { Role } from '../../lessons/goals.ts';
import { resultOf } from '../../lessons/result.ts';
import { markScene } from '../../lessons/scene-questions.ts';
import { settingsOf } from '../../lessons/settings-of.ts';
import { nameTaken, refused, type Refused } from '../../wire/refusal.ts';
import { roomStream, sessionStream } from '../base/stream-names.ts';
import type { Room } from '../room/room.ts';
import type { ClassRooms } from './class-rooms.ts';
import type { Classroom } from './classroom.ts';
import type { ClassDeps } from './deps.ts';

export interface AttemptRequest {
  readonly assignment: number;
  /** Unless `returning` is false, a known name continues that person's attempts. */
  readonly introduction: Introduction & { readonly returning?: boolean };
  readonly role: Role;
  readonly tokenHash: string;
}

export class Attempts {
  readonly #classroom: Classroom;
  readonly #rooms: ClassRooms;
  readonly #deps: ClassDeps;
  /** Whether `scoreOld` has already looked for attempts that a stopped server left unscored. */
  #looked = false;

  constructor(classroom: Classroom, rooms: ClassRooms, deps: ClassDeps) {
    this.#classroom = classroom;
    this.#rooms = rooms;
    this.#deps = deps;
  }

  /** A retry with the same token, after a lost response, returns the same attempt. */
  async begin({
    assignment: number,
    introduction,
    role,
    tokenHash: token,
  }: AttemptRequest): Promise<Attempt | Refused> {
    const classroom = this.#classroom;
    const { rooms, wallTime } = this.#deps;
    if (attemptWith(classroom.state, token) === null) {
      const expected = this.#whoIs(introduction);
      if ('ok' in expected) return expected;
      const wish = { assignment: number, person: expected.person, role, at: wallTime() };
      if (againstAttempt(classroom.decided, wish) === 'attempts-used') this.#makeRoom(number);
      // Checks in advance, so that a refused request creates no room.
      const reason = againstAttempt(classroom.decided, wish);
      const assignment = assignmentIn(classroom.state, number);
      if (reason !== null || assignment === null || 'task' in assignment)
        return refused(reason ?? 'unknown-assignment');
      const { link, code } = classroom.state;
      const settings = settingsOf(examOf(assignment.lesson, role), assignment.own);
      const room = await rooms.open(settings, { code, link, attempt: number });
      // Somebody else may have taken the last free attempt meanwhile.
      if (againstAttempt(classroom.decided, wish) === 'attempts-used') this.#makeRoom(number);
      // Somebody else may also have taken the name or the next pseudonym.
      const found = this.#whoIs(introduction);
      if ('ok' in found) return found;
      const { person, key } = found;
      const refusal = await classroom.attempt(introduction.name, key, {
        type: 'attempt',
        ...wish,
        person,
        token,
        room: room.code,
      });
      if (refusal !== null) return refusal;
    }
    const attempt = attemptWith(classroom.state, token);
    const room = attempt === null ? null : await rooms.find(attempt.room);
    if (attempt === null || room === null) return refused('moved');
    return (await this.settle(room, attempt)) ?? attempt;
  }

  /** Begins or continues a worksheet. A retry with the same token returns the same one. */
  async beginWorksheet({
    assignment,
    introduction,
    tokenHash: token,
  }: Omit<AttemptRequest, 'role'>): Promise<Worksheet | Refused> {
    const classroom = this.#classroom;
    if (worksheetWith(classroom.state, assignment, token) === null) {
      const found = this.#whoIs(introduction);
      if ('ok' in found) return found;
      const command = {
        type: 'begin-worksheet',
        assignment,
        person: found.person,
        token,
        at: classroom.now(),
      } as const;
      const refusal = await classroom.attempt(introduction.name, found.key, command);
      if (refusal !== null) return refusal;
    }
    return worksheetWith(classroom.state, assignment, token) ?? refused('moved');
  }

  /** The person who makes an attempt, and the key to link them to, if that is news. */
  #whoIs(
    introduction: AttemptRequest['introduction'],
  ): { readonly person: Person; readonly key: StudentKey | null } | Refused {
    const { names, decided } = this.#classroom;
    const { name, identifier, returning = true } = introduction;
    const identity = names.identify('p', introduction);
    if (identity.is === 'ambiguous') return refused('which-student', { name });
    if (identity.is === 'mistaken') return refused('wrong-identifier');
    const { known, key } = identity;
    const one = likeliest(known, name);
    if (one === null) return { person: `p${decided.people + 1}`, key };
    const isProven = typeof identifier === 'string';
    if (!returning && !(isProven && key === UNLISTED))
      return nameTaken(
        name,
        known.map((other) => other.name),
      );
    return { person: one.who, key: isProven && key !== UNLISTED ? key : null };
  }

  /** Deletes one abandoned attempt, if there is one. */
  #makeRoom(assignment: number): void {
    const { rooms, log } = this.#deps;
    const spare = spareAttempt(
      this.#classroom.decided,
      assignment,
      (code) => rooms.running(code)?.idleFor() ?? Infinity,
    );
    if (spare === null || spare.session === null) return;
    const { room, session } = spare;
    this.#classroom.runInternal({ type: 'erase', session, due: false }, (refusal) => {
      if (refusal !== null) return;
      this.#delete(room, session).catch((error: unknown) => {
        log.error({ error, room }, 'failed to delete an abandoned attempt');
      });
    });
  }

  async #delete(code: string, session: string): Promise<void> {
    const { rooms, store } = this.#deps;
    const room = rooms.running(code);
    if (room !== null) await rooms.handOver(room);
    await store.remove(roomStream(code));
    await store.remove(sessionStream(session));
  }

  /** Reconciles the room with the attempt, and starts its game once everyone is there. */
  async settle(room: Room, { person, token, role }: Attempt): Promise<Refused | null> {
    const classroom = this.#classroom;
    room.classControl.rekeyHost(classroom.state.link);
    const [as, seat] = role === 'red' ? (['red', null] as const) : (['player', role] as const);
    const wanted = [{ student: person, token, as, seat }];
    room.classControl.reconcileMembers(wanted.map((one) => ({ ...one, name: classroom.names.of(person) })));
    this.#rooms.noteMembers(room, wanted);
    return room.classControl.begin('attempt');
  }

  /** Revokes the old link in all attempt rooms. Rooms that are not in memory are updated when they are loaded. */
  rekey(link: string): void {
    for (const { room } of this.#classroom.state.attempts.values())
      this.#deps.rooms.running(room)?.classControl.rekeyHost(link);
  }

  /** Deletes this person's name from the rooms of their attempts. */
  forget(person: Person): void {
    const { store, log, rooms } = this.#deps;
    const { attempts, members } = this.#classroom.decided;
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
    const classroom = this.#classroom;
    const { verdicts, wallTime } = this.#deps;
    const attempt = classroom.state.attempts.get(room.code);
    const { session, phase, replies } = room.state;
    if (attempt?.result !== null || session === null || phase !== 'over') return;
    const assignment = classroom.state.assignments[attempt.assignment - 1];
    const lesson = assignment !== undefined && 'lesson' in assignment ? assignment.lesson : undefined;
    const judged = await verdicts.on(session);
    const read = readRecord(await verdicts.record(session));
    if (lesson === undefined || judged === null || !read.ok) return;
    const answers =
      'scene' in lesson
        ? markScene(read.record, attempt.role)
        : gradeAnswers(read.record, attempt.role, lesson.questions, replies);
    const result = {
      ...resultOf(lesson, attempt.role, judged.verdict, read.record, answers),
      ended: (await verdicts.lastAt(session)) ?? wallTime(),
    };
    classroom.runInternal({ type: 'score', room: room.code, result }, () => undefined);
  }

  /**
   * Older results do not say whether the player made a move, and an attempt without one earns nothing. This adds that
   * fact from the record, if it is still stored. The marks stay as they were given.
   */
  async completeOldResults(assignment: number): Promise<void> {
    const classroom = this.#classroom;
    for (const { room, role, session, result } of attemptsAt(classroom.state, assignment)) {
      if (result === null || result.acted !== undefined || session === null) continue;
      if (findGame(classroom.state, session) === null) continue;
      // A damaged record must not hide the results of everyone else.
      const read = readRecord(await this.#deps.verdicts.record(session).catch(() => ''));
      if (!read.ok) continue;
      const completed = { ...result, acted: hasActed(role, read.record) };
      await new Promise((resolve) => {
        classroom.runInternal({ type: 'score', room, result: completed }, resolve);
      });
    }
  }

  /** Scores the attempts whose games ended without a recorded result. */
  async scoreOld(): Promise<void> {
    if (this.#looked) return;
    this.#looked = true;
    const { rooms, verdicts, log } = this.#deps;
    for (const { room, session, result } of this.#classroom.state.attempts.values()) {
      if (result !== null || rooms.running(room) !== null) continue;
      // Loading a room notifies its class, which scores it. An abandoned room is not loaded.
      const over = session === null || (await verdicts.isOver(session));
      const read = over ? rooms.find(room) : null;
      await read?.catch((error: unknown) => {
        log.error({ error, room }, 'failed to load the room for an attempt');
      });
    }
  }
}
