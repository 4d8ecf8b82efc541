/**
 * A moment of a recorded game, set up on the engine so that a reader can play every part. No clock runs and nothing is
 * left to chance: each messenger waits until the reader delivers or captures it.
 */
import type { Actor } from '../../../engine/game/commands.ts';
import type * as Engine from '../../../engine/game/events.ts';
import { seatChangedBy } from '../../../engine/game/events.ts';
import { newRedactor } from '../../../engine/game/evolve.ts';
import { CALM_VALLEY, type Messenger } from '../../../engine/game/network.ts';
import type { RecordEvent } from '../../../engine/game/record.ts';
import type { Refusal } from '../../../engine/game/refusal.ts';
import { acceptorsOf, armyOf, proposersOf, seatsOf, type Proposer, type Seat } from '../../../engine/game/seats.ts';
import { viewAt } from '../../../engine/game/state.ts';
import type { Action } from '../../../engine/replay/side-line.ts';
import { isSameAct } from '../../../engine/replay/steps.ts';
import { replayable } from '../../../engine/replay/tolerant-reader.ts';
import { wishOf } from '../account/ballots.ts';
import { firstKnownAt } from '../knowledge.ts';
import { isRequest } from '../letters.ts';
import { EMPTY_NOTEBOOK } from '../notebook.ts';
import { generalBot } from '../play/bots/general-bot.ts';
import { nextNumber, officerBot } from '../play/bots/officer-bot.ts';
import type { Command, PlayerCommand } from '../play/commands.ts';
import { letterSentBy, type GameEvent, type UnstampedEvent } from '../play/events.ts';
import { decide, evolve, newGame } from '../play/game.ts';
import { playerHeader, type GameHeader, type Header } from '../play/header.ts';
import type { SessionRecord } from '../play/record.ts';
import type { PlayerEvent } from '../play/redact.ts';
import type { GameState } from '../play/state.ts';
import { newView, viewEvent, type PlayerView } from '../play/view.ts';
import { protocol } from '../protocol.ts';
import { SETTINGS } from '../settings.ts';

/** Changed in place by the functions here. */
export interface Board {
  readonly state: GameState;
  readonly views: ReadonlyMap<Seat, PlayerView>;
  /** The whole game so far. */
  readonly events: RecordEvent[];
}

/** The game time from one action to the next, in milliseconds. */
const STEP = 1000;
const HELD = { due: null, fate: 'arrive', until: null, byHand: true } as const;
const HOST: Actor = { role: 'host' };

/** The position after the event `seq`. A game that has ended is opened again. */
export function boardAfter({ header, events }: SessionRecord, seq: number): Board {
  const past = events.slice(0, seq).filter(({ type }) => type !== 'ended');
  const at = past.at(-1)?.at ?? 0;
  const rules = rulesOf(header, at);
  const views = new Map(seatsOf(header.armies).map((seat) => [seat, newView(playerHeader(rules, seat), seat)]));
  const board = { state: newGame(rules), views, events: past };
  const known = replayable(protocol, past, header) as readonly GameEvent[];
  for (const event of known) if (event.type !== 'paused' && event.type !== 'dawn') apply(board, event);
  board.state.recoveries.clear();
  board.state.at = at + STEP;
  holdLetters(board, known);
  return board;
}

/** Letters get their ids from the seed. No earlier position of the game has the same time, so the ids are new. */
function rulesOf(header: Header, at: number): GameHeader {
  const { format, id, armies, acceptRule, tent } = header;
  const wishes = proposersOf(armies).map((one, i) => [one, wishOf(header, one) ?? SETTINGS.wishes.default[i]]);
  return {
    ...{ format, id, armies, acceptRule, tent, level: 'exam', seed: `by hand ${at}` },
    valley: { ...CALM_VALLEY, ownCampAtOnce: false },
    wishes: Object.fromEntries(wishes) as GameHeader['wishes'],
  };
}

/** Stops every messenger, and finds one for each letter under way that the record gave none. */
function holdLetters(board: Board, past: readonly GameEvent[]): void {
  const { messengers, referee } = board.state;
  const carried = new Set(past.map((event) => 'letter' in event && event.letter));
  for (const { letter, copy, due, fate, until } of messengers.values())
    if (due !== null || until !== null || fate !== 'arrive') add(board, { type: 'diverted', letter, copy, ...HELD });
  for (const letter of referee.messages.undelivered)
    if (!carried.has(letter)) add(board, { type: 'departed', letter, copy: 1, ...HELD });
}

