/** The game as one player's browser holds it: the fold of that player's own log, and nothing else. */
import type { PlayerHeader } from '../../shared/paxos/play/header.ts';
import type { PlayerEvent } from '../../shared/paxos/play/redact.ts';
import { newView, viewEvent, type PlayerView } from '../../shared/paxos/play/view.ts';
import type { PlayerCommand } from '../../shared/paxos/play/commands.ts';
import type { Notebook } from '../../shared/paxos/notebook.ts';
import type { RuleId } from '../../shared/paxos/rules.ts';
import type { Seat } from '../../shared/game/seats.ts';
import type { Aid } from '../../shared/room/events.ts';
import type { Refused } from '../../shared/wire/refusal.ts';
import { turnPage } from '../paxos/boards/past-notebook-entries.ts';

/** Sends a player's command. Resolves to null once it is in the log, or to the refusal. */
export type SendCommand = (command: PlayerCommand) => Promise<Refused | null>;

/** The data for a player's table, in a live or a replayed game. */
export interface PlayerGame {
  readonly header: PlayerHeader;
  readonly seat: Seat;
  /** Updated in place. Reading it through this property is reactive. */
  readonly view: PlayerView;
  /** A general's notebook after each act, oldest first. Changed entries are shown struck out, not removed. */
  readonly notebooks: readonly Notebook[];
  /** Called with each act that the player is about to seal, before the referee checks it. */
  readonly tried?: ((command: PlayerCommand) => void) | undefined;
  /**
   * Called with the rule when the referee objects to an act. Called with null once an act is logged without objection.
   */
  readonly objected?: ((rule: RuleId | null) => void) | undefined;
  /** Called when the referee stops a move, and when the player asks for help. */
  readonly aided?: ((aid: Aid) => void) | undefined;
  /** The number of unopened letters on the table, for code outside the table. */
  unopened?: number;
}

/** A replayed game is read-only. Nothing can be written or sent, and its drafts stay unchanged. */
export interface Past {
  /** The letter at the replay's current position. It is shown open. */
  readonly letter: string | null;
  /** The player may act again from this point. These acts are not saved or sent. */
  readonly retried?: boolean;
}

/** One player's state of the running game. */
export class LivePlayerGame implements PlayerGame {
  readonly header: PlayerHeader;
  readonly seat: Seat;
  readonly #view: PlayerView;
  readonly #notebooks: Notebook[] = [];
  tried: ((command: PlayerCommand) => void) | undefined;
  objected: ((rule: RuleId | null) => void) | undefined;
  aided: ((aid: Aid) => void) | undefined;
  unopened = $state(0);
  #step = $state(0);

  constructor(header: PlayerHeader, seat: Seat) {
    this.header = header;
    this.seat = seat;
    this.#view = newView(header, seat);
  }

  get view(): PlayerView {
    return this.#step >= 0 ? this.#view : this.#view;
  }

  get notebooks(): readonly Notebook[] {
    return this.#step >= 0 ? this.#notebooks : this.#notebooks;
  }

  take(events: readonly PlayerEvent[]): void {
    for (const event of events) {
      viewEvent(this.#view, event);
      turnPage(this.#notebooks, event);
    }
    this.#step += 1;
  }
}
