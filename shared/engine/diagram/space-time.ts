/**
 * The space-time diagram as a fold of judged events: letters, their fates, and the meaning of each act. It has no sizes
 * or colours. Each event costs the same, however long the game is.
 */
import { isRain, type GameEvent } from '../game/events.ts';
import type { Setting } from '../game/header.ts';
import type { Letter } from '../game/message-log.ts';
import type { Messenger } from '../game/network.ts';
import type { Outline } from '../game/outline.ts';
import { armyOf, isProposer, type Proposer, type Seat } from '../game/seats.ts';
import type { JudgedEvent } from '../game/verdict.ts';
import { LONGEST_WAIT, newTimeScale, passTime, type TimeScale } from './time-scale.ts';
import { startProgress, type MessengerProgress } from './messenger-progress.ts';

/** How a letter is drawn. Phase 1 is thin, phase 2 thick, a refusal dashed, and any other letter dotted. */
export type LineStyle = 'thin' | 'thick' | 'dashed' | 'dotted';

/** A protocol's part in the diagram. The engine draws the lanes, the letters, raids, rain and broken rules. */
export interface DiagramNotation {
  /** For each kind of letter. */
  readonly lines: Readonly<Record<string, LineStyle>>;
  /** Whether the letter lies on its addressee's lane until it is answered. */
  awaitsAnswer(letter: Letter): boolean;
  /** Whether the letter's label matters so much that it is placed before the others. */
  isCrucial?(letter: Letter): boolean;
  /** Adds the protocol's own fields to a new diagram. */
  extend?(state: SpaceTime): SpaceTime;
  /** The earliest drawn time that leaves room for the event's marks and labels. */
  earliest(state: SpaceTime, judged: JudgedEvent): number;
  /** Adds the event's marks. It is called after the engine has drawn the event's letters. */
  draw(state: SpaceTime, judged: JudgedEvent): void;
}

/** One messenger with one copy of a letter: a line from its writer's lane to its addressee's. */
export interface Flight {
  /** Its index among all flights, in order of departure. */
  readonly nth: number;
  readonly letter: Letter;
  /** The sender's camp. */
  readonly army: number;
  readonly style: LineStyle;
  /** The sequence numbers of the events that sent the letter and ended the flight. */
  readonly sent: number;
  ended: number | null;
  /** The departure and the arrival or capture, in drawn time. `end` is null while the messenger walks. */
  readonly start: number;
  end: number | null;
  fate: 'walking' | 'arrived' | 'captured';
  /** The messenger's progress. Null if the record does not have it. */
  walker: MessengerProgress | null;
  /** True if the addressee learned something from this letter, so that it ends at an eye. */
  eye: boolean;
}

/** The period in which a seat has received a letter but has not answered it. */
export interface AnswerWait {
  readonly letter: Letter;
  readonly army: number;
  readonly start: number;
  end: number | null;
}

/** The time during which a seat is down after a raid, or is in doubt and can only wait. */
export interface Period {
  readonly seat: Seat;
  readonly kind: 'down' | 'doubt';
  readonly seq: number;
  readonly start: number;
  end: number | null;
}

export interface MarkPosition {
  readonly seq: number;
  readonly seat: Seat;
  /** In drawn time. */
  readonly time: number;
  /** It happened before the players sat down. */
  readonly isPrelude?: true;
}

/**
 * A protocol's mark, in one of the engine's shapes. A bracket shows `n`, a stamp `n` and `value`, and a page the mark's
 * label. A diamond is a decision for the whole game, with a line across all lanes. An eye shows what a seat has learned.
 */
export interface ProtocolMark extends MarkPosition {
  readonly type: string;
  readonly shape: 'bracket' | 'stamp' | 'page' | 'ring' | 'lozenge' | 'dot' | 'pennant' | 'diamond' | 'eye';
  /** The ballot number, in a protocol that has them. */
  readonly n?: number;
  readonly value?: string | null;
  /** For a stamp: the seq of the event that made it part of a diamond's quorum. */
  golden?: number | null;
  /** For a diamond: the stamps of its quorum, which are joined by a line. */
  readonly quorum?: readonly MarkPosition[];
}

/** Something that happens to a seat, and is nobody's move. */
export interface Mishap {
  readonly seat: Seat;
  readonly what: 'rain' | 'raid' | 'recovery';
}

export type Mark =
  | ProtocolMark
  | (MarkPosition & Mishap & { readonly type: 'mishap'; readonly shape: 'badge' })
  | (MarkPosition & {
      readonly type: 'violation';
      readonly shape: 'triangle';
      readonly n: number | null;
      readonly rules: readonly string[];
    });

export interface Span {
  readonly start: number;
  readonly end: number | null;
}

/** Spans that are still open, and spans that have ended. `done` is sorted by end. */
export interface Spans<T> {
  readonly open: Set<T>;
  readonly done: T[];
  /** The length of the longest span in `done`. */
  longest: number;
}

export interface PostedLetter {
  readonly letter: Letter;
  readonly seq: number;
  readonly start: number;
  /** The flights under way, by copy number. The key is 0 until an event names the messenger. */
  readonly flights: Map<number, Flight>;
  wait: AnswerWait | null;
  answered: boolean;
}

