/** Computes the summary on a room's card. The trace follows the game's log; the summary is computed from both. */
import type { GameEvent } from '../../../shared/paxos/play/events.ts';
import { samePair, type Letter } from '../../../shared/paxos/letters.ts';
import { knowledgeOf, type Referee } from '../../../shared/paxos/referee.ts';
import type { RuleId } from '../../../shared/paxos/rules.ts';
import { seatsOf, type Seat } from '../../../shared/game/seats.ts';
import { letterOf } from '../../../shared/game/message-log.ts';
import { bitCount } from '../../../shared/paxos/tally.ts';
import type { RoomView } from '../../../shared/wire/room-view.ts';
import { lessonAt, lessonPlayed } from '../../lessons/lesson-at.ts';
import { battleOf } from '../../../shared/paxos/judge/battle.ts';
import { goalIn, type GoalState } from '../../paxos/class/room-goal.ts';
import type { WatchedGame } from '../../../shared/paxos/notation.ts';
import { isWaitingItsTurn } from '../../../shared/diagram/messenger-progress.ts';
import { rests, taskOf, type Task } from '../../paxos/class/seat-task.ts';
import { followSeats, newSeatViews, type Plot, type SeatViews } from '../../paxos/class/seat-views.ts';

/** After this much game time without an act, a room or a player with a task may need help. */
export const STILL_MS = 60_000;
/** This many ballot numbers without a vote count as a duel. The limit is at least the number of officers plus one. */
const NUMBERS = 4;

export type RoomPhase = 'lobby' | 'playing' | 'paused' | 'over';

export type Outcome =
  | { readonly kind: 'undecided' }
  | { readonly kind: 'chosen'; readonly value: string }
  | { readonly kind: 'broken'; readonly values: readonly string[] }
  /** Either nothing has moved since game time `since`, or `numbers` ballot numbers were tried since the last vote. */
  | { readonly kind: 'stuck'; readonly since: number; readonly numbers: number | null };

export interface Slip {
  readonly rule: RuleId;
  readonly times: number;
  /** The seats that broke the rule. */
  readonly seats: readonly Seat[];
}

/** Two officers take turns with higher ballot numbers, and nobody accepts a time. */
export interface Outbidding {
  /** `seat` used the latest ballot number, and `over` used the one before. */
  readonly seat: Seat;
  readonly over: Seat;
  /** Game time of the first ballot number since the last vote. */
  readonly since: number;
}

export interface RoomSummary {
  readonly phase: RoomPhase;
  readonly session: string | null;
  /** Null before the first game. */
  readonly outcome: Outcome | null;
  readonly letters: number;
  readonly walking: number;
  /** Letters that only wait for their turn in a scene don't count. */
  readonly held: number;
  /** How many ballot numbers were used. */
  readonly numbers: number;
  /** The most votes that any pair has. */
  readonly votes: { readonly value: string; readonly count: number } | null;
  readonly slips: readonly Slip[];
  readonly knowing: readonly Seat[];
  /** The current tasks of human players. Seats that should wait are omitted. Empty while time is stopped. */
  readonly tasks: readonly Task[];
  /** The tasks that a present player has left undone for a minute and should do now. */
  readonly idle: readonly Task[];
  readonly outbidding: Outbidding | null;
  /** The state of the lesson's goal; null if the lesson has no goal for the whole room. */
  readonly goal: GoalState | null;
  /** Seats of which the lesson wants nothing. */
  readonly resting: readonly Seat[];
  /** Seats whose player does not have the room open, and that no bot has taken over. */
  readonly away: readonly Seat[];
  /** The number of seats with neither a player nor a bot. */
  readonly empty: number;
}

/** Mutated in place by its single owner. */
export interface SummaryFold {
  /** The number of events processed. */
  read: number;
  /** Game time of the last act of any seat, and of each. */
  lastAct: number;
  readonly acts: Map<Seat, number>;
  /** Requests that a general has received but not answered, by id. */
  readonly waiting: Map<string, Letter>;
  readonly answered: Set<string>;
  readonly numbers: Set<number>;
  /** The seat and time of each new ballot number since the last vote, except those that a scene asked for. */
  bids: readonly { readonly seat: Seat; readonly at: number }[];
  /** Game time; null while no time is chosen. */
  chosenAt: number | null;
  readonly slips: Map<RuleId, Map<Seat, number>>;
  /** Game time at which the players sat down, which is after the prologue. Null until then. */
  seatedAt: number | null;
  readonly plot: Plot;
  /** Null before the first event. */
  seats: SeatViews | null;
}

