/** The game view of a host without a seat. It shows everything. */
import type { GameEvent } from '../../shared/game/events.ts';
import type { PlayerHeader } from '../../shared/game/header.ts';
import { newWatchedGame, watchEvent, type WatchedGame } from '../../shared/diagram/watched-game.ts';
import { protocolOf } from '../../shared/protocols.ts';

export class HostView {
  readonly header: PlayerHeader;
  readonly #game: WatchedGame;
  /** Makes reads reactive. The fold changes in place, so always read it through the getter and keep no reference. */
  #step = $state(0);

  constructor(header: PlayerHeader) {
    this.header = header;
    this.#game = newWatchedGame(protocolOf(header), header);
  }

  get game(): WatchedGame {
    return this.#step >= 0 ? this.#game : this.#game;
  }

  take(events: readonly GameEvent[]): void {
    for (const event of events) watchEvent(this.#game, event);
    this.#step += 1;
  }
}
