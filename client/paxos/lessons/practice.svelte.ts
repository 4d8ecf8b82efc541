/**
 * Decides how much the guided level fills in for a player. At first it fills in the whole command. After two correct
 * first attempts in a row, it fills in that kind of command only on request. A wrong attempt turns the help on again.
 */
import type { PlayerCommand } from '../../../shared/paxos/play/commands.ts';
import type { PlayerView } from '../../../shared/paxos/play/view.ts';
import { actIn } from '../../../shared/paxos/lessons/decisions.ts';
import { lessonContext } from './lesson-context.svelte.ts';
import type { Practised } from '../../lessons/stored-progress.ts';
import { progress } from '../../lessons/progress.svelte.ts';

export function practisedBy(command: PlayerCommand | null, view: PlayerView): Practised | null {
  return command === null ? null : (actIn(command, view)?.act ?? null);
}

/** Tracks practice on one form. Create it during component initialization. */
export class Practice {
  readonly #here = lessonContext();
  /** The command that the player asked to see, as JSON. */
  #shown = $state<string | null>(null);
  #missed = false;

  /** True if the game fills in or names the command for the player. */
  helps(command: PlayerCommand | null, view: PlayerView): boolean {
    if (this.#shown === JSON.stringify(command)) return true;
    const act = practisedBy(command, view);
    return act === null || (!progress.can(act) && !this.decides(command, view));
  }

  /** True if the lesson leaves the command to the player. */
  decides(command: PlayerCommand | null, view: PlayerView): boolean {
    return this.#here?.decides(command, view) === true;
  }

  show(command: PlayerCommand | null): void {
    this.#shown = JSON.stringify(command);
  }

  /** Records that the referee objected to the command. */
  missed(command: PlayerCommand, view: PlayerView): void {
    const act = practisedBy(command, view);
    this.#missed = true;
    if (act !== null) progress.practised(act, false);
  }

  /** Called when the command is in the log. It does not count if it was shown, or followed a wrong attempt. */
  done(command: PlayerCommand, view: PlayerView): void {
    const act = practisedBy(command, view);
    if (act !== null && !this.#missed && this.#shown === null) progress.practised(act, true);
    this.#missed = false;
    this.#shown = null;
  }
}
