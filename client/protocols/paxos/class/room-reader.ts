/** Reads a running game of Paxos for its card on the dashboard: what is chosen, who knows it, and whether officers duel. */
import { paxosMarking } from '#shared/protocols/paxos/class/marking.ts';
import { lessons } from '#shared/protocols/paxos/lessons/lessons.ts';
import type { GameEvent } from '#shared/protocols/paxos/play/events.ts';
import { hintsOn } from '#shared/protocols/paxos/play/help.ts';
import { samePair, type Letter } from '#shared/protocols/paxos/letters.ts';
import { knowledgeOf, type Referee } from '#shared/protocols/paxos/referee.ts';
import { seatsOf, type Seat } from '#shared/engine/game/seats.ts';
import { isBattle } from '#shared/engine/game/mode.ts';
import { letterOf } from '#shared/engine/game/message-log.ts';
import { bitCount } from '#shared/protocols/paxos/tally.ts';
import type { RoomView } from '#shared/wire/room-view.ts';
import { lessonFromView } from '#client/game/model/room-view.ts';
import type { WatchedGame } from '#shared/engine/diagram/watched-game.ts';
import { seatSummaryOf } from './seat-words.ts';
import { seatTaskOf } from './seat-task.ts';
import { updateSeatViews, newSeatViews, type SeatViews } from './seat-views.ts';
import {
  ROOM_IDLE_MS,
  type GameReader,
  type GameSnapshot,
  type ProposerDuel,
  type GameStatus,
} from '#client/class/base/protocol-parts.ts';
import type { JudgedEvent } from '#shared/protocols/paxos/judged-event.ts';
import { decisionOfMove } from '#shared/class/meetings/open-mistake.ts';
import { outline } from '#shared/protocols/paxos/outline.ts';

/** This many ballot numbers without a vote count as a duel. The limit is at least the number of officers plus one. */
const NUMBERS = 4;

export type PaxosCardOutcome =
  | { readonly kind: 'undecided' }
  | { readonly kind: 'chosen'; readonly value: string }
  | { readonly kind: 'broken'; readonly values: readonly string[] }
  /** Either nothing has moved since game time `since`, or `numbers` ballot numbers were tried since the last vote. */
  | { readonly kind: 'stuck'; readonly since: number; readonly numbers: number | null };

export interface PaxosGameStatus extends GameStatus {
  readonly outcome: PaxosCardOutcome;
  readonly held: number;
  /** How many ballot numbers were used. */
  readonly numbers: number;
  /** The most votes that any pair has. */
  readonly votes: { readonly value: string; readonly count: number } | null;
  readonly knowing: readonly Seat[];
}

interface Trace {
  readonly numbers: Set<number>;
  /** The seat and time of each new ballot number since the last vote, except those that a scene asked for. */
  bids: readonly { readonly seat: Seat; readonly at: number }[];
  readonly seats: SeatViews;
}

export function newReader(game: WatchedGame, plot: object): GameReader {
  const referee = game.referee as Referee;
  const find = (id: string): Letter | null => letterOf(referee.messages, id);
  const trace: Trace = {
    numbers: new Set(),
    bids: [],
    seats: newSeatViews({ ...game.setting, ...referee.settings }, plot),
  };
  return {
    follow(seen) {
      const { event } = seen as JudgedEvent;
      followBids(trace, event, find);
      updateSeatViews(trace.seats, event, find);
    },
    warningsOn({ event }, seat) {
      const view = trace.seats.views.get(seat);
      const move = view && paxosMarking.moveIn(event as GameEvent, view);
      return move ? hintsOn(view, move) : [];
    },
    decisionOn({ event }, seat) {
      const view = trace.seats.views.get(seat);
      const move = view && paxosMarking.moveIn(event as GameEvent, view);
      return move ? decisionOfMove(outline, paxosMarking, view, move) : null;
    },
    taskOf(seat, lastAct, now) {
      const walkers = [...game.walkers.values()].filter(({ messenger }) => messenger.due !== null);
      return seatTaskOf(
        trace.seats,
        seat,
        lastAct,
        now,
        walkers.map(({ letter }) => letter as Letter),
      );
    },
    read: (moment) => read(referee, trace, moment),
    holding(seat) {
      const view = trace.seats.views.get(seat);
      return view === undefined ? { lines: [] } : seatSummaryOf(view, referee.chosen);
    },
  };
}

