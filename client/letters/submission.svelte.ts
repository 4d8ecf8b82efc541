/**
 * Submits one command. The level of help decides how the command is checked first. Guided blocks a command that is
 * certainly wrong. Coached warns and lets the player continue. Exam gives no hints.
 */
import type { Move } from '../../shared/game/commands.ts';
import { isBlocked } from '../../shared/game/header.ts';
import type { Severity } from '../../shared/game/verdict.ts';
import type { PlayerView } from '../../shared/game/view.ts';
import type { RuleId } from '../../shared/protocols.ts';
import type { Refused } from '../../shared/wire/refusal.ts';
import type { PlayerGame, SendCommand } from '../play/player-game.ts';

/** What the referee would find in a move before it is made. */
export interface Hint {
  readonly rule: RuleId;
  readonly severity: Severity;
  /** False if the finding depends on something that the player can't know. */
  readonly certain: boolean;
  /** Names the message `remark_…`, which `facts` fill. */
  readonly sentence: string;
  readonly facts: Readonly<Record<string, string | number>>;
}

type HintsOn<View, Command> = (view: View, command: Command) => readonly Hint[];

interface Objection<Command> {
  readonly command: Command;
  readonly hints: readonly Hint[];
  readonly blocks: boolean;
}

export class Submission<View extends PlayerView = PlayerView, Command extends Move = Move> {
  /** The hints on a command that waits to be changed, or sent anyway. */
  objection = $state.raw<Objection<Command> | null>(null);
  /** Sealed, and not in the log yet. */
  pending = $state(false);
  /** Why the last command was refused. */
  refused = $state.raw<Refused | null>(null);
  readonly #play: PlayerGame<View, Command>;
  readonly #act: SendCommand<Command>;
  readonly #hintsOn: HintsOn<View, Command>;

  constructor(play: PlayerGame<View, Command>, act: SendCommand<Command>, hintsOn: HintsOn<View, Command>) {
    this.#hintsOn = hintsOn;
    this.#play = play;
    this.#act = act;
  }

  /** Resolves to true once the command is in the log. */
  seal(command: Command): Promise<boolean> {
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

  async #sendRight(command: Command): Promise<boolean> {
    const sent = await this.#send(command);
    if (sent) this.#play.objected?.(null);
    return sent;
  }

  async #send(command: Command): Promise<boolean> {
    this.pending = true;
    this.refused = await this.#act(command);
    this.pending = false;
    this.objection = null;
    return this.refused === null;
  }

  #objectionTo(command: Command): Objection<Command> | null {
    const { level } = this.#play.header;
    const hints = level === 'exam' ? [] : this.#hintsOn(this.#play.view, command);
    if (hints.length === 0) return null;
    return { command, hints, blocks: hints.some((hint) => isBlocked(level, hint)) };
  }
}

/** One Submission for each form name, so that a command stays pending while the table shows another form. */
export function submissionsFor<View extends PlayerView, Command extends Move>(
  play: PlayerGame<View, Command>,
  act: SendCommand<Command>,
  hintsOn: HintsOn<View, Command>,
): (name: string) => Submission<View, Command> {
  const made: Record<string, Submission<View, Command>> = {};
  return (name) => (made[name] ??= new Submission(play, act, hintsOn));
}
