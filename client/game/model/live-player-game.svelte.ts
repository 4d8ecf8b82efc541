/** The game as one player's browser holds it: the state computed from that player's own log, and nothing else. */
import type { Move } from '#shared/engine/game/commands.ts';
import type { PlayerHeader } from '#shared/engine/game/header.ts';
import type { PlayerEvent } from '#shared/engine/game/redact.ts';
import type { Seat } from '#shared/engine/game/seats.ts';
import type { PlayerView } from '#shared/engine/game/view.ts';
import type { RuleId } from '#shared/engine/game/verdict.ts';
import type { PlayerHelp } from '#shared/engine/room/events.ts';
import type { ScreenReport } from '#shared/wire/class-view.ts';
import { ReactiveBox } from './in-place.svelte.ts';
import {
  appendNotebook,
  type PlayerViewReducer,
  type PlayerGame,
  type StoppedMove,
} from '../../ui/board/player-game.ts';

export class LivePlayerGame implements PlayerGame {
  readonly header: PlayerHeader;
  readonly seat: Seat;
  readonly #fold: PlayerViewReducer;
  readonly #state: ReactiveBox<{ readonly view: PlayerView; readonly notebooks: object[] }>;
  tried: ((command: Move) => void) | undefined;
  objected: ((rule: RuleId | null) => void) | undefined;
  shows = $state<(overlay: Pick<ScreenReport, 'warning' | 'hint'>) => void>();
  aided: ((aid: PlayerHelp) => void) | undefined;
  stopped: ((move: StoppedMove, wasMade: boolean) => void) | undefined;

  constructor(header: PlayerHeader, seat: Seat, fold: PlayerViewReducer) {
    this.#fold = fold;
    this.header = header;
    this.seat = seat;
    this.#state = new ReactiveBox({ view: fold.newView(header, seat), notebooks: [] as object[] });
  }

  get view(): PlayerView {
    return this.#state.current.view;
  }

  get notebooks(): readonly object[] {
    return this.#state.current.notebooks;
  }

  take(events: readonly { readonly type: string }[]): void {
    this.#state.update(({ view, notebooks }) => {
      for (const event of events as readonly PlayerEvent[]) {
        this.#fold.viewEvent(view, event);
        appendNotebook(notebooks, event);
      }
    });
  }
}
