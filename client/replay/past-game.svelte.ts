/**
 * A player's game as the player's browser held it at any moment. Folds the player's log up to the replay's position.
 */
import type { PlayerHeader } from '../../shared/paxos/play/header.ts';
import type { PlayerEvent } from '../../shared/paxos/play/redact.ts';
import { newView, viewEvent, type PlayerView } from '../../shared/paxos/play/view.ts';
import type { Notebook } from '../../shared/paxos/notebook.ts';
import type { Seat } from '../../shared/game/seats.ts';
import type { PlayerLog } from '../../shared/replay/perspective.ts';
import { CheckpointedFold } from '../../shared/replay/checkpointed-fold.ts';
import type { PlayerGame } from '../play/player-game.ts';
import { turnPage } from '../play/player-game.ts';

interface Held {
  readonly view: PlayerView;
  readonly notebooks: Notebook[];
}

export class PastPlayerGame implements PlayerGame {
  readonly header: PlayerHeader;
  readonly seat: Seat;
  readonly #rewind: CheckpointedFold<Held, PlayerEvent>;
  readonly #count: () => number;

  /** `count`: how many events of the log have happened. */
  constructor({ header, seat, events }: PlayerLog, count: () => number) {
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

  get notebooks(): readonly Notebook[] {
    return this.#rewind.after(this.#count()).notebooks;
  }
}
