/**
 * Tracks which moves a player has mastered at the guided level. After two correct first attempts in a row, the desk stops
 * naming that kind of move. A wrong attempt turns the help on again.
 */
import { actIn } from '#shared/protocols/paxos/lessons/decisions.ts';
import type { PlayerCommand } from '#shared/protocols/paxos/play/commands.ts';
import { progress } from '#client/learning/progress/progress.svelte.ts';
import type { PlayerGame } from '../player-game.ts';

export class MasteryTracker {
  readonly #play: PlayerGame;
  /** The current move was shown, or follows a wrong attempt. */
  #isAided = false;

  constructor(play: PlayerGame) {
    this.#play = play;
  }

  shown(): void {
    this.#isAided = true;
  }

  /** Called when the referee has objected to the command. */
  readonly missed = (command: PlayerCommand): void => {
    this.#isAided = true;
    this.#note(command, false);
  };

  /** Called when the command has been committed to the log. */
  done(command: PlayerCommand): void {
    if (!this.#isAided) this.#note(command, true);
    this.#isAided = false;
  }

  #note(command: PlayerCommand, right: boolean): void {
    const { header, view } = this.#play;
    const act = header.level === 'guided' ? actIn(command, view)?.act : undefined;
    if (act !== undefined) progress.practised(act, right);
  }
}
