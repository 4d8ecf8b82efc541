/** What a room's card shows. The trace follows the game's log; the summary is computed from both. */
import type { GameEvent } from '../../../shared/game/events.ts';
import { samePair, type Letter } from '../../../shared/paxos/letters.ts';
import { knowledgeOf, type Referee } from '../../../shared/paxos/referee.ts';
import type { RuleId } from '../../../shared/paxos/rules.ts';
import { seatsOf, type Seat } from '../../../shared/paxos/seats.ts';
import { letterOf } from '../../../shared/paxos/message-log.ts';
import { bitCount } from '../../../shared/paxos/tally.ts';
import type { RoomView } from '../../../shared/wire/room-view.ts';
import { lessonAt, lessonPlayed } from '../../lessons/lesson-at.ts';
import { battleOf } from '../../../shared/judge/battle.ts';
import { goalIn, type GoalState } from './room-goal.ts';
import type { WatchedGame } from '../../../shared/diagram/watched-game.ts';
import { NO_STAGE, type Stage } from '../../../shared/game/script.ts';
import { rests, taskOf, type Task } from './seat-task.ts';
import { followSeats, newSeatViews, type SeatViews } from './seat-views.ts';

/** Game time without an act after which a room, or a player who has something to do, seems to need help. */
export const STILL_MS = 60_000;
/** Numbers that may be tried without a vote before it looks like a duel; or one more than there are officers. */
const NUMBERS = 4;

export type RoomPhase = 'lobby' | 'playing' | 'paused' | 'over';

export type Outcome =
  | { readonly kind: 'undecided' }
  | { readonly kind: 'chosen'; readonly value: string }
  | { readonly kind: 'broken'; readonly values: readonly string[] }
  /** Nothing moves since this game time; or so many numbers were tried since the last vote. */
  | { readonly kind: 'stuck'; readonly since: number; readonly numbers: number | null };

export interface Slip {
  readonly rule: RuleId;
  readonly times: number;
  /** Whose acts broke it. */
  readonly seats: readonly Seat[];
}

/** Two officers take turns with higher numbers, and nobody accepts a time. */
export interface Outbidding {
  /** Whose number is the last one, and whose was the one before. */
  readonly seat: Seat;
  readonly over: Seat;
  /** Game time of the first number since the last vote. */
  readonly since: number;
}

export interface RoomSummary {
  readonly phase: RoomPhase;
  readonly session: string | null;
  /** Null before the first game. */
  readonly outcome: Outcome | null;
  readonly letters: number;
  readonly walking: number;
  readonly held: number;
  /** How many numbers were used. */
  readonly numbers: number;
  /** The most votes that any pair has. */
  readonly votes: { readonly value: string; readonly count: number } | null;
  readonly slips: readonly Slip[];
  readonly knowing: readonly Seat[];
  /** What people's seats have to do now; those whose part is to wait are not here. Empty while time stands still. */
  readonly tasks: readonly Task[];
  /** Those of them that somebody who is here has left undone for a minute, and should do now. */
  readonly idle: readonly Task[];
  readonly outbidding: Outbidding | null;
  /** Of the lesson that is played; null where it wants nothing of the whole room. */
  readonly goal: GoalState | null;
  /** Seats that have nothing more to do in this lesson. */
  readonly resting: readonly Seat[];
  /** Seats of people who do not have the room open, with no bot in their stead. */
  readonly away: readonly Seat[];
  /** Seats with nobody, not even a bot. */
  readonly empty: number;
}

/** Advanced in place by its one owner. */
export interface SummaryFold {
  /** How many events are taken in. */
  read: number;
  /** Game time of the last act of any seat, and of each. */
  lastAct: number;
  readonly acts: Map<Seat, number>;
  /** Requests that lie before a general, by id. */
  readonly waiting: Map<string, Letter>;
  readonly answered: Set<string>;
  readonly numbers: Set<number>;
  /** Who has tried a new number since the last vote, and when. */
  bids: readonly { readonly seat: Seat; readonly at: number }[];
  /** Game time; null while no time is chosen. */
  chosenAt: number | null;
  readonly slips: Map<RuleId, Map<Seat, number>>;
  readonly stage: Stage;
  /** Null before the first event. */
  seats: SeatViews | null;
}

/** `stage`: what the lesson wants of its seats. */
export function newTrace(stage: Stage = NO_STAGE): SummaryFold {
  return {
    read: 0,
    lastAct: 0,
    acts: new Map(),
    waiting: new Map(),
    answered: new Set(),
    numbers: new Set(),
    bids: [],
    chosenAt: null,
    slips: new Map(),
    stage,
    seats: null,
  };
}

