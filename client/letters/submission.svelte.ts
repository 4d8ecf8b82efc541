/**
 * Submits one command. The level of help decides how the command is checked first. Guided blocks a command that is
 * certainly wrong. Coached warns and lets the player continue. Exam gives no hints.
 */
import type { PlayerCommand } from '../../shared/paxos/play/commands.ts';
import { hintsOn } from '../../shared/paxos/play/help.ts';
import type { Hint } from '../../shared/paxos/play/hint.ts';
import type { Refused } from '../../shared/wire/refusal.ts';
import type { SendCommand, PlayerGame } from '../play/player-game.svelte.ts';

export interface Objection {
  readonly command: PlayerCommand;
  readonly hints: readonly Hint[];
  readonly blocks: boolean;
}

export class Submission {
  /** The hints on a command that waits to be changed, or sent anyway. */
  objection = $state.raw<Objection | null>(null);
  /** Sealed, and not in the log yet. */
  pending = $state(false);
  /** Why the last command was refused. */
  refused = $state.raw<Refused | null>(null);
  readonly #play: PlayerGame;
  readonly #act: SendCommand;

  constructor(play: PlayerGame, act: SendCommand) {
    this.#play = play;
    this.#act = act;
  }

  /** Resolves to true once the command is in the log. */
  seal(command: PlayerCommand): Promise<boolean> {
    if (this.pending) return Promise.resolve(false);
    this.refused = null;
    this.#play.tried?.(command);
    this.objection = this.#objectionTo(command);
    const [first] = this.objection?.hints ?? [];
    if (first === undefined) return this.#sendRight(command);
    this.#play.objected?.(first.rule);
    this.#play.aided?.({ type: 'stopped', command });
    return Promise.resolve(false);
  }

  /** Sends the command despite the warning, exactly as it was when checked. */
  sealAnyway(): Promise<boolean> {
    const { objection } = this;
    if (this.pending || objection === null || objection.blocks) return Promise.resolve(false);
    return this.#send(objection.command);
  }

  /** Clears the objection and the refusal, because the form has changed. */
  dismiss(): void {
    this.objection = null;
    this.refused = null;
  }

  async #sendRight(command: PlayerCommand): Promise<boolean> {
    const sent = await this.#send(command);
    if (sent) this.#play.objected?.(null);
    return sent;
  }

  async #send(command: PlayerCommand): Promise<boolean> {
    this.pending = true;
    this.refused = await this.#act(command);
    this.pending = false;
    this.objection = null;
    return this.refused === null;
  }

  #objectionTo(command: PlayerCommand): Objection | null {
    const { level } = this.#play.header;
    const hints = level === 'exam' ? [] : hintsOn(this.#play.view, command);
    if (hints.length === 0) return null;
    return { command, hints, blocks: level === 'guided' && hints.some(({ certain }) => certain) };
  }
}