function followBids(trace: Trace, event: GameEvent, find: (id: string) => Letter | null): void {
  if (event.type === 'sent' && event.letter.kind !== 'announce' && !trace.numbers.has(event.letter.n)) {
    trace.numbers.add(event.letter.n);
    if (!trace.seats.directed) trace.bids = [...trace.bids, { seat: event.letter.from, at: event.at }];
  }
  if (event.type !== 'answered') return;
  const asked = find(event.re);
  if (asked?.kind !== 'accept') return;
  if (event.reply?.kind === 'accepted' || samePair(event.notebook.accepted, asked)) trace.bids = [];
}

function read(referee: Referee, trace: Trace, moment: GameSnapshot): PaxosGameStatus {
  const { view, on, held } = moment;
  const seats = seatsOf(view.armies);
  // In a battle, the red army causes duels between officers, so they are nobody's fault.
  const isOpen = on && !isBattle(view) && view.game?.running !== false && referee.chosenValues.size === 0;
  return {
    outcome: outcomeOf(referee, trace, moment),
    held,
    numbers: trace.numbers.size,
    votes: mostVotes(referee),
    knowing: seats.filter((seat) => knowledgeOf(referee, seat).known.size > 0),
    outbidding: isOpen ? outbiddingIn(view, trace) : null,
  };
}

/**
 * A room is stuck if its running game is undecided and may stay so without help. Either nothing moves and nobody has
 * acted for a while, or the officers duel. In a duel, they have tried more ballot numbers since the last vote than
 * there are officers.
 */
function outcomeOf(
  { chosenValues, settings }: Referee,
  trace: Trace,
  { view, on, moving, now, lastAct: since }: GameSnapshot,
): PaxosCardOutcome {
  const [value, ...others] = chosenValues;
  if (value !== undefined) {
    return others.length > 0 ? { kind: 'broken', values: [value, ...others] } : { kind: 'chosen', value };
  }
  const numbers = trace.bids.length;
  if (on && !isBattle(view) && isDuel(trace, settings.armies)) return { kind: 'stuck', since, numbers };
  if (on && !moving && now - since >= ROOM_IDLE_MS) return { kind: 'stuck', since, numbers: null };
  return { kind: 'undecided' };
}

function mostVotes({ votes }: Referee): PaxosGameStatus['votes'] {
  const all = [...votes.values()].flatMap((values) =>
    [...values].map(([value, mask]) => ({ value, count: bitCount(mask) })),
  );
  return all.reduce<PaxosGameStatus['votes']>(
    (most, one) => (most === null || one.count >= most.count ? one : most),
    null,
  );
}

function isDuel({ bids }: Trace, armies: number): boolean {
  return bids.length >= Math.max(NUMBERS, armies + 1);
}

/** Null if the lesson tells the officers to outbid each other, or wants no time to be chosen. */
function outbiddingIn({ armies, lesson }: RoomView, trace: Trace): ProposerDuel | null {
  const { bids, seats } = trace;
  const first = bids[0];
  const last = bids.at(-1);
  const before = bids.findLast(({ seat }) => seat !== last?.seat);
  if (first === undefined || last === undefined || before === undefined || !isDuel(trace, armies)) return null;
  const isTold = seats.scripts.hasCues(last.seat);
  const isWanted = lessonFromView(lessons, lesson)?.goals.some(({ kind }) => kind === 'undecided') === true;
  return isTold || isWanted ? null : { seat: last.seat, over: before.seat, since: first.at };
}
