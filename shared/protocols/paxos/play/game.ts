/** The engine bound to Paxos and its types, for code that plays a game by itself, such as a rehearsal or a retry. */
import type { Actor } from '#shared/engine/game/commands.ts';
import { decide as decideAny, type Decision as AnyDecision } from '#shared/engine/game/decide.ts';
import type * as Engine from '#shared/engine/game/events.ts';
import { evolve as evolveAny, newGame as newAnyGame } from '#shared/engine/game/evolve.ts';
import { protocol } from '../protocol.ts';
import type { Command } from './commands.ts';
import type { GameEvent } from './events.ts';
import type { GameHeader } from './header.ts';
import type { GameState } from './state.ts';

export type Decision = AnyDecision<GameEvent>;

export const newGame = (header: GameHeader): GameState => newAnyGame(protocol, header) as GameState;

export const evolve = (state: GameState, event: GameEvent): GameState =>
  evolveAny(protocol, state, event as Engine.GameEvent) as GameState;

export function foldEvents(header: GameHeader, events: Iterable<GameEvent>): GameState {
  const state = newGame(header);
  for (const event of events) evolve(state, event);
  return state;
}

export const decide = (state: GameState, command: Command, actor: Actor, now: number): Decision =>
  decideAny(protocol, state, command, actor, now) as Decision;
