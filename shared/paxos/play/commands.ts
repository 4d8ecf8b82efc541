/** The commands of a game, and the actors that send them. The actor is a separate argument, never part of a command. */
import type { ReplyDraft } from '../answer.ts';
import type { Notebook } from '../notebook.ts';
import type { Acceptor, Seat } from '../../game/seats.ts';
import type { Cue } from './scene/scene.ts';

/** A general's change to the notebook. A missing field stays as it is; `accepted: null` erases the pair. */
export type NotebookChange = Partial<Notebook>;

export type PlayerCommand =
  | { readonly type: 'prepare'; readonly to: readonly Acceptor[]; readonly n: number }
  | { readonly type: 'accept'; readonly to: readonly Acceptor[]; readonly n: number; readonly value: string }
  | { readonly type: 'answer'; readonly re: string; readonly entry: NotebookChange; readonly reply: ReplyDraft | null }
  | { readonly type: 'write'; readonly entry: NotebookChange }
  | { readonly type: 'claim'; readonly n: number; readonly value: string; readonly evidence: readonly string[] }
  | { readonly type: 'announce'; readonly to: readonly Seat[]; readonly value: string }
  | { readonly type: 'order'; readonly value: string | null };

/** A player's answer to the question that a scene asks at this step. */
export interface ChooseCommand {
  readonly type: 'choose';
  readonly step: number;
  readonly option: string;
}

/** The commands with which the director runs a scene. */
export type SceneCommand =
  | { readonly type: 'step'; readonly step: number }
  | { readonly type: 'cue'; readonly seat: Seat; readonly cue: Cue };

/** One messenger under way, by its letter and copy. `delay` is in milliseconds from now. */
export type RedCommand =
  | { readonly type: 'capture' | 'hold' | 'release' | 'copy'; readonly letter: string; readonly copy: number }
  | { readonly type: 'delay'; readonly letter: string; readonly copy: number; readonly by: number };

export type HostCommand =
  | { readonly type: 'pause' | 'resume' | 'end' }
  /** Last orders: the game ends `within` milliseconds of game time. */
  | { readonly type: 'dawn'; readonly within: number };

/** The game's room sends this command to say who plays a seat. */
export interface SeatingCommand {
  readonly type: 'seat';
  readonly seat: Seat;
  readonly player: string | null;
  readonly bot: boolean;
  readonly program?: true;
}

/** The clock's command. It makes due messengers arrive, and ends the game at dawn. */
export type ClockCommand = { readonly type: 'arrive' };

export type Command =
  | PlayerCommand
  | ChooseCommand
  | RedCommand
  | HostCommand
  | SeatingCommand
  | SceneCommand
  | ClockCommand;

export type Actor =
  | { readonly role: 'player'; readonly seat: Seat }
  /** The host runs the game, and may play the red army. */
  | { readonly role: 'host' }
  | { readonly role: 'red' }
  | { readonly role: 'room' }
  /** The director of a scene. */
  | { readonly role: 'world' }
  | { readonly role: 'clock' };