/** Mutated in place by its single owner. */
export interface SpaceTime extends TimeScale {
  readonly notation: DiagramNotation;
  readonly outline: Outline;
  readonly armies: number;
  /** The officer who wrote first has the lane above. */
  first: Proposer | null;
  /** The seq of the last event that happened before the players sat down. */
  prelude?: number;
  readonly active: Set<Seat>;
  /** The drawn time of each general's first commitment, such as a promise. Its lane is dotted until then. */
  readonly bound: Map<Seat, number>;
  /** The drawn time of each seat's first eye. Its lane is doubled from then on. */
  readonly knowing: Map<Seat, number>;
  readonly flights: Spans<Flight>;
  readonly waits: Spans<AnswerWait>;
  readonly periods: Spans<Period>;
  /** In the order in which they were made. */
  readonly marks: Mark[];
  /** The diamonds among the marks. */
  readonly chosen: ProtocolMark[];
  readonly posted: Map<string, PostedLetter>;
  /** For each seat: when a letter last arrived, and when the seat last answered one. */
  readonly arrived: Map<Seat, number>;
  readonly replied: Map<Seat, number>;
}

export function newSpaceTime(outline: Outline, notation: DiagramNotation, setting: Setting): SpaceTime {
  const state: SpaceTime = {
    ...newTimeScale(),
    notation,
    outline,
    armies: setting.armies,
    first: null,
    active: new Set(),
    bound: new Map(),
    knowing: new Map(),
    flights: { open: new Set(), done: [], longest: 0 },
    waits: { open: new Set(), done: [], longest: 0 },
    periods: { open: new Set(), done: [], longest: 0 },
    marks: [],
    chosen: [],
    posted: new Map(),
    arrived: new Map(),
    replied: new Map(),
  };
  return notation.extend?.(state) ?? state;
}

/** The army whose colour a seat has. It is 0 for an officer who camps alone. */
export function campOf({ outline }: SpaceTime, seat: Seat): number {
  return outline.officerCampsAlone === true && isProposer(seat) ? 0 : armyOf(seat);
}

/** The minimum distance between an event and its cause, in drawn milliseconds. */
const MIN_GAP = {
  /** A letter's way through the valley, and within a camp. */
  walk: 2000,
  camp: 300,
  /** From a letter's arrival to its reader's act, and from one answer to the next. */
  act: 500,
  answers: 900,
  /** Before a mishap, whose mark would otherwise cover the last act of the previous step. */
  mishap: 1500,
};

/** While no messenger walks, a wait is cut to this many milliseconds, so that the space goes to letters, not thinking time. */
export const LONGEST_LULL = 2000;

function isLull({ flights }: SpaceTime): boolean {
  for (const { walker } of flights.open) if (walker?.messenger.due !== null) return false;
  return true;
}

function earliest(state: SpaceTime, event: GameEvent): number {
  if (event.type === 'delivered' || event.type === 'captured') {
    const posted = state.posted.get(event.letter);
    if (posted === undefined) return 0;
    const { from, to } = posted.letter;
    const start = underWay(posted, event.copy)?.[1].start ?? posted.start;
    return start + (campOf(state, from) === campOf(state, to) ? MIN_GAP.camp : MIN_GAP.walk);
  }
  if (mishapOf(event) !== null) return state.time + MIN_GAP.mishap;
  const by = actorOf(event);
  if (by === null) return 0;
  const read = earliestAfter(state.arrived.get(by), MIN_GAP.act);
  return event.type === 'answered' ? Math.max(read, earliestAfter(state.replied.get(by), MIN_GAP.answers)) : read;
}

/** The drawn time that leaves this much room after an earlier one, if there is any. */
export const earliestAfter = (time: number | undefined, room: number): number => (time === undefined ? 0 : time + room);

export function drawEvent(state: SpaceTime, judged: JudgedEvent): void {
  const { event } = judged;
  passTime(state, event.seq, event.at, Math.max(earliest(state, event), state.notation.earliest(state, judged)));
  drawNow(state, judged);
}

/** Draws an event at the drawn time that the caller has advanced to. */
export function drawNow(state: SpaceTime, judged: JudgedEvent): void {
  const { event, broken } = judged;
  const { notation, marks } = state;
  updateSpans(state, event);
  state.longest = isLull(state) ? LONGEST_LULL : LONGEST_WAIT;
  const mishap = mishapOf(event);
  if (mishap !== null)
    marks.push({ ...markNow(state, event.seq, mishap.seat), ...mishap, type: 'mishap', shape: 'badge' });
  notation.draw(state, judged);
  const by = actorOf(event);
  if (by === null || broken.length === 0) return;
  marks.push({
    ...markNow(state, event.seq, by),
    type: 'violation',
    shape: 'triangle',
    n: numberOf(event),
    rules: broken,
  });
}

