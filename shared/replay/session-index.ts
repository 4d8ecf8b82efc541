/**
 * An index of one session for replays, made in one pass over its record. It holds the meaning of each event, and what
 * held for every seat after it. It never changes, and every moment costs about the same to read.
 */
import { draw, newSpaceTime, type SpaceTime } from '../diagram/space-time.ts';
import { newWatchedGame, watchEvent, type WatchedGame } from '../diagram/watched-game.ts';
import type { MessengerProgress } from '../diagram/messenger-progress.ts';
import type { JudgedEvent } from '../paxos/judged-event.ts';
import type { GameEvent } from '../paxos/play/events.ts';
import type { Header } from '../paxos/play/header.ts';
import { isProtocolEvent, type SessionRecord } from '../paxos/play/record.ts';
import { newGauge, turnGauge, type Gauge } from '../paxos/judge/gauge.ts';
import { generalIn, knowledgeOf, officerIn } from '../paxos/referee.ts';
import {
  acceptorsOf,
  isAcceptor,
  isProposer,
  proposerOf,
  proposersOf,
  armyOf,
  seatsOf,
  type Acceptor,
  type Proposer,
  type Seat,
} from '../game/seats.ts';
import { letterOf } from '../game/message-log.ts';
import { valueAt, newTimeline, note, type ValueTimeline } from './value-timeline.ts';
import { momentsOf, type Moment } from './moments.ts';
import {
  BLANK_GENERAL,
  BLANK_MIND,
  BLANK_OFFICER,
  mindNow,
  standingOfGeneral,
  standingOfOfficer,
  type GeneralStanding,
  type Mind,
  type OfficerStanding,
} from '../paxos/replay/seat-at.ts';
import { replayable } from './tolerant-reader.ts';

export interface SessionIndex {
  readonly header: Header;
  /** In order. A seq may be missing if the record holds events that this game does not know. */
  readonly events: readonly GameEvent[];
  readonly seqs: readonly number[];
  /** The meaning of each event, at the same indexes as `events`. */
  readonly seen: readonly JudgedEvent[];
  /** The space-time diagram of the whole game. */
  readonly drawing: SpaceTime;
  readonly generals: ReadonlyMap<Acceptor, ValueTimeline<GeneralStanding>>;
  readonly officers: ReadonlyMap<Proposer, ValueTimeline<OfficerStanding>>;
  readonly minds: ReadonlyMap<Seat, ValueTimeline<Mind>>;
  /** The values that can still be chosen, sorted, "open" last where any can. */
  readonly gauge: ValueTimeline<readonly string[]>;
  readonly chosen: ValueTimeline<readonly string[]>;
  /** Messengers under way, oldest first. Holds only the newest `WALKERS`. */
  readonly walkers: ValueTimeline<readonly MessengerProgress[]>;
  readonly captured: ValueTimeline<number>;
  readonly paused: ValueTimeline<boolean>;
  /** The notable moments, in order. */
  readonly moments: readonly Moment[];
}

/** More do not fit on a map. */
const WALKERS = 40;

export function sessionIndexOf({ header, events: lines }: SessionRecord): SessionIndex {
  const { armies } = header;
  const events = replayable(lines, armies);
  const state = newWatchedGame(header);
  const index: SessionIndex = {
    header,
    events,
    seqs: events.map(({ seq }) => seq),
    seen: state.seen,
    drawing: newSpaceTime(armies),
    generals: new Map(acceptorsOf(armies).map((seat) => [seat, newTimeline(BLANK_GENERAL)])),
    officers: new Map(proposersOf(armies).map((seat) => [seat, newTimeline(BLANK_OFFICER)])),
    minds: new Map(seatsOf(armies).map((seat) => [seat, newTimeline(BLANK_MIND)])),
    gauge: newTimeline<readonly string[]>(['open']),
    chosen: newTimeline<readonly string[]>([]),
    walkers: newTimeline<readonly MessengerProgress[]>([]),
    captured: newTimeline(0),
    paused: newTimeline(false),
    moments: [],
  };
  const gauge = newGauge();
  for (const event of events) {
    watchEvent(state, event);
    take(index, state, gauge, event);
  }
  return { ...index, moments: momentsOf(state.seen) };
}

function take(index: SessionIndex, state: WatchedGame, gauge: Gauge, event: GameEvent): void {
  const { seq } = event;
  const { referee, walkers, seen } = state;
  const seenLast = seen.at(-1);
  if (seenLast !== undefined) draw(index.drawing, seenLast);
  if (isProtocolEvent(event)) turnGauge(gauge, referee, event);
  note(index.gauge, seq, gauge.reading);
  if (seenLast?.chosen === true) note(index.chosen, seq, [...referee.chosenValues]);
  for (const seat of concerned(state, event)) {
    if (isAcceptor(seat)) noteGeneral(index, seat, seq, state);
    else if (isProposer(seat)) noteOfficer(index, seat, seq, state);
  }
  switch (event.type) {
    case 'departed':
    case 'diverted':
    case 'delivered':
    case 'captured':
      note(index.walkers, seq, [...walkers.values()].slice(-WALKERS));
      if (event.type === 'captured') note(index.captured, seq, valueAt(index.captured, seq) + 1);
      return;
    case 'paused':
    case 'resumed':
      note(index.paused, seq, event.type === 'paused');
      return;
    default:
      // Nothing else moves a messenger or stops time.
      return;
  }
}

/** The seats whose state an event can change. */
function concerned({ referee }: WatchedGame, event: GameEvent): readonly Seat[] {
  switch (event.type) {
    case 'sent':
      return [event.letter.from];
    case 'delivered': {
      const letter = letterOf(referee.messages, event.letter);
      return letter === null ? [] : [letter.to];
    }
    case 'answered':
      // In a shared tent the officer sees the vote.
      return referee.settings.tent === 'shared' ? [event.by, proposerOf(armyOf(event.by))] : [event.by];
    case 'wrote':
      return [event.by];
    default:
      return [];
  }
}

function noteGeneral({ generals, minds }: SessionIndex, seat: Acceptor, seq: number, { referee }: WatchedGame): void {
  const pages = generals.get(seat);
  if (pages !== undefined) note(pages, seq, standingOfGeneral(generalIn(referee, seat)));
  noteMind(minds, seat, seq, referee);
}

function noteOfficer({ officers, minds }: SessionIndex, seat: Proposer, seq: number, { referee }: WatchedGame): void {
  const pages = officers.get(seat);
  if (pages !== undefined) note(pages, seq, standingOfOfficer(officerIn(referee, seat), referee.quorum));
  noteMind(minds, seat, seq, referee);
}

function noteMind(minds: SessionIndex['minds'], seat: Seat, seq: number, referee: WatchedGame['referee']): void {
  const history = minds.get(seat);
  if (history === undefined) return;
  const before = valueAt(history, seq);
  const now = mindNow(knowledgeOf(referee, seat));
  // Knowledge only grows, so comparing lengths is enough.
  if (now.known.length !== before.known.length || now.told.length !== before.told.length) note(history, seq, now);
}
