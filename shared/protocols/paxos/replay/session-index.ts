/** The index of a game of Paxos. It adds every seat's state after each event, and what could still be chosen. */
import { indexRecord, type SessionIndex as AnyIndex } from '#shared/engine/replay/session-index.ts';
import type { Violation } from '../finding.ts';
import { unprovenOrders } from '../judge/battle.ts';
import { newChoosableTracker, updateChoosable } from '../judge/choosable-tracker.ts';
import { seatsAffected, type JudgedEvent } from '../judged-event.ts';
import { notation, type SpaceTime } from '../notation.ts';
import type { GameEvent } from '../play/events.ts';
import type { Header } from '../play/header.ts';
import { isProtocolEvent, type SessionRecord } from '../play/record.ts';
import { generalIn, knowledgeOf, officerIn, type Referee } from '../referee.ts';
import {
  acceptorsOf,
  isAcceptor,
  proposersOf,
  seatsOf,
  type Acceptor,
  type Proposer,
  type Seat,
} from '#shared/engine/game/seats.ts';
import { valueAt, newTimeline, setValueFrom, type ValueTimeline } from '#shared/engine/replay/value-timeline.ts';
import { protocol } from '../protocol.ts';
import { valueSent } from '../proposer-state.ts';
import {
  BLANK_GENERAL,
  NO_KNOWLEDGE,
  BLANK_OFFICER,
  type GeneralSnapshot,
  type KnowledgeSnapshot,
  type OfficerSnapshot,
} from './seat-at.ts';

interface Timelines {
  readonly generals: ReadonlyMap<Acceptor, ValueTimeline<GeneralSnapshot>>;
  readonly officers: ReadonlyMap<Proposer, ValueTimeline<OfficerSnapshot>>;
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
  const gauge = newChoosableTracker();
  let guesses: readonly Violation[] = [];
  const index = indexRecord(protocol, record, notation, (judged, anyReferee) => {
    const { event, chosen } = judged as JudgedEvent;
    const referee = anyReferee as Referee;
    const { seq } = event;
    if (isProtocolEvent(event)) updateChoosable(gauge, referee, event);
    setValueFrom(timelines.gauge, seq, gauge.reading);
    if (event.type === 'ordered') guesses = unprovenOrders(referee);
    if (chosen) setValueFrom(timelines.chosen, seq, [...referee.chosenValues]);
    for (const seat of seatsAffected(referee, event)) noteSeat(timelines, seat, seq, referee);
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

function noteSeat({ generals, officers, minds }: Timelines, seat: Seat, seq: number, referee: Referee): void {
  if (isAcceptor(seat)) {
    const { notebook, acceptor } = generalIn(referee, seat);
    const owed = { promised: acceptor.promised, accepted: acceptor.accepted };
    const pages = generals.get(seat);
    if (pages) setValueFrom(pages, seq, { notebook, owed });
  } else {
    const { proposer } = officerIn(referee, seat);
    const n = proposer.highest;
    const pages = officers.get(seat);
    if (pages)
      setValueFrom(pages, seq, { n, value: valueSent(proposer, n), promises: proposer.promises.get(n)?.size ?? 0 });
  }
  const mind = minds.get(seat);
  const { known, told } = knowledgeOf(referee, seat);
  if (mind === undefined) return;
  const before = valueAt(mind, seq);
  // Knowledge only grows, so comparing lengths is enough.
  if (known.size !== before.known.length || told.size !== before.told.length)
    setValueFrom(mind, seq, { known: [...known.keys()], told: [...told.keys()] });
}
