/** The game view of a host without a seat. It shows everything. */
import type { GameEvent } from '#shared/engine/game/events.ts';
import type { PlayerHeader } from '#shared/engine/game/header.ts';
import { newWatchedGame, watchEvent, type WatchedGame } from '#shared/engine/diagram/watched-game.ts';
import type { Protocol } from '#shared/engine/game/protocol.ts';
import { ReactiveBox } from './in-place.svelte.ts';

export class HostView {
  readonly header: PlayerHeader;
  readonly #game: ReactiveBox<WatchedGame>;

  constructor(protocol: Protocol, header: PlayerHeader) {
    this.header = header;
    this.#game = new ReactiveBox(newWatchedGame(protocol, header));
  }

  get game(): WatchedGame {
    return this.#game.current;
  }

  take(events: readonly GameEvent[]): void {
    this.#game.update((game) => events.forEach((event) => watchEvent(game, event)));
  }
}
