/**
 * A moment of a recorded game, set up on the engine so that a reader can play every part. No clock runs and nothing is
 * left to chance: each messenger waits until the reader delivers or captures it.
 */
import type { Actor } from '#shared/engine/game/commands.ts';
import type * as Engine from '#shared/engine/game/events.ts';
import { applyToViews } from '#shared/engine/game/evolve.ts';
import { CALM_VALLEY, type Messenger } from '#shared/engine/game/network.ts';
import type { RecordEvent } from '#shared/engine/game/record.ts';
import type { Refusal } from '#shared/engine/game/refusal.ts';
import { proposersOf, seatsOf, type Seat } from '#shared/engine/game/seats.ts';
import { replayableEvents } from '#shared/engine/replay/tolerant-reader.ts';
import type { Command, PlayerCommand } from '../play/commands.ts';
import type { GameEvent, UnstampedEvent } from '../play/events.ts';
import { decide, evolve, newGame } from '../play/game.ts';
import { playerHeader, type GameHeader, type Header, wantedTimeOf } from '../play/header.ts';
import type { SessionRecord } from '../play/record.ts';
import type { GameState } from '../play/state.ts';
import { newView, type PlayerView } from '../play/view.ts';
import { protocol } from '../protocol.ts';
import { SETTINGS } from '../settings.ts';

/** A game in progress, which the functions below change in place. */
export interface Board {
  readonly state: GameState;
  readonly views: ReadonlyMap<Seat, PlayerView>;
  readonly events: RecordEvent[];
}

/** The game time from one action to the next, in milliseconds. */
const STEP = 1000;
export const HELD_MESSENGER = { due: null, fate: 'arrive', until: null, byHand: true } as const;

/** The position after the event `seq`. A game that has ended is opened again. */
export function boardAfter({ header, events }: SessionRecord, seq: number): Board {
  const past = events.slice(0, seq).filter(({ type }) => type !== 'ended');
  const at = past.at(-1)?.at ?? 0;
  const rules = rulesOf(header, at);
  const views = new Map(seatsOf(header.armies).map((seat) => [seat, newView(playerHeader(rules, seat), seat)]));
  const board = { state: newGame(rules), views, events: past };
  const known = replayableEvents(protocol, past, header) as readonly GameEvent[];
  for (const event of known) if (event.type !== 'paused' && event.type !== 'dawn') apply(board, event);
  board.state.recoveries.clear();
  advanceBoardClock(board);
  holdLetters(board, known);
  return board;
}

/** Letters get their ids from the seed. No earlier position of the game has the same time, so the ids are new. */
function rulesOf(header: Header, at: number): GameHeader {
  const { format, id, armies, acceptRule, tent } = header;
  const wishes = proposersOf(armies).map((one, i) => [one, wantedTimeOf(header, one) ?? SETTINGS.wishes.default[i]]);
  return {
    format,
    id,
    armies,
    acceptRule,
    tent,
    level: 'exam',
    seed: `by hand ${at}`,
    valley: { ...CALM_VALLEY, ownCampAtOnce: false },
    wishes: Object.fromEntries(wishes) as GameHeader['wishes'],
  };
}

/** Holds every messenger, and adds one for each letter in transit that has none in the record. */
function holdLetters(board: Board, past: readonly GameEvent[]): void {
  const { messengers, referee } = board.state;
  const carried = new Set(past.map((event) => 'letter' in event && event.letter));
  for (const { letter, copy, due, fate, until } of messengers.values())
    if (due !== null || until !== null || fate !== 'arrive')
      add(board, { type: 'diverted', letter, copy, ...HELD_MESSENGER });
  for (const letter of referee.messages.undelivered)
    if (!carried.has(letter)) add(board, { type: 'departed', letter, copy: 1, ...HELD_MESSENGER });
}

function apply({ state, views }: Board, event: GameEvent): void {
  applyToViews(protocol, state.referee, views.values(), event as Engine.GameEvent);
  evolve(state, event);
}

export function add(board: Board, happened: UnstampedEvent): void {
  const stamp = { seq: board.events.length + 1, at: board.state.at };
  // `seq` and `at` come first in a record's line, and replace any that the event has.
  const event = { ...stamp, ...withoutClock(happened), ...stamp };
  board.events.push(event);
  apply(board, event);
}

function withoutClock(event: UnstampedEvent): UnstampedEvent {
  if (event.type === 'departed') return { ...event, ...HELD_MESSENGER };
  if (event.type === 'crashed') return { type: 'crashed', seat: event.seat };
  return event.type === 'delivered' ? { ...event, byHand: true } : event;
}

export function run(board: Board, command: Command, actor: Actor = { role: 'host' }): Refusal | null {
  const decision = decide(board.state, command, actor, board.state.at);
  if (!decision.ok) return decision.refusal;
  for (const event of decision.events) add(board, event);
  return null;
}

export const messengerOf = ({ state }: Board, id: string): Messenger | undefined =>
  [...state.messengers.values()].find(({ letter }) => letter === id);

/** Delivers through the clock's `arrive` command, so that a messenger who reaches a raided camp is captured as in any game. */
export function deliver(board: Board, messengers: Iterable<Messenger>): null {
  const { state } = board;
  for (const messenger of Array.from(messengers)) {
    evolve(state, { seq: state.seq, at: state.at, type: 'diverted', ...messenger, due: state.at });
    run(board, { type: 'arrive' }, { role: 'clock' });
  }
  return null;
}

export function play(board: Board, seat: Seat, move: PlayerCommand): Refusal | null {
  const refusal = run(board, move, { role: 'player', seat });
  advanceBoardClock(board);
  return refusal;
}

/** Advances the game time by one step, so that whatever happens next counts as a separate move. */
export function advanceBoardClock({ state, events }: Board): void {
  state.at = (events.at(-1)?.at ?? 0) + STEP;
}
