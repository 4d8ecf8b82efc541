/** Each student's status for the instructor: needs help, is busy, or is correctly waiting. */
import { byNeed, type Struggle } from '../../../shared/class/marks/diagnosis.ts';
import type { RuleId } from '../../../shared/engine/game/verdict.ts';
import type { Seat } from '../../../shared/engine/game/seats.ts';
import type { DeskView, StuckOn, StudentOfClass } from '../../../shared/wire/class-view.ts';
import type { RoomView } from '../../../shared/wire/room-view.ts';
import type { RoomSummary } from './room-summary.ts';
import type { RoomCardModel } from './room-card-model.svelte.ts';

/** A shorter absence may be a reload or a change of access point. */
const OFFLINE_MS = 15_000;

/** A room's state as this page last read it. */
export interface SeenRoom extends Pick<RoomCardModel, 'number' | 'code' | 'summary' | 'away' | 'now'> {
  readonly model: { readonly view: Pick<RoomView, 'seats' | 'mission' | 'campaign'> | null };
}

/**
 * What a player does in a game. reads: has a letter to answer. writes: has something to write. waits: waits for a letter, as
 * the rules require. away: has the class open, but not the room.
 */
export type Doing = 'reads' | 'writes' | 'waits' | 'bot' | 'still' | 'away';

/** The problem that a student is stuck on. Its kind decides which help is offered. */
export type Trouble = {
  readonly ms: number;
  /** Stable while the trouble stays the same. */ readonly key: string;
} & (
  | { readonly kind: 'task'; readonly todo: string }
  /**
   * The student is offline. Their `seat` is `awaited` if the others can't go on without it, and `covered` if a bot plays it.
   * It is null unless they are a player in a game that is on.
   */
  | { readonly kind: 'away'; readonly seat: 'awaited' | 'empty' | 'covered' | null }
  /** The student is connected, but a bot plays for them. `idle`: any move would take the seat back. */
  | { readonly kind: 'covered'; readonly idle: boolean }
  | { readonly kind: 'outbids'; readonly over: Seat }
  /** The referee repeatedly objects to the student's attempts. */
  | { readonly kind: 'errs'; readonly rule: RuleId }
);

export interface Person {
  readonly student: string;
  readonly name: string | null;
  /** Null without a seat. */
  readonly room: { readonly code: string; readonly number: number } | null;
  readonly seat: Seat | null;
  readonly doing: Doing | null;
  /** Null unless the student is offline, idle or stuck while their room plays. */
  readonly trouble: Trouble | null;
  /** Null unless the meeting's diagnosis has found them weak. */
  readonly struggle: Struggle | null;
  /** The rules of the student's own mistakes in the current or last game. */
  readonly broken: readonly RuleId[];
  /** Those of a game that isn't over, of which the diagnosis knows nothing yet. */
  readonly breaking: readonly RuleId[];
}

export function peopleOf(
  { students, claims }: Pick<DeskView, 'students' | 'claims'>,
  rooms: readonly SeenRoom[],
): readonly Person[] {
  return students.map((one) => {
    const { student, name, place, struggle = null } = one;
    const room = rooms.find(({ code }) => code === place?.room) ?? null;
    const seat = place?.seat ?? null;
    const plays = room !== null && seat !== null && place?.role === 'player';
    // A student who asks to rejoin needs admission, not a bot.
    const isBack = claims.some((claim) => claim.student === student);
    const trouble = room === null || isBack ? null : troubleOf(one, room);
    const broken = plays ? brokenBy(seat, room.summary) : [];
    return {
      ...{ student, name, seat, trouble, struggle, broken },
      room: place === null ? null : { code: place.room, number: room?.number ?? 0 },
      doing: plays ? doingAt(seat, room, one.is === 'here') : null,
      breaking: room?.summary?.phase === 'over' ? [] : broken,
    };
  });
}

/** Anybody can be offline, but only a player can be idle or stuck. Between two nights, a room still needs its people. */
function troubleOf({ student, place, stuck }: StudentOfClass, room: SeenRoom): Trouble | null {
  const {
    summary,
    model: { view },
  } = room;
  if (summary === null || view === null) return null;
  const isOn = summary.phase === 'playing' || summary.phase === 'paused';
  if (!isOn && view.mission === null) return null;
  const seat = place?.role === 'player' ? place.seat : null;
  const cover = summary.covered.find((one) => one.seat === seat);
  const gone = room.away.find((one) => one.student === student);
  if (gone !== undefined) {
    const ms = gone.seconds * 1000;
    if (ms < OFFLINE_MS && cover === undefined) return null;
    return { kind: 'away', seat: isOn && seat !== null ? leftSeat(seat, summary) : null, ms, key: `${student} away` };
  }
  if (seat === null) return null;
  const trouble = summary.phase === 'playing' ? troubleAt(seat, room, summary, stuck) : null;
  const member = view.seats.find((one) => one.seat === seat)?.member ?? '';
  if (trouble !== null || cover === undefined || view.campaign?.ready.includes(member)) return trouble;
  const key = [summary.session, seat, 'covered', cover.since].join(' ');
  return { kind: 'covered', idle: view.mission !== null, ms: Math.max(0, room.now - cover.since), key };
}

