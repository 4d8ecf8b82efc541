/** Marks the finished games of a class. The evidence goes into the class's log, so that it outlives the records. */
import {
  activityByStudent,
  lastMinutePlayers,
  type GameActivity,
} from '#shared/class/marks/games/activity-by-person.ts';
import { SHORTEST_ACTIVITY_MS } from '#shared/class/meetings/participation/counting.ts';
import { hasEvidence, workIn, type Evidence, type WorkEvent } from '#shared/class/evidence/evidence.ts';
import type { Activity, ActivityMiss, Scope } from '#shared/class/base/activities.ts';
import type { Student } from '#shared/class/base/people.ts';
import { evidenceInGame, evidenceInMeeting, type GameParticipation } from '#shared/class/marks/games/game-evidence.ts';
import { isPlayed, playedIn } from '#shared/class/base/protocol.ts';
import { isGradedByTicket, timeSince } from '#shared/class/meetings/sittings.ts';
import type { SessionRecord } from '#shared/engine/game/record.ts';
import { isNight, modeOf } from '#shared/engine/game/mode.ts';
import { readRecord } from '#shared/engine/judge/judge.ts';
import { gameResultOf } from '#shared/class/meetings/rooms/game-result.ts';
import type { ClassGameEntry } from '#shared/class/meetings/rooms/types.ts';
import { hasActed } from '#shared/learning/lessons/decisions.ts';
import { lessonOf } from '#shared/class/homework/attempts.ts';
import { findBuiltInLesson } from '#shared/learning/lessons/built-in.ts';
import type { Member } from '#shared/engine/room/events.ts';
import type { RoomState } from '#shared/engine/room/state.ts';
import { sightsIn, type SeatOrRed } from '#shared/engine/room/parts/members.ts';
import { roomAsOfGame } from '../../room/room-as-of-game.ts';
import type { ConnectionHistory } from '../base/connection-history.ts';
import type { ClassDeps } from '../base/deps.ts';
import { playersWhoStalled } from '#shared/class/marks/games/undone-moves.ts';
import type { MarksLog } from './types.ts';
import type { OfType } from '#shared/class/base/part.ts';
import type { MarksInternalCommand } from '#shared/class/marks/types.ts';

const READ_AT_ONCE = 4;
/** Games are held in memory until they are marked, which happens early once they have this many events. */
const MAX_EVENTS = 50_000;

interface ReadGame {
  readonly session: string;
  readonly events: number;
  /** The evidence depends on the marks of earlier games, so this is called at the moment of marking. */
  readonly find: () => OfType<MarksInternalCommand, 'mark'>['found'];
}

export class GameMarker {
  readonly #log: MarksLog;
  readonly #history: ConnectionHistory;
  readonly #deps: ClassDeps;
  /** When each unmarked game was first seen to be over, in case marking it takes another try. */
  readonly #endedAt = new Map<string, number>();
  /** The filters of the queued `catchUp` calls. */
  readonly #wanted: ((game: ClassGameEntry) => boolean)[] = [];
  #last: Promise<void> = Promise.resolve();

  constructor(log: MarksLog, history: ConnectionHistory, deps: ClassDeps) {
    this.#log = log;
    this.#history = history;
    this.#deps = deps;
  }

  /**
   * Resolves once every finished game is marked, including those that a stopped server left behind. `only` picks some of
   * the games. A game that can't be read is skipped, and tried again by the next call.
   */
  catchUp(only: (game: ClassGameEntry) => boolean = () => true): Promise<void> {
    this.#wanted.push(only);
    this.#last = this.#last.then(() => this.#markAll(this.#wanted.splice(0)));
    return this.#last;
  }

