/**
 * The space-time diagram as a fold of judged events: letters, their fates, and the meaning of each act. It has no sizes
 * or colours. Each event costs the same, however long the game is.
 */
import type { GameEvent } from '../paxos/play/events.ts';
import type { Messenger } from '../game/network.ts';
import { isRain } from '../game/events.ts';
import { isRequest, type Letter, type Pair } from '../paxos/letters.ts';
import type { RuleId } from '../paxos/rules.ts';
import { armyOf, isProposer, type Acceptor, type Proposer, type Seat } from '../game/seats.ts';
import { LONGEST_WAIT, newTimeScale, passTime, type TimeScale } from './time-scale.ts';
import { binarySearch } from './binary-search.ts';
import { walkOn, type MessengerProgress } from './messenger-progress.ts';
import type { JudgedEvent } from '../paxos/judged-event.ts';

/** One messenger with one copy of a letter: a line from its writer's lane to its addressee's. */
export interface Flight {
  /** Its index among all flights, in order of departure. */
  readonly nth: number;
  readonly letter: Letter;
  /** The sequence numbers of the events that sent the letter and ended the flight. */
  readonly sent: number;
  ended: number | null;
  /** The departure and the arrival or capture, in drawn time. `end` is null while the messenger walks. */
  readonly start: number;
  end: number | null;
  fate: 'walking' | 'arrived' | 'captured';
  /** The messenger's progress. Null if the record does not have it. */
  walker: MessengerProgress | null;
  /** True if the addressee learned a chosen time from this letter. */
  eye: boolean;
}

/** The period in which a general has received a letter but has not answered it. */
export interface Wait {
  readonly letter: Letter;
  readonly start: number;
  end: number | null;
}

interface MarkAt {
  readonly seq: number;
  readonly seat: Seat;
  /** In drawn time. */
  readonly time: number;
}

export interface VoteMark extends MarkAt, Pair {
  readonly type: 'vote';
  /** The event since which this vote belongs to a quorum that chose its time. Null if it belongs to none. */
  golden: number | null;
}

export interface ChosenMark extends MarkAt, Pair {
  readonly type: 'chosen';
  readonly quorum: readonly VoteMark[];
}

/** Something that happens to a seat, and is nobody's move. */
export interface Mishap {
  readonly seat: Seat;
  readonly what: 'rain' | 'raid' | 'recovery';
}

export type Mark =
  | (MarkAt & Mishap & { readonly type: 'mishap' })
  | (MarkAt & { readonly type: 'promise'; readonly n: number })
  | VoteMark
  | (MarkAt & { readonly type: 'refusal'; readonly n: number })
  | (MarkAt & Pair & { readonly type: 'claim' })
  | (MarkAt & { readonly type: 'announcement'; readonly value: string })
  | (MarkAt & { readonly type: 'order'; readonly value: string | null })
  | (MarkAt & { readonly type: 'violation'; readonly n: number | null; readonly rules: readonly RuleId[] })
  | ChosenMark
  | (MarkAt & { readonly type: 'knows'; readonly value: string });

/** Spans that are still open, and spans that have ended. `done` is sorted by end. */
export interface Spans<T> {
  readonly open: Set<T>;
  readonly done: T[];
}

interface Posted {
  readonly letter: Letter;
  readonly seq: number;
  readonly start: number;
  /** The flights under way, by copy number. The key is 0 until an event names the messenger. */
  readonly flights: Map<number, Flight>;
  wait: Wait | null;
  answered: boolean;
}