function leftSeat(seat: Seat, { covered, tasks }: RoomSummary): 'awaited' | 'empty' | 'covered' {
  if (covered.some((one) => one.seat === seat)) return 'covered';
  return tasks.some((one) => one.seat === seat && !one.begins) ? 'awaited' : 'empty';
}

function troubleAt(
  seat: Seat,
  room: SeenRoom,
  { session, idle, outbidding }: RoomSummary,
  stuck: StuckOn | undefined,
): Trouble | null {
  const key = (what: string, since: number): string => [session, seat, what, since].join(' ');
  // A mistake is more informative than an undone task, so it comes first.
  if (stuck !== undefined && stuck.session === session) {
    const { rule, since } = stuck;
    return { kind: 'errs', rule, ms: room.now - since, key: key('errs', since) };
  }
  const task = idle.find((one) => one.seat === seat);
  if (task !== undefined) {
    const { todo, since } = task;
    return { kind: 'task', todo, ms: room.now - since, key: key(todo, since) };
  }
  if (outbidding?.seat !== seat) return null;
  const { over, since } = outbidding;
  return { kind: 'outbids', over, ms: room.now - since, key: key('outbids', since) };
}

function doingAt(seat: Seat, { model, summary }: SeenRoom, isHere: boolean): Doing | null {
  if (model.view?.seats.find((one) => one.seat === seat)?.bot === true) return 'bot';
  if (!isHere || summary === null) return null;
  if (summary.away.some((one) => one === seat)) return 'away';
  if (summary.phase !== 'playing') return summary.phase === 'paused' ? 'still' : null;
  const task = summary.tasks.find((one) => one.seat === seat);
  if (task === undefined) return 'waits';
  return task.todo === 'letter' || task.todo === 'question' ? 'reads' : 'writes';
}

function brokenBy(seat: Seat, summary: RoomSummary | null): readonly RuleId[] {
  return (summary?.slips ?? []).flatMap((slip) => (slip.seat === seat ? [slip.rule] : []));
}

/** A student who is stuck. Such a student always has a room. */
export interface Stuck extends Person {
  readonly trouble: Trouble;
  readonly room: NonNullable<Person['room']>;
}

export function isStuck(one: Person): one is Stuck {
  return one.trouble !== null && one.room !== null;
}

export function needsHelp({ trouble, struggle, breaking }: Person): boolean {
  return trouble !== null || struggle !== null || breaking.length > 0;
}

/**
 * Sorts by need, and equals by the longest wait. Equals who are listed in `before` keep their order, because
 * the rooms' clocks differ slightly.
 */
export function needingHelp(people: readonly Person[], before: readonly string[] = []): readonly Person[] {
  const wait = ({ trouble }: Person): number => trouble?.ms ?? 0;
  const all = people.filter(needsHelp).sort((a, b) => wait(b) - wait(a));
  const listed = before.flatMap((student) => all.find((one) => one.student === student) ?? []);
  for (const one of all) {
    if (before.includes(one.student)) continue;
    const next = listed.findIndex((other) => wait(other) < wait(one));
    listed.splice(next === -1 ? listed.length : next, 0, one);
  }
  return listed.sort((a, b) => byNeed(a.struggle, b.struggle) || b.breaking.length - a.breaking.length);
}

/** The top of the list. Half of its places are kept for students who are stuck, above all if their rooms wait for them. */
export function firstToHelp(listed: readonly Person[], places: number): readonly Person[] {
  const holdsUp = ({ trouble }: Stuck): boolean =>
    trouble.kind === 'away' ? trouble.seat === 'awaited' : trouble.kind !== 'covered';
  const stuck = listed.filter(isStuck).sort((a, b) => Number(holdsUp(b)) - Number(holdsUp(a)));
  const first = [...new Set([...stuck.slice(0, places / 2), ...listed])].slice(0, places);
  return listed.filter((one) => first.includes(one));
}