  /** Games that end together are marked in one commit, because every commit rebuilds the view of every student. */
  async #markAll(wanted: readonly ((game: ClassGameEntry) => boolean)[]): Promise<void> {
    const { games, gradebook } = this.#log.decided;
    const due = (wanted.length === 0 ? [] : games).flatMap((game) => {
      const entry = gradebook.games.get(game.session);
      return entry?.marked === false && !game.gone && wanted.some((only) => only(game)) ? { game, ...entry } : [];
    });
    const read: ReadGame[] = [];
    while (due.length > 0) {
      const reading = due
        .splice(0, READ_AT_ONCE)
        .map(({ game, scope }) => this.#read(game, scope).catch(this.#logged(game.session)));
      read.push(...(await Promise.all(reading)).filter((one) => one !== null));
      if (due.length === 0 || read.reduce((sum, { events }) => sum + events, 0) > MAX_EVENTS)
        await Promise.all(read.splice(0).map((one) => this.#mark(one).catch(this.#logged(one.session))));
    }
  }

  /** Null if the game isn't over, or the judge failed. */
  async #read(game: ClassGameEntry, scope: Scope): Promise<ReadGame | null> {
    const { verdicts, protocols } = this.#deps;
    const { session, lesson: id } = game;
    if (!(await verdicts.isOver(session))) return null;
    if (!this.#endedAt.has(session)) this.#endedAt.set(session, this.#deps.wallTime());
    const read = readRecord(protocols.filter(isPlayed), await verdicts.finishedRecord(session));
    // Reads the room as it was during the game, because the step that ended it may have moved a partner to another room.
    const room = await roomAsOfGame(this.#deps, game.room, session, { withLeavers: true });
    if (!read.ok || room === null) return null;
    const { record } = read;
    const events = record.events.length;
    if (!('meeting' in scope)) return { session, events, find: () => this.#atHome(scope, record, room) };
    const { verdict = null } = (await verdicts.on(session)) ?? {};
    const summary = await verdicts.summary(session);
    if (verdict === null || summary === null) return null;
    const lesson = id === null ? null : (this.#log.decided.lessons.get(id) ?? findBuiltInLesson(protocols, id));
    const decisions = lesson === null ? null : (lesson.decisions ?? []);
    const isTracked = this.#log.decided.tracksRules && game.battle !== undefined && modeOf(record.header) !== 'story';
    const byMember = evidenceInMeeting(protocols, record, verdict, room.aids, decisions, isTracked);
    const result = gameResultOf(playedIn(protocols, record.header), record.header, verdict, summary.upset !== null);
    const find: ReadGame['find'] = () => [
      ...this.#inMeeting(game, scope, record, room, summary.activity, byMember),
      ...(scope.meeting === this.#log.decided.sitting ? [{ type: 'game-judged', session, result } as const] : []),
    ];
    return { session, events, find };
  }

  async #mark({ session, find }: ReadGame): Promise<void> {
    await this.#log.record({ type: 'mark', session, found: find() });
    this.#endedAt.delete(session);
  }

  #logged(session: string): (error: unknown) => null {
    return (error) => {
      this.#deps.log.error({ error, session }, 'failed to mark a game');
      return null;
    };
  }

  #inMeeting(
    game: ClassGameEntry,
    scope: { readonly meeting: number },
    record: SessionRecord,
    room: RoomState,
    activity: GameActivity,
    byMember: ReadonlyMap<Member, readonly Evidence[]>,
  ): OfType<MarksInternalCommand, 'mark'>['found'] {
    const { session } = game;
    const students = this.#log.decided.members.get(room.code) ?? new Map<Member, string>();
    const observed = [...byMember].flatMap(([member, found]) => {
      const who = students.get(member);
      const evidence = game.activity === undefined ? found : found.map((one): Evidence => ({ ...one, practice: true }));
      return who === undefined || found.length === 0 ? [] : [{ type: 'observed', scope, who, evidence } as const];
    });
    if (game.activity !== undefined) {
      // A battle that one student played is left out, because its result would say whether they erred.
      const { winner = null } = room.sets?.battles.find((one) => one.session === session && !one.alone) ?? {};
      const isScored = winner !== null && scope.meeting === this.#log.decided.sitting;
      const scored = isScored ? [{ type: 'battle-scored', activity: game.activity, winner } as const] : [];
      return [...observed, ...scored, ...this.#turnout(game, game.activity, scope, record, room, activity)];
    }
    // A battle that began as its step ended belongs to no activity.
    if (room.series !== undefined) return observed;
    const isCampaign = modeOf(record.header) === 'campaign';
    // A campaign's commander who never acted isn't counted, because saving the catches can be the right choice.
    const hadTask = (sight: SeatOrRed): boolean =>
      sight === 'red' ? !isCampaign || activity.red.acted : activity.seats.some(({ seat }) => seat === sight);
    const sights = new Map([...sightsIn(room)].filter(([, sight]) => hadTask(sight)));
    // In a stored class that played the march, a room may have played single nights instead.
    const replacesNight = isNight(record.header) && this.#log.decided.agenda.roads !== undefined;
    const isCutShort = (isCampaign || replacesNight) && activity.lasted < SHORTEST_ACTIVITY_MS;
    const counted = activityByStudent(activity, students, sights).filter(({ acted }) => acted || !isCutShort);
    // A player who was stopped at every attempt has no move in the record, and neither has one who only had hunches.
    const hunches = isGradedByTicket(this.#log.decided, scope.meeting) ? room.hunches : [];
    const tried = new Set(
      [...room.aids.filter(({ aid }) => aid.type === 'stopped'), ...hunches].map(({ member }) => students.get(member)),
    );
    const late = new Set(lastMinutePlayers(record).map((member) => students.get(member)));
    const commanders = [...sights].flatMap(([member, sight]) => (sight === 'red' ? [member] : []));
    const movers = new Set(
      [...activity.seats.map(({ player }) => player), ...commanders].map((one) => students.get(one)),
    );
    const participated = counted.flatMap(({ student, acted }): WorkEvent[] => {
      const done = acted || tried.has(student);
      const event = { type: 'participated', scope, who: [student], activity: `game ${session}`, done } as const;
      if (done) return [event];
      const miss = this.#missOf(student, game, !movers.has(student));
      return late.has(student) ? [] : [{ ...event, ...(miss && { misses: { [student]: miss } }) }];
    });
    const inMeeting = this.#log.decided.term.counted?.[scope.meeting];
    const isFirst = inMeeting !== undefined && inMeeting.game === undefined && !isCutShort && counted.length > 0;
    return [
      ...observed,
      ...participated,
      ...(isFirst ? [{ type: 'activity-counted', ...scope, activity: 'game', on: true } as const] : []),
    ];
  }

  /** Who took part in a game whose step is one activity. A move that the referee stopped counts as taking part. */
  #turnout(
    game: ClassGameEntry,
    activity: Activity,
    scope: Scope,
    record: SessionRecord,
    room: RoomState,
    played: GameActivity,
  ): readonly WorkEvent[] {
    const { members, turnout = [] } = this.#log.decided;
    const students = members.get(room.code) ?? new Map<Member, Student>();
    const tried = room.aids.flatMap(({ member, aid }) => (aid.type === 'stopped' ? (students.get(member) ?? []) : []));
    const acted = activityByStudent(played, students, sightsIn(room)).filter((one) => one.acted);
    const before = new Set(turnout.flatMap((one) => (one.activity === activity && one.done ? one.who : [])));
    const took = new Set([...acted.map(({ student }) => student), ...tried]);
    const silent = played.seats.filter(({ player }) => !took.has(students.get(player) ?? ''));
    const undone = playersWhoStalled(
      playedIn(this.#deps.protocols, record.header),
      record,
      silent.map(({ seat }) => seat),
    );
    const missed = [...undone].flatMap((member) => students.get(member) ?? []);
    return [...new Set([...took, ...missed])].flatMap((student): WorkEvent[] => {
      const done = took.has(student);
      const miss = done ? null : this.#missOf(student, game, false);
      const event = { type: 'participated', scope, who: [student], activity, done } as const;
      return before.has(student) ? [] : [{ ...event, ...(miss && { misses: { [student]: miss } }) }];
    });
  }

  #missOf(student: Student, { session, at }: ClassGameEntry, isPartner: boolean): ActivityMiss | null {
    const now = this.#deps.wallTime();
    const ago = (time: number): number => timeSince(this.#log.decided, time, now);
    const miss = at === null ? null : this.#history.missOf(student, ago(at), ago(this.#endedAt.get(session) ?? now));
    return miss && isPartner ? { ...miss, partner: true } : miss;
  }

  /** The evidence from a homework attempt. Only a person's first attempt with any evidence counts, and later ones are practice. */
  #atHome(
    scope: { readonly assignment: number },
    record: SessionRecord,
    room: RoomState,
  ): OfType<MarksInternalCommand, 'mark'>['found'] {
    const { attempts, portfolio } = this.#log.decided;
    const attempt = attempts.get(room.code);
    const lesson = attempt && lessonOf(this.#log.decided, attempt);
    if (!attempt || !lesson) return [];
    const { person: who, role, at } = attempt;
    const protocol = playedIn(this.#deps.protocols, lesson);
    const [own = NOBODY] = evidenceInGame(protocol, record, room.aids, lesson.decisions ?? []).values();
    const replies = protocol.teaching.marking.repliesIn?.(record, role, lesson, room.replies);
    const evidence = [...own.evidence, ...(replies?.evidence ?? [])];
    const acted = hasActed(protocol, role, record);
    const isTry = acted && evidence.length > 0 && !hasEvidence(workIn(portfolio, scope).get(who));
    return [
      ...(isTry ? [{ type: 'try-begun', scope, who, at } as const] : []),
      ...(isTry ? [{ type: 'observed', scope, who, evidence } as const] : []),
      { type: 'participated', scope, who: [who], activity: 'homework', done: acted },
      { type: 'participated', scope, who: [who], activity: 'homework end', done: acted && !own.leftEarly },
    ];
  }
}

const NOBODY: GameParticipation = { evidence: [], leftEarly: false };
