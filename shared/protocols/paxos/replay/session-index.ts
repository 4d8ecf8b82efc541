/** The index of a game of Paxos. It adds what held for every seat after each event, and what could still be chosen. */
import { indexRecord, type SessionIndex as AnyIndex } from '../../../engine/replay/session-index.ts';
import type { Violation } from '../finding.ts';
import { unprovenOrders } from '../judge/battle.ts';
import { newGauge, turnGauge } from '../judge/gauge.ts';
import type { JudgedEvent } from '../judged-event.ts';
import { notation, type SpaceTime } from '../notation.ts';
import type { GameEvent } from '../play/events.ts';
import type { Header } from '../play/header.ts';
import { isProtocolEvent, type SessionRecord } from '../play/record.ts';
import { generalIn, knowledgeOf, officerIn, type Referee } from '../referee.ts';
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
} from '../../../engine/game/seats.ts';
import { letterOf } from '../../../engine/game/message-log.ts';
import { valueAt, newTimeline, note, type ValueTimeline } from '../../../engine/replay/value-timeline.ts';
import { protocol } from '../protocol.ts';
import {
  BLANK_GENERAL,
  NO_KNOWLEDGE,
  BLANK_OFFICER,
  snapshotOf,
  standingOfGeneral,
  standingOfOfficer,
  type GeneralStanding,
  type KnowledgeSnapshot,
  type OfficerStanding,
} from './seat-at.ts';

interface Timelines {
  readonly generals: ReadonlyMap<Acceptor, ValueTimeline<GeneralStanding>>;
  readonly officers: ReadonlyMap<Proposer, ValueTimeline<OfficerStanding>>;
  readonly minds: ReadonlyMap<Seat, ValueTimeline<KnowledgeSnapshot>>;
  /** The values that can still be chosen, sorted, "open" last where any can. */
  readonly gauge: ValueTimeline<readonly string[]>;
  readonly chosen: ValueTimeline<readonly string[]>;
}

export type SessionIndex = Timelines &
  Omit<AnyIndex, 'header' | 'events' | 'seen' | 'drawing'> & {
    readonly header: Header;
    readonly events: readonly GameEvent[];
    readonly seen: readonly JudgedEvent[];
    readonly drawing: SpaceTime;
  };

export function sessionIndexOf(record: SessionRecord): SessionIndex {
  const { armies } = record.header;
  const timelines: Timelines = {
    generals: new Map(acceptorsOf(armies).map((seat) => [seat, newTimeline(BLANK_GENERAL)])),
    officers: new Map(proposersOf(armies).map((seat) => [seat, newTimeline(BLANK_OFFICER)])),
    minds: new Map(seatsOf(armies).map((seat) => [seat, newTimeline(NO_KNOWLEDGE)])),
    gauge: newTimeline<readonly string[]>(['open']),
    chosen: newTimeline<readonly string[]>([]),
  };
  const gauge = newGauge();
  let guesses: readonly Violation[] = [];
  const index = indexRecord(protocol, record, notation, (judged, anyReferee) => {
    const [{ event, chosen }, referee] = [judged as JudgedEvent, anyReferee as Referee];
    const { seq } = event;
    if (isProtocolEvent(event)) turnGauge(gauge, referee, event);
    note(timelines.gauge, seq, gauge.reading);
    if (event.type === 'ordered') guesses = unprovenOrders(referee);
    if (chosen) note(timelines.chosen, seq, [...referee.chosenValues]);
    for (const seat of concerned(referee, event)) {
      if (isAcceptor(seat)) noteGeneral(timelines, seat, seq, referee);
      else if (isProposer(seat)) noteOfficer(timelines, seat, seq, referee);
    }
  });
  for (const guess of guesses) markGuess(index.drawing, guess);
  return { ...index, ...timelines } as SessionIndex;
}

/** Only an army's last order counts, so a guess can be marked only once the game is over. */
function markGuess({ marks }: AnyIndex['drawing'], { seq, rule }: Violation): void {
  const at = marks.findLastIndex((mark) => mark.seq === seq);
  const order = marks[at];
  if (order === undefined) return;
  const { seat, time } = order;
  marks.splice(at + 1, 0, { seq, seat, time, type: 'violation', shape: 'triangle', n: null, rules: [rule] });
}

/** The seats whose state an event can change. */
function concerned(referee: Referee, event: GameEvent): readonly Seat[] {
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

function noteGeneral({ generals, minds }: Timelines, seat: Acceptor, seq: number, referee: Referee): void {
  const pages = generals.get(seat);
  if (pages !== undefined) note(pages, seq, standingOfGeneral(generalIn(referee, seat)));
  noteMind(minds, seat, seq, referee);
}

function noteOfficer({ officers, minds }: Timelines, seat: Proposer, seq: number, referee: Referee): void {
  const pages = officers.get(seat);
  if (pages !== undefined) note(pages, seq, standingOfOfficer(officerIn(referee, seat), referee.quorum));
  noteMind(minds, seat, seq, referee);
}

function noteMind(minds: Timelines['minds'], seat: Seat, seq: number, referee: Referee): void {
  const history = minds.get(seat);
  if (history === undefined) return;
  const before = valueAt(history, seq);
  const now = snapshotOf(knowledgeOf(referee, seat));
  // Knowledge only grows, so comparing lengths is enough.
  if (now.known.length !== before.known.length || now.told.length !== before.told.length) note(history, seq, now);
}
