/** What a player's desk is given, in a live or a replayed game. A protocol narrows the view and the commands. */
import type { Move } from '#shared/engine/game/commands.ts';
import type { Seat } from '#shared/engine/game/seats.ts';
import type { PlayerView } from '#shared/engine/game/view.ts';
import type { RuleId, Warning } from '#shared/engine/game/verdict.ts';
import type { PlayerHelp } from '#shared/engine/room/events.ts';
import type { Refused } from '#shared/wire/refusal.ts';
import { isRain } from '#shared/engine/game/events.ts';
import type { Protocol } from '#shared/engine/game/protocol.ts';
import type { ScreenReport } from '#shared/wire/class-view.ts';

/** Folds a player's own log into their view. It is all of the protocol that a seated player's page needs. */
export type PlayerViewReducer = Pick<Protocol, 'newView' | 'viewEvent'>;

/** Sends a player's command. Resolves to null once it is in the log, or to the refusal. */
export type SendCommand<Command extends Move = Move> = (command: Command) => Promise<Refused | null>;

/** What the referee said about a move before it was sent. */
export type StoppedMove = Omit<Warning, 'blocks'>;

export interface PlayerGame<View extends PlayerView = PlayerView, Command extends Move = Move> {
  readonly header: View['header'];
  readonly seat: Seat;
  /** Updated in place. Reading it through this property is reactive. */
  readonly view: View;
  /** The notebook after each act, oldest first. Changed entries are shown struck out, not removed. */
  readonly notebooks: readonly View['notebook'][];
  /** Called with each act that the player is about to send, before the referee checks it. */
  tried?: ((command: Command) => void) | undefined;
  /**
   * Called with the rule when the referee objects to an act. Called with null once an act is logged without objection.
   */
  readonly objected?: ((rule: RuleId | null) => void) | undefined;
  /** Called whenever a warning or a hint comes or goes. */
  readonly shows?: ((overlay: Pick<ScreenReport, 'warning' | 'hint'>) => void) | undefined;
  /** Called when the referee stops a move, and when the player asks for help. */
  readonly aided?: ((aid: PlayerHelp) => void) | undefined;
  /** Called when the referee stops a move, and again with `wasMade` if the player goes on regardless. */
  readonly stopped?: ((move: StoppedMove, wasMade: boolean) => void) | undefined;
}

/** Where a game was played. A desk gives less away where the moves are marked. */
export interface Occasion {
  readonly isLesson: boolean;
  readonly isInClass: boolean;
}

/** A replayed game is read-only. Nothing can be written or sent. */
export interface ReplayedDesk {
  /** The letter at the replay's current position. It is shown open. */
  readonly letter: string | null;
  readonly occasion?: Occasion;
}

/** Appends an event's notebook to a player's history of notebooks. Rain erases the earlier ones. */
export function appendNotebook(notebooks: object[], event: { readonly type: string }): void {
  if (isRain(event)) notebooks.length = 0;
  if ('notebook' in event) notebooks.push(event.notebook as object);
}