/** Mutated in place by its single owner. */
export interface SpaceTime extends TimeScale {
  readonly armies: number;
  /** The officer who wrote first has the lane above. */
  first: Proposer | null;
  /** The seats that are the sender or addressee of a letter. */
  readonly active: Set<Seat>;
  /** The drawn time of each general's first promise or vote. */
  readonly bound: Map<Acceptor, number>;
  /** The drawn time at which each seat first knew a chosen time. */
  readonly knowing: Map<Seat, number>;
  readonly flights: Spans<Flight>;
  readonly waits: Spans<Wait>;
  /** In the order in which they were made. */
  readonly marks: Mark[];
  readonly chosen: ChosenMark[];
  readonly posted: Map<string, Posted>;
  /** The first votes for each number and time. */
  readonly votes: Map<string, VoteMark[]>;
  readonly announced: Set<string>;
  /** For each seat: when a letter last arrived, and when the seat last answered one. */
  readonly arrived: Map<Seat, number>;
  readonly replied: Map<Seat, number>;
  /** For each officer: when a promise last reported a time. */
  readonly reported: Map<Seat, number>;
}

export function newSpaceTime(armies: number): SpaceTime {
  return {
    ...{ ...newTimeScale(), armies, first: null, active: new Set(), bound: new Map(), knowing: new Map() },
    flights: { open: new Set(), done: [] },
    waits: { open: new Set(), done: [] },
    ...{ marks: [], chosen: [], posted: new Map(), votes: new Map(), announced: new Set() },
    ...{ arrived: new Map(), replied: new Map(), reported: new Map() },
  };
}

/** The minimum distance between an event and its cause, in drawn milliseconds. */
const ROOM = {
  /** A letter's way through the valley, and within a camp. */
  walk: 2000,
  camp: 300,
  /** From a letter's arrival to its reader's act, and from one answer to the next. */
  act: 500,
  answers: 900,
  /** From an answer to the general's next acceptance, whose stamp is wide. */
  stamp: 5500,
  /** From a promise that reports a time to the officer's next letter. The report's label goes between them. */
  report: 8000,
  /** Before a mishap, which would otherwise cover the act that ended the step before. */
  mishap: 1500,
};

/** While no messenger walks, a wait is shortened to this, so that the letters get the room and not the thinking. */
export const LONGEST_LULL = 2000;

function isLull({ flights }: SpaceTime): boolean {
  for (const { walker } of flights.open) if (walker?.messenger.due !== null) return false;
  return true;
}

/** The earliest drawn time of an event, given the events that caused it. */
function earliest(state: SpaceTime, event: GameEvent): number {
  if (event.type === 'delivered' || event.type === 'captured') {
    const posted = state.posted.get(event.letter);
    if (posted === undefined) return 0;
    const { from, to } = posted.letter;
    const start = underWay(posted, event.copy)?.[1].start ?? posted.start;
    return start + (armyOf(from) === armyOf(to) ? ROOM.camp : ROOM.walk);
  }
  if (mishapOf(event) !== null) return state.time + ROOM.mishap;
  const by = actorOf(event);
  if (by === null) return 0;
  const after = (times: ReadonlyMap<Seat, number>, room: number) => (times.get(by) ?? -room) + room;
  const read = after(state.arrived, ROOM.act);
  // A label is no reason to distort a game that has been drawn to scale so far.
  if (event.type === 'sent' && state.folds.length > 0) return Math.max(read, after(state.reported, ROOM.report));
  if (event.type !== 'answered') return read;
  return Math.max(read, after(state.replied, event.reply?.kind === 'accepted' ? ROOM.stamp : ROOM.answers));
}

export function draw(state: SpaceTime, { event, broken, chosen, vote, learned }: JudgedEvent): void {
  passTime(state, event.seq, event.at, earliest(state, event));
  happen(state, event);
  state.longest = isLull(state) ? LONGEST_LULL : LONGEST_WAIT;
  const mishap = mishapOf(event);
  if (mishap !== null) mark(state, { ...here(state, event.seq, mishap.seat), ...mishap, type: 'mishap' });
  const by = actorOf(event);
  if (by !== null && isActor(by) && vote !== null) castVote(state, event.seq, by, vote, chosen);
  if (by !== null && broken.length > 0)
    mark(state, { ...here(state, event.seq, by), type: 'violation', n: numberOf(event), rules: broken });
  for (const { seat, value } of learned) {
    mark(state, { ...here(state, event.seq, seat), type: 'knows', value });
    if (!state.knowing.has(seat)) state.knowing.set(seat, state.time);
    if (event.type === 'delivered') {
      const landed = state.flights.done.at(-1);
      if (landed !== undefined) landed.eye = true;
    }
  }
}