function apply({ state, views }: Board, event: GameEvent): void {
  const seenBy = newRedactor(protocol, state.referee);
  for (const [seat, view] of views) {
    const seen = seenBy(event as Engine.GameEvent, { role: 'player', seat });
    if (seen !== null) viewEvent(view, seen as PlayerEvent);
  }
  evolve(state, event);
}

function add(board: Board, happened: UnstampedEvent): void {
  const stamp = { seq: board.events.length + 1, at: board.state.at };
  // The stamp comes first in a record's line, and replaces any that the event has.
  const event = { ...stamp, ...withoutClock(happened), ...stamp };
  board.events.push(event);
  apply(board, event);
}

function withoutClock(event: UnstampedEvent): UnstampedEvent {
  if (event.type === 'departed') return { ...event, ...HELD };
  if (event.type === 'crashed') return { type: 'crashed', seat: event.seat };
  return event.type === 'delivered' ? { ...event, byHand: true } : event;
}

function run(board: Board, command: Command, actor: Actor): Refusal | null {
  const decision = decide(board.state, command, actor, board.state.at);
  if (!decision.ok) return decision.refusal;
  for (const event of decision.events) add(board, event);
  return null;
}

const messengerOf = ({ state }: Board, id: string): Messenger | undefined =>
  [...state.messengers.values()].find(({ letter }) => letter === id);

/** The clock makes the arrivals, so a messenger who walks into a raided camp is captured as in any game. */
function deliver(board: Board, messengers: Iterable<Messenger>): null {
  const { state } = board;
  for (const messenger of Array.from(messengers)) {
    evolve(state, { seq: state.seq, at: state.at, type: 'diverted', ...messenger, due: state.at });
    run(board, { type: 'arrive' }, { role: 'clock' });
  }
  return null;
}

/** The game's events after an action at the event `seq`. A letter that has landed by then is first put back on its way. */
export function playOn(record: SessionRecord, seq: number, action: Action): readonly RecordEvent[] | Refusal {
  let board = boardAfter(record, seq);
  if ('letter' in action && messengerOf(board, action.letter) === undefined)
    board = boardAfter({ ...record, events: withoutLanding(board, record.events.slice(0, seq), action.letter) }, seq);
  return act(board, action) ?? board.events;
}

/** Takes a letter's last arrival or capture out of a game, with every move that may have depended on it. */
function withoutLanding({ state }: Board, past: readonly RecordEvent[], id: string): readonly RecordEvent[] {
  const events = past as readonly GameEvent[];
  const landing = events.findLastIndex(
    (one) => (one.type === 'delivered' || one.type === 'captured') && one.letter === id,
  );
  const [gone, affected] = [new Set<unknown>([id]), new Set<Seat | null>()];
  function stays(event: GameEvent): boolean {
    if ('letter' in event && gone.has(event.letter)) {
      const letter = event.type === 'delivered' ? state.referee.messages.letters.get(event.letter) : undefined;
      // A request changes nothing until it is answered.
      if (letter !== undefined && !isRequest(letter)) affected.add(letter.to);
      return false;
    }
    if (event.type === 'answered' && gone.has(event.re)) affected.add(event.by);
    if (event.type === 'crashed' || !affected.has(seatChangedBy(event as Engine.GameEvent))) return true;
    if (event.type === 'answered' && state.header.tent === 'shared') affected.add(`P${armyOf(event.by)}`);
    gone.add(letterSentBy(event)?.id);
    return false;
  }
  return events.filter((event, i) => i < landing || stays(event)).map((event, i) => ({ ...event, seq: i + 1 }));
}

function act(board: Board, action: Action): Refusal | null {
  const refusal = carryOut(board, action);
  board.state.at += STEP;
  return refusal;
}