/** Adds what is new in the watched game. */
export function follow(trace: SummaryFold, { seen, referee }: Pick<WatchedGame, 'seen' | 'referee'>): void {
  const find = (id: string): Letter | null => letterOf(referee.messages, id);
  trace.seats ??= newSeatViews(referee.settings, trace.stage);
  for (; trace.read < seen.length; trace.read += 1) {
    const next = seen[trace.read];
    if (next === undefined) return;
    take(trace, next.event, find);
    if (next.chosen) trace.chosenAt ??= next.event.at;
    followSeats(trace.seats, next.event, find);
    const by = actorOf(next.event);
    if (by !== null) for (const rule of next.broken) slip(trace, rule, by);
  }
}

/** Whose act it was; null for what the valley, the room or the host do. */
function actorOf(event: GameEvent): Seat | null {
  switch (event.type) {
    case 'sent':
      return event.letter.from;
    case 'answered':
    case 'wrote':
    case 'claimed':
    case 'ordered':
      return event.by;
    case 'delivered':
    case 'captured':
    case 'departed':
    case 'diverted':
    case 'paused':
    case 'resumed':
    case 'dawn':
    case 'seated':
    case 'ended':
      return null;
  }
}

function take(trace: SummaryFold, event: GameEvent, find: (id: string) => Letter | null): void {
  const by = actorOf(event);
  if (by !== null) {
    trace.lastAct = event.at;
    trace.acts.set(by, event.at);
  }
  if (event.type === 'sent' && event.letter.kind !== 'announce' && !trace.numbers.has(event.letter.n)) {
    trace.numbers.add(event.letter.n);
    trace.bids = [...trace.bids, { seat: event.letter.from, at: event.at }];
  }
  if (event.type === 'delivered') {
    const letter = find(event.letter);
    const asks = letter?.kind === 'prepare' || letter?.kind === 'accept';
    if (asks && !trace.answered.has(letter.id) && !trace.waiting.has(letter.id)) {
      trace.waiting.set(letter.id, letter);
    }
  }
  if (event.type === 'answered') {
    trace.waiting.delete(event.re);
    trace.answered.add(event.re);
    const asked = find(event.re);
    if (asked?.kind !== 'accept') return;
    const votes = event.reply?.kind === 'accepted' || samePair(event.notebook.accepted, pairIn(asked));
    if (votes) trace.bids = [];
  }
}

function pairIn({ n, value }: { readonly n: number; readonly value: string }) {
  return { n, value };
}

function slip({ slips }: SummaryFold, rule: RuleId, by: Seat): void {
  const seats = slips.get(rule) ?? new Map<Seat, number>();
  seats.set(by, (seats.get(by) ?? 0) + 1);
  slips.set(rule, seats);
}

/** `watched` is null where no game was begun, or nothing of it has come yet. */
export function summaryOf(
  view: RoomView,
  watched: Pick<WatchedGame, 'referee' | 'walkers'> | null,
  trace: SummaryFold,
  now: number,
): RoomSummary {
  const phase = phaseOf(view);
  const away = view.seats.flatMap(({ seat, member, bot, here }) => (member !== null && !bot && !here ? [seat] : []));
  const empty = view.seats.filter(({ member, bot }) => member === null && !bot).length;
  const session = view.game?.session ?? null;
  if (watched === null) return { ...NOTHING, phase, session, away, empty };
  const { referee } = watched;
  const walkers = [...watched.walkers.values()];
  const held = walkers.filter(({ messenger }) => messenger.due === null).length;
  const on = phase === 'playing' || phase === 'paused';
  const moment: Moment = { on, moving: walkers.length > held, now };
  const tasks = phase === 'playing' ? tasksIn(view, trace, now) : [];
  return {
    phase,
    session,
    outcome: outcomeOf(referee, trace, moment),
    letters: referee.messages.letters.size,
    walking: walkers.length,
    held,
    numbers: trace.numbers.size,
    votes: mostVotes(referee),
    slips: slipsIn(trace),
    knowing: seatsOf(view.armies).filter((seat) => knowledgeOf(referee, seat).known.size > 0),
    tasks,
    idle: idleOf(tasks, away, moment, trace.lastAct),
    outbidding: phase === 'playing' && referee.chosenValues.size === 0 ? outbiddingIn(view, trace) : null,
    goal: goalIn(lessonPlayed(view)?.goals ?? [], {
      ...{ chosen: [...referee.chosenValues], chosenAt: trace.chosenAt, broken: [...trace.slips.keys()], now },
      ...{ over: !on, victory: on ? null : battleOf(referee).outcome === 'victory' },
    }),
    resting: [...(trace.seats?.parts ?? [])].flatMap(([seat, part]) => (rests(part) ? [seat] : [])),
    away,
    empty,
  };
}

