/** The game as one player's browser holds it: the fold of that player's own log, and nothing else. */
import type { Move } from '../../shared/game/commands.ts';
import type { PlayerHeader } from '../../shared/game/header.ts';
import type { PlayerEvent } from '../../shared/game/redact.ts';
import type { Seat } from '../../shared/game/seats.ts';
import type { PlayerView } from '../../shared/game/view.ts';
import type { RuleId } from '../../shared/game/verdict.ts';
import type { Aid } from '../../shared/room/events.ts';
import { turnPage, type PlayerFold, type PlayerGame } from './player-game.ts';

export class LivePlayerGame implements PlayerGame {
  readonly header: PlayerHeader;
  readonly seat: Seat;
  readonly #fold: PlayerFold;
  readonly #view: PlayerView;
  readonly #notebooks: object[] = [];
  tried: ((command: Move) => void) | undefined;
  objected: ((rule: RuleId | null) => void) | undefined;
  aided: ((aid: Aid) => void) | undefined;
  #step = $state(0);

  constructor(header: PlayerHeader, seat: Seat, fold: PlayerFold) {
    this.#fold = fold;
    this.header = header;
    this.seat = seat;
    this.#view = fold.newView(header, seat);
  }

  get view(): PlayerView {
    return this.#step >= 0 ? this.#view : this.#view;
  }

  get notebooks(): readonly object[] {
    return this.#step >= 0 ? this.#notebooks : this.#notebooks;
  }

  take(events: readonly { readonly type: string }[]): void {
    for (const event of events as readonly PlayerEvent[]) {
      this.#fold.viewEvent(this.#view, event);
      turnPage(this.#notebooks, event);
    }
    this.#step += 1;
  }
}
