/**
 * A scene is the plot of a lesson: a list of steps, each of which ends when its condition holds, however the players got
 * there and however long they took. Steps name no ballot numbers and no times, so any correct play fits them.
 */
import type { Acceptor, Proposer, Seat } from '../../../game/seats.ts';
import type { LetterMatch } from '../../../game/network.ts';

/** A text in each of the lesson's languages. At least one is required. */
export interface Text {
  readonly en?: string;
  readonly zh?: string;
}

/**
 * What an officer has to achieve in its turn. conditions.ts says when each is achieved.
 *
 *  prepare   get promises for a new number
 *  accept    get answers to a proposal
 *  claim     prove that a time is chosen
 *  order     prove it, and give the army its order
 *  announce  prove it, and tell every army, which then gives its order
 *  confirm   send the other officers an announcement, in a game that has no other letters
 */
export const TURNS = ['prepare', 'accept', 'claim', 'order', 'announce', 'confirm'] as const;

export interface Turn {
  readonly do: (typeof TURNS)[number];
  readonly by: Proposer;
  /** The generals that the officer's letters reach in this turn. The other messengers are captured. Default: all. */
  readonly reach?: readonly Acceptor[];
  /** The first prompt doesn't name the kind of move, because choosing it is the point. */
  readonly open?: boolean;
}

export type Action =
  | Turn
  /** Asks a solo player a generated question, and waits for the answer. */
  | { readonly do: 'ask'; readonly topic: string }
  /** Everybody plays freely until a time is chosen. */
  | { readonly do: 'play' }
  /** Rain erases a general's notebook. */
  | { readonly do: 'rain'; readonly on: Acceptor }
  /** A raid takes a seat down until it recovers. */
  | { readonly do: 'raid' | 'recover'; readonly on: Seat }
  /** The replies that earlier steps held back arrive. */
  | { readonly do: 'release' };

/** An exception to what a step does with letters. */
export interface LetterRule {
  readonly match: Omit<LetterMatch, 'n' | 'nth'>;
  readonly do: 'capture' | 'hold' | 'copy';
}

export type Narration = Readonly<Partial<Record<Seat, Text>>>;

export type Step = Action & {
  readonly letters?: readonly LetterRule[];
  /** What each seat is told when the step begins. It stays on the table until that player's next move. */
  readonly say?: Narration;
  /** The step is skipped if two times have been chosen already. */
  readonly unless?: 'broken';
};

export interface Scene {
  /** The officers who take part. They share out the ballot numbers in this order. */
  readonly officers: readonly Proposer[];
  /** Every officer is asked for a prepare at the start. The letters wait in the valley for that officer's turn. */
  readonly together?: boolean;
  /** Steps that bots play in every seat before the players sit down. */
  readonly prologue?: readonly Step[];
  readonly steps: readonly Step[];
}

/** What the scene asks of a person. It stands until they have made a move. */
export interface Cue {
  /** The index of the step, counted from the start of the prologue. */
  readonly step: number;
  /** `obey`: give the order for the time that was announced. */
  readonly task: Turn['do'] | 'obey' | 'ask' | 'play';
  /** The generals to send an accept to. */
  readonly to?: readonly Acceptor[];
  readonly topic?: string;
  readonly open?: boolean;
  /** The player has already moved in this step, and it wasn't enough. */
  readonly again?: boolean;
}

/** Null before the first step and after the last. */
export function stepAt({ prologue = [], steps }: Scene, index: number): Step | null {
  return prologue[index] ?? steps[index - prologue.length] ?? null;
}

export function isTurn(step: Step): step is Step & Turn {
  return 'by' in step;
}