function happen(state: SpaceTime, event: GameEvent): void {
  switch (event.type) {
    case 'sent':
      return post(state, event.seq, event.letter);
    case 'departed':
    case 'diverted':
      return setOut(state, event, event.at);
    case 'delivered':
      return arrive(state, event);
    case 'captured':
      land(state, event, 'captured');
      return;
    case 'answered': {
      endWait(state, event.re);
      const { reply, seq, by } = event;
      state.replied.set(by, state.time);
      if (reply === null) return;
      post(state, seq, reply);
      if (reply.kind === 'promise') {
        bind(state, by);
        mark(state, { ...here(state, seq, by), type: 'promise', n: reply.n });
      }
      if (reply.kind === 'reject') mark(state, { ...here(state, seq, by), type: 'refusal', n: reply.n });
      return;
    }
    case 'claimed': {
      const { seq, by, n, value } = event;
      return mark(state, { ...here(state, seq, by), type: 'claim', n, value });
    }
    case 'ordered':
      return mark(state, { ...here(state, event.seq, event.by), type: 'order', value: event.value });
    case 'crashed':
      // The letters that the seat hadn't answered are burnt.
      for (const { letter } of state.waits.open) if (letter.to === event.seat) endWait(state, letter.id);
      return;
    default:
      // Other events are not drawn.
      return;
  }
}

function here({ time }: SpaceTime, seq: number, seat: Seat): MarkAt {
  return { seq, seat, time };
}

function mark({ marks }: SpaceTime, made: Mark): void {
  marks.push(made);
}

function bind({ bound, time }: SpaceTime, general: Acceptor): void {
  if (!bound.has(general)) bound.set(general, time);
}

function post(state: SpaceTime, seq: number, letter: Letter): void {
  const { from, to, id } = letter;
  state.active.add(from).add(to);
  if (state.first === null && isProposer(from)) state.first = from;
  const posted: Posted = { letter, seq, start: state.time, flights: new Map(), wait: null, answered: false };
  state.posted.set(id, posted);
  fly(state, posted, 0, state.time);
  if (letter.kind !== 'announce') return;
  // One announcement, though each addressee gets a letter of its own.
  const key = `${from} ${letter.value}`;
  if (state.announced.has(key)) return;
  state.announced.add(key);
  mark(state, { ...here(state, seq, from), type: 'announcement', value: letter.value });
}

function fly(state: SpaceTime, posted: Posted, copy: number, start: number): Flight {
  const { letter, seq: sent, flights } = posted;
  const nth = state.flights.done.length + state.flights.open.size;
  const flight: Flight = {
    ...{ nth, letter, sent, start, end: null, ended: null },
    ...{ fate: 'walking', walker: null, eye: false },
  };
  flights.set(copy, flight);
  state.flights.open.add(flight);
  return flight;
}

function setOut(state: SpaceTime, messenger: Messenger, at: number): void {
  const posted = state.posted.get(messenger.letter);
  if (posted === undefined) return;
  const { letter, flights } = posted;
  const unnamed = flights.get(0);
  if (unnamed !== undefined && !flights.has(messenger.copy)) {
    flights.delete(0);
    flights.set(messenger.copy, unnamed);
  }
  const flight = flights.get(messenger.copy) ?? fly(state, posted, messenger.copy, state.time);
  flight.walker = walkOn(flight.walker, messenger, letter, at);
}

type Landing = Extract<GameEvent, { type: 'delivered' | 'captured' }>;

/** Finds the flight of this copy, or else any flight under way. A record without messengers has no copy numbers. */
function underWay({ flights }: Posted, copy: number): readonly [number, Flight] | undefined {
  const named = flights.get(copy);
  return named === undefined ? [...flights][0] : [copy, named];
}

