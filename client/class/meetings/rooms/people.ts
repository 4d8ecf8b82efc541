/** Each student's status for the instructor: needs help, is busy, or is correctly waiting. */
import { compareStruggles, type Struggle } from '#shared/class/marks/standings/help-list.ts';
import type { PuzzleAttempt } from '#shared/class/meetings/puzzles/puzzle-attempts.ts';
import type { RuleId } from '#shared/engine/game/verdict.ts';
import type { Seat } from '#shared/engine/game/seats.ts';
import type { DashboardView, ScreenReport, StuckReport, StudentOfClass } from '#shared/wire/class-view.ts';
import type { RoomView } from '#shared/wire/room-view.ts';
import type { WrongMove } from '#client/ui/words/wrong-move.ts';
import type { RoomSummary } from './room-summary.ts';
import type { RoomCardModel } from './room-card-model.svelte.ts';
import type { RecordId } from '#shared/class/base/people.ts';
import { conceptOfRule } from '#shared/learning/questions/concepts.ts';
import {
  hintOutcomeOf,
  listedMistakeOf,
  mistakesAt,
  type HintOutcome,
  type ListedMistake,
  type RunningMistake,
  type RunningSeat,
} from './open-mistakes.ts';

/** A shorter absence may be a reload or a change of access point. */
const OFFLINE_MS = 15_000;

/** A room's state as this page last read it. */
export interface RoomSnapshot extends Pick<RoomCardModel, 'number' | 'code' | 'summary' | 'away' | 'now'> {
  readonly protocol: Pick<RoomCardModel['protocol'], 'outline'>;
  readonly model: { readonly view: Pick<RoomView, 'seats' | 'mission' | 'campaign' | 'series'> | null };
}

/**
 * What a player does in a game. reads: has a letter to answer. writes: has something to write. waits: waits for a letter, as
 * the rules require. away: has the class open, but not the room.
 */
export type SeatActivity = 'reads' | 'writes' | 'waits' | 'bot' | 'still' | 'away';

