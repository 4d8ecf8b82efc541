/**
 * A player's game as the player's browser held it at any moment. Folds the player's log up to the replay's position.
 */
import type { PlayerHeader } from '../../shared/game/header.ts';
import type { Protocol } from '../../shared/game/protocol.ts';
import type { PlayerEvent } from '../../shared/game/redact.ts';
import type { Seat } from '../../shared/game/seats.ts';
import type { PlayerView } from '../../shared/game/view.ts';
import type { PlayerLog } from '../../shared/replay/perspective.ts';
import { CheckpointedFold } from '../../shared/replay/checkpointed-fold.ts';
import { turnPage, type PlayerGame } from '../play/player-game.ts';

interface Held {
  readonly view: PlayerView;
  readonly notebooks: object[];
}

export class PastPlayerGame implements PlayerGame {
  readonly header: PlayerHeader;
  readonly seat: Seat;
  readonly #rewind: CheckpointedFold<Held, PlayerEvent>;
  readonly #count: () => number;

  /** `count`: how many events of the log have happened. */
  constructor({ newView, viewEvent }: Protocol, { header, seat, events }: PlayerLog, count: () => number) {
    this.header = header;
    this.seat = seat;
    this.#count = count;
    this.#rewind = new CheckpointedFold<Held, PlayerEvent>(events, {
      start: () => ({ view: newView(header, seat), notebooks: [] }),
      step: ({ view, notebooks }, event) => {
        viewEvent(view, event);
        turnPage(notebooks, event);
      },
      copy: (held) => structuredClone(held),
    });
  }

  get view(): PlayerView {
    return this.#rewind.after(this.#count()).view;
  }

  get notebooks(): readonly object[] {
    return this.#rewind.after(this.#count()).notebooks;
  }
}
