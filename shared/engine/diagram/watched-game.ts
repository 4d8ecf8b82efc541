/** The fold of a game's whole log for a watching host: events, violations and messengers. */
import type { GameEvent } from '../game/events.ts';
import type { GameHeader, Setting } from '../game/header.ts';
import { letterOf } from '../game/message-log.ts';
import type { Protocol } from '../game/protocol.ts';
import { messengerKey, type Referee } from '../game/state.ts';
import type { JudgedEvent, RuleId } from '../game/verdict.ts';
import { startProgress, type MessengerProgress } from './messenger-progress.ts';

/** Mutated in place by its single owner. A protocol's own code may narrow `referee` and `seen`. */
export interface WatchedGame {
  readonly setting: Setting;
  readonly referee: Referee;
  readonly judge: (event: GameEvent) => JudgedEvent;
  /** In order, oldest first. */
  readonly seen: JudgedEvent<RuleId>[];
  readonly walkers: Map<string, MessengerProgress>;
}

/** Any header will do, because a referee reads only its public settings. */
export function newWatchedGame({ newReferee, watcher }: Protocol, setting: Setting): WatchedGame {
  const referee = newReferee(setting as GameHeader);
  return { setting, referee, judge: watcher(referee), seen: [], walkers: new Map() };
}

export function watchEvent(state: WatchedGame, event: GameEvent): JudgedEvent {
  walk(state, event);
  const judged = state.judge(event);
  state.seen.push(judged);
  return judged;
}

function walk({ referee, walkers }: WatchedGame, event: GameEvent): void {
  if (event.type === 'departed' || event.type === 'diverted') {
    const letter = letterOf(referee.messages, event.letter);
    const key = messengerKey(event);
    if (letter !== null) walkers.set(key, startProgress(walkers.get(key) ?? null, event, letter, event.at));
  }
  if (event.type === 'delivered' || event.type === 'captured') walkers.delete(messengerKey(event));
}
