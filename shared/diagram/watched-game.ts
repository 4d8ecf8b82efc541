/** The fold of a game's whole log for a watching host: events, violations and messengers. */
import { walkOn, type MessengerProgress } from './messenger-progress.ts';
import { judgeEvent, type JudgedEvent } from '../paxos/judged-event.ts';
import type { GameEvent } from '../paxos/play/events.ts';
import { messengerKey } from '../game/state.ts';
import { newReferee, type Referee } from '../paxos/referee.ts';
import type { Seat } from '../game/seats.ts';
import type { RuleSettings } from '../paxos/settings.ts';
import { letterOf } from '../game/message-log.ts';

/** Mutated in place by its single owner. */
export interface WatchedGame {
  readonly referee: Referee;
  /** In order, oldest first. */
  readonly seen: JudgedEvent[];
  readonly walkers: Map<string, MessengerProgress>;
  /** The generals whose notebooks the rain has erased. */
  readonly ruined: Set<Seat>;
}

export function newWatchedGame(settings: RuleSettings): WatchedGame {
  return { referee: newReferee(settings), seen: [], walkers: new Map(), ruined: new Set() };
}

export function watchEvent(state: WatchedGame, event: GameEvent): void {
  walk(state, event);
  state.seen.push(judgeEvent(state.referee, event, state.ruined));
}

function walk({ referee, walkers }: WatchedGame, event: GameEvent): void {
  if (event.type === 'departed' || event.type === 'diverted') {
    const letter = letterOf(referee.messages, event.letter);
    const key = messengerKey(event);
    if (letter !== null) walkers.set(key, walkOn(walkers.get(key) ?? null, event, letter, event.at));
  }
  if (event.type === 'delivered' || event.type === 'captured') walkers.delete(messengerKey(event));
}
