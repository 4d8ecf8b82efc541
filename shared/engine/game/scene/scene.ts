/**
 * A scene is the plot of a lesson: a list of steps, each of which ends when its condition holds, however the players got
 * there and however long they took. The engine knows what the world does in a step, and the protocol defines the turns.
 */
import type { LetterMatch } from '../network.ts';
import type { Seat } from '../seats.ts';

/** A text in each of the lesson's languages. At least one is required. */
export interface Text {
  readonly en?: string;
  readonly zh?: string;
}

/** A step in which one seat has to achieve something. The protocol says what each `do` means, and may add fields. */
export interface SceneTurn {
  readonly do: string;
  readonly by: Seat;
}

export type WorldAction =
  /** Asks a solo player a generated question, and waits for the answer. */
  | { readonly do: 'ask'; readonly topic: string }
  /** Everybody plays freely, until the protocol says that the step is over. */
  | { readonly do: 'play' }
  /** Rain erases a notebook. A raid takes a seat down until it recovers. */
  | { readonly do: 'rain' | 'raid' | 'recover'; readonly on: Seat }
  /** The replies that earlier steps held back arrive. */
  | { readonly do: 'release' };

/** Overrides how a step treats the matching letters. */
export interface LetterRule {
  readonly match: Omit<LetterMatch, 'n' | 'nth'>;
  readonly do: 'capture' | 'hold' | 'copy';
}

export type Narration = Readonly<Partial<Record<Seat, Text>>>;

export type SceneStep<T extends SceneTurn = SceneTurn> = (T | WorldAction) & {
  readonly letters?: readonly LetterRule[];
  /** What each seat is told when the step begins. It stays on screen until that player's next move. */
  readonly say?: Narration;
  /** The step is skipped if the protocol's safety has been broken already. */
  readonly unless?: 'broken';
};

export interface Scene<T extends SceneTurn = SceneTurn> {
  /** Steps that bots play in every seat before the players sit down. */
  readonly prologue?: readonly SceneStep<T>[];
  readonly steps: readonly SceneStep<T>[];
}

/** A prompt that asks a person to act. It stays active until they have made a move. */
export interface Cue {
  /** The index of the step, counted from the start of the prologue. */
  readonly step: number;
  /** `ask`, `play`, or one of the protocol's tasks. */
  readonly task: string;
  readonly topic?: string;
  /** The prompt doesn't name the kind of move, because choosing it is the point. */
  readonly open?: boolean;
  /** The player has already moved in this step, but that didn't complete it. */
  readonly again?: boolean;
}

/** Null before the first step and after the last. */
export function stepAt<T extends SceneTurn>({ prologue = [], steps }: Scene<T>, index: number): SceneStep<T> | null {
  return prologue[index] ?? steps[index - prologue.length] ?? null;
}

export function isTurn<S extends SceneStep>(step: S): step is Extract<S, SceneTurn> {
  return 'by' in step;
}
