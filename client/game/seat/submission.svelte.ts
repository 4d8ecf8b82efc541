/**
 * Submits a seat's moves. The level of help decides how a move is checked first. Guided blocks a move that is certainly
 * wrong. Coached warns and lets the player continue. Exam gives no hints.
 */
import { tick } from 'svelte';
import type { Move } from '#shared/engine/game/commands.ts';
import { isBlocked, isWarnedOf, type HelpLevel } from '#shared/engine/game/header.ts';
import { isMistake, type RuleId, type Warning } from '#shared/engine/game/verdict.ts';
import type { PlayerView } from '#shared/engine/game/view.ts';
import type { Refused } from '#shared/wire/refusal.ts';
import type { StoppedMove } from '../../ui/board/player-game.ts';
import { hintWords } from '../../ui/words/explanations.ts';
import type { DeskProps, MoveWarning } from './desk-props.ts';

/** Why the last tap sent nothing. */
type Obstacle<Command> =
  | { readonly kind: 'objection'; readonly moves: readonly Command[]; hints: readonly MoveWarning[]; blocks: boolean }
  | { readonly kind: 'refusal'; readonly refused: Refused }
  /** A step is missing, or the move that was sent is unusual. */
  | { readonly kind: 'reminder'; readonly words: () => string };

interface Desk<View extends PlayerView, Command extends Move> {
  readonly props: () => Pick<DeskProps<View, Command>, 'play' | 'act' | 'paused' | 'reported'>;
  readonly hintsOn: (view: View, command: Command) => readonly MoveWarning[];
  /** A newcomer is guided, whatever the game's level. */
  readonly isGuided?: () => boolean;
  readonly onobjected?: (command: Command, rule: RuleId) => void;
  /** Called once the move is in the log. */
  readonly onsent: (command: Command) => void;
}

function stoppedMoveOf(warning: MoveWarning): StoppedMove {
  return { sentence: warning.sentence, facts: warning.facts, isMistake: isMistake(warning) };
}

export class MoveSubmitter<View extends PlayerView = PlayerView, Command extends Move = Move> {
  obstacle = $state.raw<Obstacle<Command> | null>(null);
  /** A move has been sent, and is not in the log yet. */
  pending = $state(false);
  /** How many taps have sent a move, and how many of those moves are in the log. */
  stamped = $state(0);
  made = $state(0);
  readonly #desk: Desk<View, Command>;

  constructor(desk: Desk<View, Command>) {
    this.#desk = desk;
  }

  get paused(): boolean {
    return this.#desk.props().paused;
  }

  get #level(): HelpLevel {
    return this.#desk.isGuided?.() === true ? 'guided' : this.#desk.props().play.header.level;
  }

  /** Whether the referee would stop this move, however often it is tried. */
  blocks(command: Command): boolean {
    const hints = this.#desk.hintsOn(this.#desk.props().play.view, command);
    return hints.some((hint) => !hint.passes && isBlocked(this.#level, hint));
  }

  /** Checks the moves of one tap, and sends them in order unless the referee objects to one. */
  submit(...moves: readonly Command[]): void {
    if (this.pending || this.paused) return;
    const { play } = this.#desk.props();
    const level = this.#level;
    let tip: MoveWarning | undefined;
    for (const command of moves) {
      play.tried?.(command);
      const found = this.#desk
        .hintsOn(play.view, command)
        .filter(({ rule }) => isWarnedOf({ ...play.header, level }, rule));
      const hints = found.filter(({ passes }) => !passes);
      tip ??= found.find(({ passes }) => passes);
      const [first] = hints;
      if (first === undefined) continue;
      const blocks = hints.some((hint) => isBlocked(level, hint));
      this.obstacle = { kind: 'objection', moves, hints, blocks };
      play.objected?.(first.rule);
      play.aided?.({ type: 'stopped', command });
      play.stopped?.(stoppedMoveOf(first), false);
      this.#desk.onobjected?.(command, first.rule);
      return;
    }
    void this.#send(moves).then(async (sent) => {
      if (!sent) return;
      play.objected?.(null);
      // The desk clears its notes when the move changes the situation.
      await tick();
      const hint = tip;
      if (hint) this.remind(() => hintWords(hint));
    });
  }

  /** Sends the moves despite the warning, exactly as they were when checked. */
  insist(): void {
    const { obstacle } = this;
    if (this.pending || this.paused || obstacle?.kind !== 'objection' || obstacle.blocks) return;
    const { play } = this.#desk.props();
    const [warned] = obstacle.hints;
    void this.#send(obstacle.moves).then((sent) => {
      if (!sent) return;
      play.objected?.(null);
      if (warned !== undefined) play.stopped?.(stoppedMoveOf(warned), true);
    });
  }

  /** Withdraws the referee's objection if it no longer applies after new letters have arrived. */
  reconsider(): void {
    if (this.obstacle?.kind !== 'objection') return;
    const { view } = this.#desk.props().play;
    const found = this.obstacle.moves.flatMap((move) => this.#desk.hintsOn(view, move)).find(({ passes }) => !passes);
    const [shown] = this.obstacle.hints;
    if (found === undefined || shown === undefined || hintWords(found) !== hintWords(shown)) this.dismiss();
  }

  get objection(): MoveWarning | null {
    return (this.obstacle?.kind === 'objection' && this.obstacle.hints[0]) || null;
  }

  /** The objection as the screen shows it. An instructor's mirror shows the one that its player sees. */
  get warning(): Warning | undefined {
    const { obstacle, objection } = this;
    if (obstacle?.kind !== 'objection' || objection === null) return this.#desk.props().reported?.warning;
    return { ...stoppedMoveOf(objection), blocks: obstacle.blocks };
  }

  /** The player has to choose between going on and taking the move back. */
  get isWarning(): boolean {
    return this.warning?.blocks === false;
  }

  remind(words: () => string): void {
    this.obstacle = { kind: 'reminder', words };
  }

  dismiss(): void {
    this.obstacle = null;
  }

  async #send(moves: readonly Command[]): Promise<boolean> {
    const { act, play } = this.#desk.props();
    this.obstacle = null;
    this.pending = true;
    this.stamped += 1;
    let refused: Refused | null = null;
    for (const command of moves) {
      refused ??= await act(command);
      if (refused === null) this.#desk.onsent(command);
      // A raid during that move has burnt the letters that the next move relies on.
      if (play.view.mishap === 'raid') break;
    }
    this.pending = false;
    if (refused === null) this.made += 1;
    // The room's notices explain an overtaken move, because the desk that sent it shows another position by now.
    else if (refused.code !== 'overtaken') this.obstacle = { kind: 'refusal', refused };
    return refused === null;
  }
}