function updateSpans(state: SpaceTime, event: GameEvent): void {
  switch (event.type) {
    case 'sent':
      return post(state, event.seq, event.letter);
    case 'departed':
    case 'diverted':
      return trackMessenger(state, event, event.at);
    case 'delivered':
      return arrive(state, event);
    case 'captured':
      land(state, event, 'captured');
      return;
    case 'answered': {
      endWait(state, event.re);
      const { reply, seq, by } = event;
      state.replied.set(by, state.time);
      if (reply !== null) post(state, seq, reply);
      return;
    }
    case 'crashed':
      // The letters that the seat hadn't answered are burnt.
      for (const { letter } of state.waits.open) if (letter.to === event.seat) endWait(state, letter.id);
      return setPeriod(state, event.seq, event.seat, 'down', true);
    case 'recovered':
      return setPeriod(state, event.seq, event.seat, 'down', false);
    default:
      return;
  }
}

export function markNow({ time, prelude }: SpaceTime, seq: number, seat: Seat): MarkPosition {
  return seq === prelude ? { seq, seat, time, isPrelude: true } : { seq, seat, time };
}

export function addMark(state: SpaceTime, mark: ProtocolMark): void {
  state.marks.push(mark);
  if (mark.shape === 'diamond') state.chosen.push(mark);
  if (mark.shape === 'eye' && !state.knowing.has(mark.seat)) state.knowing.set(mark.seat, mark.time);
}

export function markCommitted({ bound, time }: SpaceTime, general: Seat): void {
  if (!bound.has(general)) bound.set(general, time);
}

/** Begins or ends a seat's period of this kind, unless that has already happened. */
export function setPeriod(state: SpaceTime, seq: number, seat: Seat, kind: Period['kind'], holds: boolean): void {
  const { periods, time } = state;
  const current = [...periods.open].find((period) => period.seat === seat && period.kind === kind);
  if (holds && current === undefined) periods.open.add({ seat, kind, seq, start: time, end: null });
  if (holds || current === undefined) return;
  current.end = time;
  close(periods, current);
}

function post(state: SpaceTime, seq: number, letter: Letter): void {
  const { from, to, id } = letter;
  state.active.add(from).add(to);
  if (state.first === null && isProposer(from)) state.first = from;
  const posted: PostedLetter = { letter, seq, start: state.time, flights: new Map(), wait: null, answered: false };
  state.posted.set(id, posted);
  addFlight(state, posted, 0, state.time);
}

function addFlight(state: SpaceTime, posted: PostedLetter, copy: number, start: number): Flight {
  const { letter, seq: sent, flights } = posted;
  const nth = state.flights.done.length + state.flights.open.size;
  const flight: Flight = {
    nth,
    letter,
    army: campOf(state, letter.from),
    sent,
    start,
    end: null,
    ended: null,
    style: state.notation.lines[letter.kind] ?? 'dotted',
    fate: 'walking',
    walker: null,
    eye: false,
  };
  flights.set(copy, flight);
  state.flights.open.add(flight);
  return flight;
}

function trackMessenger(state: SpaceTime, messenger: Messenger, at: number): void {
  const posted = state.posted.get(messenger.letter);
  if (posted === undefined) return;
  const { letter, flights } = posted;
  const unnamed = flights.get(0);
  if (unnamed !== undefined && !flights.has(messenger.copy)) {
    flights.delete(0);
    flights.set(messenger.copy, unnamed);
  }
  const flight = flights.get(messenger.copy) ?? addFlight(state, posted, messenger.copy, state.time);
  flight.walker = startProgress(flight.walker, messenger, letter, at);
}

type Landing = Extract<GameEvent, { type: 'delivered' | 'captured' }>;

/** Finds the flight of this copy, or else any flight under way. A record without messengers has no copy numbers. */
function underWay({ flights }: PostedLetter, copy: number): readonly [number, Flight] | undefined {
  const named = flights.get(copy);
  return named === undefined ? [...flights][0] : [copy, named];
}

function land(state: SpaceTime, { seq, letter, copy }: Landing, fate: 'arrived' | 'captured'): PostedLetter | null {
  const posted = state.posted.get(letter);
  if (posted === undefined) return null;
  const { flights, start } = posted;
  // If no flight is under way, create one. Its departure was not recorded.
  const [under, flight] = underWay(posted, copy) ?? [copy, addFlight(state, posted, copy, start)];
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
  if (posted === null) return;
  state.arrived.set(posted.letter.to, state.time);
  if (posted.answered || posted.wait !== null || !state.notation.awaitsAnswer(posted.letter)) return;
  posted.wait = { letter: posted.letter, army: campOf(state, posted.letter.from), start: state.time, end: null };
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

function close<T extends Span>(spans: Spans<T>, ended: T): void {
  spans.open.delete(ended);
  spans.done.push(ended);
  spans.longest = Math.max(spans.longest, (ended.end ?? 0) - ended.start);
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

/** The ballot number of a letter, a move or a mark. Null if it has none. */
export function ballotNumberOf(any: object | null): number | null {
  return any !== null && 'n' in any && typeof any.n === 'number' ? any.n : null;
}

/** The ballot number that a move was about. A move without a letter may have one of its own. */
function numberOf(event: GameEvent): number | null {
  return ballotNumberOf(event.type === 'sent' ? event.letter : event.type === 'answered' ? event.reply : event);
}