const NOTHING = {
  ...{ outcome: null, letters: 0, walking: 0, held: 0, numbers: 0, votes: null },
  ...{ slips: [], knowing: [], tasks: [], idle: [], outbidding: null, goal: null, resting: [] },
} as const;

function phaseOf({ phase, game }: RoomView): RoomPhase {
  return phase === 'playing' && game?.running === false ? 'paused' : phase;
}

interface Moment {
  /** A game is on. */
  readonly on: boolean;
  /** A messenger walks who is not held up with no end in sight. */
  readonly moving: boolean;
  readonly now: number;
}

/**
 * Stuck is a room whose game is on and undecided, and which by itself may stay so: either nothing moves and nobody has
 * acted for a while, or more numbers were tried since the last vote than all officers together need to try once.
 */
function outcomeOf({ chosenValues, settings }: Referee, trace: SummaryFold, { on, moving, now }: Moment): Outcome {
  const [value, ...others] = chosenValues;
  if (value !== undefined) {
    return others.length > 0 ? { kind: 'broken', values: [value, ...others] } : { kind: 'chosen', value };
  }
  const since = trace.lastAct;
  const numbers = trace.bids.length;
  if (on && isDuel(trace, settings.armies)) return { kind: 'stuck', since, numbers };
  if (on && !moving && now - since >= STILL_MS) return { kind: 'stuck', since, numbers: null };
  return { kind: 'undecided' };
}

function mostVotes({ votes }: Referee): RoomSummary['votes'] {
  const all = [...votes.values()].flatMap((values) =>
    [...values].map(([value, mask]) => ({ value, count: bitCount(mask) })),
  );
  return all.reduce<RoomSummary['votes']>((most, one) => (most === null || one.count >= most.count ? one : most), null);
}

function slipsIn({ slips }: SummaryFold): readonly Slip[] {
  return [...slips].map(([rule, seats]) => ({
    rule,
    times: [...seats.values()].reduce((sum, times) => sum + times, 0),
    seats: [...seats.keys()],
  }));
}

function isDuel({ bids }: SummaryFold, armies: number): boolean {
  return bids.length >= Math.max(NUMBERS, armies + 1);
}

/** Of people only: all that their own pages tell them to do. */
function tasksIn(view: RoomView, { seats, acts }: SummaryFold, now: number): readonly Task[] {
  if (seats === null) return [];
  return view.seats.flatMap(({ seat, member, bot }) =>
    member === null || bot ? [] : (taskOf(seats, seat, acts.get(seat) ?? 0, now) ?? []),
  );
}

/**
 * Nobody is hurried to try a higher number while letters are under way, or somebody else has the next step. Where nobody
 * has it, one officer is enough. An officer who has not written anything yet is asked to begin, whatever the others do.
 */
function idleOf(
  tasks: readonly Task[],
  away: readonly Seat[],
  { moving, now }: Moment,
  lastAct: number,
): readonly Task[] {
  const late = (one: Task): boolean => now - one.since >= STILL_MS && !away.includes(one.seat);
  const others = tasks.filter(({ seat, todo, begins }) => !begins || (todo === 'first' && !away.includes(seat)));
  if (moving || others.length > 0) return others.filter(late);
  return tasks
    .map((one) => ({ ...one, since: Math.max(one.since, lastAct) }))
    .filter(late)
    .slice(0, 1);
}

/** Where the lesson tells the officers to do so, or wants no time to be chosen, nobody is to stop them. */
function outbiddingIn({ armies, lesson }: RoomView, trace: SummaryFold): Outbidding | null {
  const { bids, seats } = trace;
  const [first, last] = [bids[0], bids.at(-1)];
  const before = bids.findLast(({ seat }) => seat !== last?.seat);
  if (first === undefined || last === undefined || before === undefined || !isDuel(trace, armies)) return null;
  const isTold = (seats?.parts.get(last.seat)?.cues.length ?? 0) > 0;
  const isWanted = lesson !== null && lessonAt(lesson)?.goals.some(({ kind }) => kind === 'undecided') === true;
  return isTold || isWanted ? null : { seat: last.seat, over: before.seat, since: first.at };
}
