/** Paxos's part of a scene. Its turns name no ballot numbers and no times, so any correct play fits them. */
import type * as Engine from '#shared/engine/game/scene/scene.ts';
import type { Acceptor, Proposer } from '#shared/engine/game/seats.ts';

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
export const TURN_GOALS = ['prepare', 'accept', 'claim', 'order', 'announce', 'confirm'] as const;

export interface Turn {
  readonly do: (typeof TURN_GOALS)[number];
  readonly by: Proposer;
  /** The generals that the officer's letters reach in this turn. The other messengers are captured. Default: all. */
  readonly reach?: readonly Acceptor[];
  /** The first prompt doesn't name the kind of move, because choosing it is the point. */
  readonly open?: boolean;
}

export type SceneStep = Engine.SceneStep<Turn>;

export interface Scene extends Engine.Scene<Turn> {
  /** The officers who take part. They share out the ballot numbers in this order. */
  readonly officers: readonly Proposer[];
  /** Every officer is asked for a prepare at the start. The letters wait in the valley for that officer's turn. */
  readonly together?: boolean;
}

export interface Cue extends Engine.Cue {
  /** `obey`: give the order for the time that was announced. */
  readonly task: Turn['do'] | 'obey' | 'ask' | 'play';
  readonly to?: readonly Acceptor[];
}