function carryOut(board: Board, action: Action): Refusal | null {
  switch (action.type) {
    case 'deliver':
    case 'capture':
    case 'copy': {
      const { type, letter } = action;
      const messenger = messengerOf(board, letter);
      if (messenger === undefined) return { code: 'no-messenger', params: { id: letter, copy: 1 } };
      return type === 'deliver'
        ? deliver(board, [messenger])
        : run(board, { type, letter, copy: messenger.copy }, HOST);
    }
    case 'deliver-all':
      return deliver(board, board.state.messengers.values());
    case 'answer-all':
      for (const seat of acceptorsOf(board.state.header.armies)) makeDueMoves(board, seat);
      return null;
    case 'raid':
    case 'recover':
      return run(board, { type: action.type, seat: action.seat }, HOST);
    case 'rain':
      add(board, { type: 'wrote', by: `A${armyOf(action.seat)}`, notebook: EMPTY_NOTEBOOK, world: true });
      return null;
    case 'move':
      return run(board, action.move as PlayerCommand, { role: 'player', seat: action.seat });
    case 'follow':
      return follow(board, action.events as readonly GameEvent[]);
    case 'finish':
      return finish(board);
  }
}

function follow(board: Board, events: readonly GameEvent[]): null {
  for (const [i, event] of events.entries()) {
    if (event.type === 'delivered') carryOut(board, { type: 'deliver', letter: event.letter });
    else add(board, event);
    const sent = letterSentBy(event);
    if (sent !== null) add(board, { type: 'departed', letter: sent.id, copy: 1, ...HELD });
    if (!isSameAct(event, events[i + 1] ?? null)) board.state.at += STEP;
  }
  return null;
}

/** A new round, under the officer's lowest number that nobody has used. A scene may have dealt the numbers otherwise. */
export function newRound(board: Board, officer: Proposer): Extract<PlayerCommand, { type: 'prepare' }> {
  const { header, referee } = board.state;
  const view = viewAt(board, officer);
  let n = nextNumber(view);
  while (Number.isSafeInteger(n) && referee.owners.has(n)) n = nextNumber(view, n);
  return { type: 'prepare', to: acceptorsOf(header.armies), n };
}

/** The move that a correct player makes now. Starting a round is never due, because an officer may always wait. */
export function dueMove(board: Board, seat: Seat): PlayerCommand | null {
  const view = viewAt(board, seat);
  const { wish } = view.header;
  if (view.down) return null;
  const move = wish === null ? generalBot(view) : officerBot(view, { wish, patience: Infinity }, view.at);
  return move?.type === 'prepare' ? null : move;
}

/** Correct players need about a dozen. Earlier mistakes may have left a position that nobody can finish. */
const MOST_EXCHANGES = 40;

function finish(board: Board): Refusal | null {
  const { state } = board;
  const { armies } = state.header;
  for (const seat of state.referee.messages.down) act(board, { type: 'recover', seat });
  for (let i = 0; i < MOST_EXCHANGES; i += 1) {
    for (const seat of seatsOf(armies)) makeDueMoves(board, seat);
    if (state.messengers.size > 0) act(board, { type: 'deliver-all' });
    else if (state.referee.orders.size === armies || act(board, retry(board)) !== null) break;
  }
  return run(board, { type: 'end' }, HOST);
}

function makeDueMoves(board: Board, seat: Seat): void {
  for (let move = dueMove(board, seat); move !== null; move = dueMove(board, seat))
    if (act(board, { type: 'move', seat, move }) !== null) return;
}

/** Once all is quiet, one officer tries again, so there is no duel. An officer who has proof repeats the announcement. */
function retry(board: Board): Action {
  const { header, referee } = board.state;
  const officers = proposersOf(header.armies);
  const waiting = officers.filter((one) => !referee.orders.has(armyOf(one)));
  for (const seat of officers) {
    const value = firstKnownAt(viewAt(board, seat).knowledge.known)?.value;
    if (value !== undefined) return moveBy(seat, { type: 'announce', to: waiting, value });
  }
  const highest = (officer: Proposer): number => viewAt(board, officer).proposer.highest;
  const seat = waiting.reduce((a, b) => (highest(b) > highest(a) ? b : a));
  return moveBy(seat, newRound(board, seat));
}

export const moveBy = (seat: Seat, move: PlayerCommand): Action => ({ type: 'move', seat, move });