export function newTrace(plot: Plot = {}): SummaryFold {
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
    seatedAt: null,
    plot,
    seats: null,
  };
}

/** Adds the watched game's new events to the trace. */
export function follow(trace: SummaryFold, { seen, referee }: Pick<WatchedGame, 'seen' | 'referee'>): void {
  const find = (id: string): Letter | null => letterOf(referee.messages, id);
  trace.seats ??= newSeatViews(referee.settings, trace.plot);
  for (; trace.read < seen.length; trace.read += 1) {
    const next = seen[trace.read];
    if (next === undefined) return;
    take(trace, next.event, find);
    if (next.chosen) trace.chosenAt ??= next.event.at;
    followSeats(trace.seats, next.event, find);
    if (next.event.type === 'seated') begin(trace, next.event.at);
    const by = actorOf(next.event);
    if (by !== null) for (const rule of next.broken) slip(trace, rule, by);
  }
}

/** The players answer for neither the moves of a prologue nor the time that it took. */
function begin(trace: SummaryFold, at: number): void {
  if (trace.seatedAt !== null) return;
  trace.seatedAt = at;
  trace.lastAct = at;
  trace.slips.clear();
}

/** The seat that acted; null for events caused by the valley, the weather, the room or the host. */
function actorOf(event: GameEvent): Seat | null {
  switch (event.type) {
    case 'sent':
      return event.letter.from;
    case 'wrote':
      return event.world === true ? null : event.by;
    case 'answered':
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
    case 'crashed':
    case 'recovered':
    case 'stepped':
    case 'cued':
    case 'chose':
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
    if (trace.seats?.directed !== true) trace.bids = [...trace.bids, { seat: event.letter.from, at: event.at }];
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

/** `watched` is null if no game has begun, or none of its data has arrived yet. */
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
  const still = walkers.filter(({ messenger }) => messenger.due === null);
  const held = still.filter((walker) => !isWaitingItsTurn(walker, trace.plot)).length;
  const on = phase === 'playing' || phase === 'paused';
  const moment: Moment = { on, moving: walkers.length > still.length, now };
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
    resting: seatsOf(view.armies).filter((seat) => trace.seats !== null && rests(trace.seats, seat)),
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
  /** True while a game is playing or paused. */
  readonly on: boolean;
  /** True if some messenger is walking and is not held indefinitely. */
  readonly moving: boolean;
  readonly now: number;
}

/**
 * A room is stuck if its running game is undecided and may stay so without help. Either nothing moves and nobody has
 * acted for a while, or the officers duel. In a duel, they have tried more ballot numbers since the last vote than
 * there are officers.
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

/** The tasks of human players only, as their own pages show them. */
function tasksIn(view: RoomView, { seats, acts, seatedAt }: SummaryFold, now: number): readonly Task[] {
  if (seats === null) return [];
  return view.seats.flatMap(({ seat, member, bot }) =>
    member === null || bot ? [] : (taskOf(seats, seat, Math.max(acts.get(seat) ?? 0, seatedAt ?? 0), now) ?? []),
  );
}

/**
 * No officer is asked to try a higher ballot number while letters travel or another seat must act. Otherwise only one
 * officer is asked. An officer who has not written anything yet is always asked to begin.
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

/** Null if the lesson tells the officers to outbid each other, or wants no time to be chosen. */
function outbiddingIn({ armies, lesson }: RoomView, trace: SummaryFold): Outbidding | null {
  const { bids, seats } = trace;
  const [first, last] = [bids[0], bids.at(-1)];
  const before = bids.findLast(({ seat }) => seat !== last?.seat);
  if (first === undefined || last === undefined || before === undefined || !isDuel(trace, armies)) return null;
  const isTold = (seats?.parts.get(last.seat)?.cues.length ?? 0) > 0;
  const isWanted = lesson !== null && lessonAt(lesson)?.goals.some(({ kind }) => kind === 'undecided') === true;
  return isTold || isWanted ? null : { seat: last.seat, over: before.seat, since: first.at };
}