function land(state: SpaceTime, { seq, letter, copy }: Landing, fate: 'arrived' | 'captured'): Posted | null {
  const posted = state.posted.get(letter);
  if (posted === undefined) return null;
  const { flights, start } = posted;
  // If no flight is under way, create one. Its departure was not recorded.
  const [under, flight] = underWay(posted, copy) ?? [copy, fly(state, posted, copy, start)];
  flights.delete(under);
  flight.end = state.time;
  flight.ended = seq;
  flight.fate = fate;
  flight.walker = null;
  close(state.flights, flight);
  return posted;
}

function arrive(state: SpaceTime, event: Landing): void {
  const posted = land(state, event, 'arrived');
  if (posted !== null) state.arrived.set(posted.letter.to, state.time);
  if (posted?.letter.kind === 'promise' && posted.letter.accepted !== null)
    state.reported.set(posted.letter.to, state.time);
  if (posted === null || posted.answered || posted.wait !== null || !isRequest(posted.letter)) return;
  posted.wait = { letter: posted.letter, start: state.time, end: null };
  state.waits.open.add(posted.wait);
}

function endWait(state: SpaceTime, re: string): void {
  const posted = state.posted.get(re);
  if (posted === undefined) return;
  posted.answered = true;
  if (posted.wait === null || posted.wait.end !== null) return;
  posted.wait.end = state.time;
  close(state.waits, posted.wait);
}

function close<T>({ open, done }: Spans<T>, ended: T): void {
  open.delete(ended);
  done.push(ended);
}

function castVote(state: SpaceTime, seq: number, by: Acceptor, { n, value }: Pair, chosen: boolean): void {
  bind(state, by);
  const vote: VoteMark = { ...here(state, seq, by), type: 'vote', n, value, golden: null };
  mark(state, vote);
  const key = `${n} ${value}`;
  const votes = state.votes.get(key) ?? [];
  if (votes.length === 0) state.votes.set(key, votes);
  if (!votes.some(({ seat }) => seat === by)) votes.push(vote);
  if (!chosen) return;
  for (const each of votes) each.golden ??= seq;
  const made: ChosenMark = { ...here(state, seq, by), type: 'chosen', n, value, quorum: [...votes] };
  state.chosen.push(made);
  mark(state, made);
}

export function actorOf(event: GameEvent): Seat | null {
  if (event.type === 'sent') return event.letter.from;
  return 'by' in event && !isRain(event) ? event.by : null;
}

export function mishapOf(event: GameEvent): Mishap | null {
  if (isRain(event)) return { seat: event.by, what: 'rain' };
  if (event.type === 'crashed') return { seat: event.seat, what: 'raid' };
  return event.type === 'recovered' ? { seat: event.seat, what: 'recovery' } : null;
}

/** The number that an act was about. */
function numberOf(event: GameEvent): number | null {
  if (event.type === 'claimed') return event.n;
  const letter = event.type === 'sent' ? event.letter : event.type === 'answered' ? event.reply : null;
  return letter !== null && 'n' in letter ? letter.n : null;
}

const isActor = (seat: Seat): seat is Acceptor => !isProposer(seat);

interface Span {
  readonly start: number;
  readonly end: number | null;
}

/** Everything that overlaps a part of drawn time. The search skips the rest, except for the newest letters. */
export function spansIn<T extends Span>({ open, done }: Spans<T>, from: number, to: number): readonly T[] {
  const ended = done.slice(binarySearch(done, ({ end }) => (end ?? 0) >= from));
  return [...ended, ...open].filter(({ start }) => start <= to);
}

export function marksIn({ marks }: SpaceTime, from: number, to: number): readonly Mark[] {
  return marks.slice(
    binarySearch(marks, ({ time }) => time >= from),
    binarySearch(marks, ({ time }) => time > to),
  );
}