/** The problem that a student is stuck on. Its kind decides which help is offered. */
export type StudentTrouble = { readonly ms: number } &
  /** `hasMoved`: they have made a move in this game, so they are stuck rather than idle. */
  (
    | { readonly kind: 'task'; readonly todo: string; readonly hasMoved: boolean }
    | { readonly kind: 'puzzle'; readonly why: NonNullable<PuzzleAttempt['why']> | 'not-begun' }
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

export interface PersonInRoom {
  readonly student: string;
  readonly record: RecordId;
  readonly name: string | null;
  readonly isHere: boolean;
  /** Null without a seat. */
  readonly room: { readonly code: string; readonly number: number } | null;
  readonly seat: Seat | null;
  /** True if they play the seat themselves, and aren't only its partner. */
  readonly plays: boolean;
  readonly doing: SeatActivity | null;
  /** Null unless the student is offline, idle or stuck while their room plays. */
  readonly trouble: StudentTrouble | null;
  /** Null unless the meeting's diagnosis has found them weak. */
  readonly struggle: Struggle | null;
  /** The rules of the student's own mistakes in the current or last game. */
  readonly broken: readonly RuleId[];
  /** The move that the referee keeps stopping, or else their latest mistake, if its numbers are known. */
  readonly wrongMove?: WrongMove | undefined;
  /** An instructor has sent them a hint in this game or puzzle. */
  readonly hasHadHint: boolean;
  readonly sinceHint: HintOutcome | null;
  /** When they raised their hand, in milliseconds since 1970. */
  readonly hand: number | null;
  /** Somebody has dealt with them since their last miss, so a `struggle` no longer lists them. */
  readonly isDealtWith: boolean;
  readonly screen?: ScreenReport;
  readonly mistake: ListedMistake | null;
  /** They have solved the current puzzle, so there is nothing to ask them about it. */
  readonly hasSolved?: boolean;
}

export function studentStatuses(
  { students }: Pick<DashboardView, 'students'>,
  rooms: readonly RoomSnapshot[],
): readonly PersonInRoom[] {
  return students.map((one) => {
    const { student, record, name, place, struggle = null, hand = null, hinted: hasHadHint = false } = one;
    const room = rooms.find(({ code }) => code === place?.room) ?? null;
    const seat = place?.seat ?? null;
    const plays = room !== null && seat !== null && place?.role === 'player';
    const trouble = room === null ? null : troubleOf(one, room);
    const broken = plays ? brokenBy(seat, room.summary) : [];
    const running = runningSeatOf(one, room);
    return {
      student,
      record,
      name,
      seat,
      plays,
      trouble,
      struggle,
      broken,
      hasHadHint,
      hand,
      sinceHint: hintOutcomeOf(one, running),
      mistake: listedMistakeOf(one, running),
      isDealtWith: one.dealtWith !== undefined,
      ...(one.screen && { screen: one.screen }),
      wrongMove: plays ? wrongMoveOf(one, trouble, room.summary) : undefined,
      isHere: one.is === 'here',
      room: place === null ? null : { code: place.room, number: room?.number ?? 0 },
      doing: plays ? doingAt(seat, room, one.is === 'here') : null,
    };
  });
}

function runningSeatOf({ place }: StudentOfClass, room: RoomSnapshot | null): RunningSeat | null {
  const summary = room?.summary;
  if (!room || !summary || place?.role !== 'player' || place.seat === null) return null;
  const isOn = summary.phase === 'playing' || summary.phase === 'paused';
  return isOn ? { protocols: [room.protocol], seat: place.seat, summary } : null;
}

/** By record: the rules that each student has broken or is stuck on, in a game that is still on. */
export function runningMistakes(
  { students }: Pick<DashboardView, 'students'>,
  rooms: readonly RoomSnapshot[],
): ReadonlyMap<RecordId, readonly RunningMistake[]> {
  const entries = students.flatMap((one) => {
    const running = runningSeatOf(one, rooms.find(({ code }) => code === one.place?.room) ?? null);
    if (running === null) return [];
    const { stuck } = one;
    const stuckOn = stuck?.session === running.summary.session ? [stuck.rule] : [];
    const all = [
      ...stuckOn.map((rule) => ({ rule, concept: conceptOfRule(running.protocols, rule) })),
      ...mistakesAt(running),
    ];
    const mistakes = [...new Map(all.map(({ rule, concept }) => [rule, { rule, concept }])).values()];
    return mistakes.length === 0 ? [] : [[one.record, mistakes] as const];
  });
  return new Map(entries);
}

/** Anybody can be offline, but only a player can be idle or stuck. Between two nights or battles, a room still needs its people. */
function troubleOf({ student, place, stuck }: StudentOfClass, room: RoomSnapshot): StudentTrouble | null {
  const {
    summary,
    model: { view },
  } = room;
  if (summary === null || view === null) return null;
  const isOn = summary.phase === 'playing' || summary.phase === 'paused';
  const goesOn = view.mission !== null || view.series !== null;
  if (!isOn && !goesOn) return null;
  const seat = place?.role === 'player' ? place.seat : null;
  const cover = summary.covered.find((one) => one.seat === seat);
  const gone = room.away.find((one) => one.student === student);
  if (gone !== undefined) {
    const ms = gone.seconds * 1000;
    if (ms < OFFLINE_MS && cover === undefined) return null;
    return { kind: 'away', seat: isOn && seat !== null ? leftSeat(seat, summary) : null, ms };
  }
  if (seat === null) return null;
  const trouble = isOn ? troubleAt(seat, room, summary, stuck) : null;
  const member = view.seats.find((one) => one.seat === seat)?.member ?? '';
  if (trouble !== null || cover === undefined || (view.series ?? view.campaign)?.ready.includes(member)) return trouble;
  return { kind: 'covered', idle: goesOn, ms: Math.max(0, room.now - cover.since) };
}

function leftSeat(seat: Seat, { covered, tasks }: RoomSummary): 'awaited' | 'empty' | 'covered' {
  if (covered.some((one) => one.seat === seat)) return 'covered';
  return tasks.some((one) => one.seat === seat && !one.begins) ? 'awaited' : 'empty';
}

function troubleAt(
  seat: Seat,
  room: RoomSnapshot,
  { session, idle, moved, outbidding }: RoomSummary,
  stuck: StuckReport | undefined,
): StudentTrouble | null {
  // A mistake is more informative than an undone task, so it comes first.
  if (stuck !== undefined && stuck.session === session) {
    return { kind: 'errs', rule: stuck.rule, ms: room.now - stuck.since };
  }
  const task = idle.find((one) => one.seat === seat);
  if (task !== undefined) {
    const { todo, since } = task;
    return { kind: 'task', todo, hasMoved: moved.includes(seat), ms: room.now - since };
  }
  if (outbidding?.seat !== seat) return null;
  const { over, since } = outbidding;
  return { kind: 'outbids', over, ms: room.now - since };
}

function doingAt(seat: Seat, { model, summary }: RoomSnapshot, isHere: boolean): SeatActivity | null {
  if (model.view?.seats.find((one) => one.seat === seat)?.bot === true) return 'bot';
  if (!isHere || summary === null) return null;
  if (summary.away.some((one) => one === seat)) return 'away';
  if (summary.phase !== 'playing') return summary.phase === 'paused' ? 'still' : null;
  const task = summary.tasks.find((one) => one.seat === seat);
  if (task === undefined || task.mayWait) return 'waits';
  return task.todo === 'letter' || task.todo === 'question' ? 'reads' : 'writes';
}

function brokenBy(seat: Seat, summary: RoomSummary | null): readonly RuleId[] {
  return (summary?.slips ?? []).flatMap((slip) => (slip.seat === seat ? [slip.rule] : []));
}

function wrongMoveOf(
  { place, screen }: StudentOfClass,
  trouble: StudentTrouble | null,
  summary: RoomSummary | null,
): WrongMove | undefined {
  if (trouble?.kind === 'errs') return screen?.session === summary?.session ? screen?.warning : undefined;
  return summary?.slips.findLast(({ seat }) => seat === place?.seat)?.move;
}

/** `hinted`: the student is listed only to show how a hint has worked. */
export type HelpNeed = 'hand' | 'stuck' | 'idle' | 'offline' | 'mistaken' | 'slow' | 'weak' | 'hinted';

/** Null for a student who needs no help. */
export function helpNeedOf(one: PersonInRoom): HelpNeed | null {
  const { trouble, isHere } = one;
  // A phone falls asleep while its owner waits, so a hand stays up without a connection.
  if (one.hand !== null) return 'hand';
  switch (trouble?.kind) {
    case 'task':
      return trouble.hasMoved ? 'stuck' : 'idle';
    case 'errs':
    case 'outbids':
      return 'stuck';
    case 'puzzle':
      return trouble.why === 'not-begun' ? 'idle' : 'stuck';
    case 'covered':
      return 'idle';
    case 'away':
      return 'offline';
    case undefined:
      // A visit can't help somebody who has gone.
      if (!isHere) return null;
      return standingNeedOf(one);
  }
}

/** A failed exit ticket is more recent than any game, and says more than one mistake in it. */
function standingNeedOf({ mistake, struggle, isDealtWith, sinceHint }: PersonInRoom): HelpNeed | null {
  const isWeak = struggle !== null && !isDealtWith;
  if (mistake !== null && !(isWeak && struggle.failedTicket !== undefined)) return mistake.isSlow ? 'slow' : 'mistaken';
  if (isWeak) return 'weak';
  return sinceHint === null ? null : 'hinted';
}

export function needsHelp(one: PersonInRoom): boolean {
  return helpNeedOf(one) !== null;
}

/** Whether an entry stays until somebody deals with it. The others leave once the student moves or reconnects. */
export function awaitsVisit({ hand, mistake, struggle, isDealtWith, sinceHint }: PersonInRoom): boolean {
  return hand !== null || mistake !== null || sinceHint !== null || (struggle !== null && !isDealtWith);
}

/** The kinds of entry, the most urgent first. Those whom a visit would help now lead, and then others for whom a room waits. */
const URGENT: readonly ((one: PersonInRoom, need: HelpNeed | null) => boolean)[] = [
  (_, need) => need === 'hand',
  (_, need) => need === 'stuck',
  ({ trouble }) => trouble?.kind === 'task' || (trouble?.kind === 'away' && trouble.seat === 'awaited'),
  ({ sinceHint }) => sinceHint === 'wrong' || sinceHint === 'warned',
  ({ mistake, sinceHint }, need) => need === 'mistaken' && sinceHint === null && mistake?.isHarmful === true,
  ({ mistake, sinceHint }, need) => need === 'mistaken' && sinceHint === null && mistake?.isEarlier === false,
  ({ sinceHint }) => sinceHint !== null,
  ({ trouble }) => trouble !== null,
  () => true,
];

const rankOf = (one: PersonInRoom): number => URGENT.findIndex((fits) => fits(one, helpNeedOf(one)));

/**
 * Sorts by urgency, then earliest hand or weakest first, then by longest wait.
 * Tied students who are listed in `before` keep their order,
 * because the rooms' clocks differ slightly.
 */
export function sortedHelpQueue(
  people: readonly PersonInRoom[],
  before: readonly string[] = [],
): readonly PersonInRoom[] {
  const wait = ({ trouble }: PersonInRoom): number => trouble?.ms ?? 0;
  const all = people.filter(needsHelp).sort((a, b) => wait(b) - wait(a));
  const listed = before.flatMap((student) => all.find((one) => one.student === student) ?? []);
  for (const one of all) {
    if (before.includes(one.student)) continue;
    const next = listed.findIndex((other) => wait(other) < wait(one));
    listed.splice(next === -1 ? listed.length : next, 0, one);
  }
  const ranks = new Map(listed.map((one) => [one, rankOf(one)]));
  const byRank = (a: PersonInRoom, b: PersonInRoom): number => (ranks.get(a) ?? 0) - (ranks.get(b) ?? 0);
  return listed.sort(
    (a, b) => byRank(a, b) || (a.hand ?? 0) - (b.hand ?? 0) || compareStruggles(a.struggle, b.struggle),
  );
}

/** Removes a student's mistakes and weaknesses, for a screen that the class can see. */
export function withoutOutcomes(one: PersonInRoom): PersonInRoom {
  return { ...one, struggle: null, broken: [], mistake: null, sinceHint: null, wrongMove: undefined };
}
