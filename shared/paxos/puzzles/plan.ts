/** A plan is the protocol that a puzzle's bots follow. A flaw or a repair is a different value in one of its fields. */
export interface Plan {
  /** With `shared`, every officer uses the same number. */
  readonly numbers: 'own' | 'shared';
  /** Whose replies an officer needs before it proposes. With `nobody`, there is no phase 1. */
  readonly wait: 'nobody' | 'one' | 'first-general' | 'majority' | 'all';
  /** With `letters`, a copy of a reply counts again. */
  readonly count: 'generals' | 'letters';
  /** Which reported time an officer adopts. With `own`, it ignores the reports. */
  readonly pick: 'own' | 'first' | 'last' | 'commonest' | 'latest' | 'outranking' | 'highest';
  /** What a refused officer does. `leap` retries with a far higher number. Left out, each officer tries only once. */
  readonly refused?: 'retry' | 'pause' | 'leap' | 'leader-retries';
  /** What a general promises when asked. With `first`, it serves only the first officer who asks. */
  readonly promise: 'none' | 'first' | 'any' | 'higher';
  /**
   * Which proposals a general accepts. `higher` is the rule of Paxos: any number that isn't below one that it has
   * promised or accepted. `unraised` looks at promises alone, and `once` allows a single change of mind.
   */
  readonly accept: 'all' | 'first' | 'same-time' | 'later-time' | 'earlier-time' | 'once' | 'unraised' | 'higher';
  /** What survives a raid. Left out of a plan that has never met one, and then everything survives. */
  readonly storage?: 'nothing' | 'promise' | 'vote' | 'both';
  /** How many generals must accept a proposal for its time to be chosen. */
  readonly chosen: 'majority' | 'all';
}

export const PAXOS: Plan = {
  numbers: 'own',
  wait: 'majority',
  count: 'generals',
  pick: 'highest',
  refused: 'retry',
  promise: 'higher',
  accept: 'higher',
  storage: 'both',
  chosen: 'majority',
};

/** The lines of a plan's pseudocode, in reading order. */
export type LineId =
  | 'number'
  | 'prepare'
  | 'wait'
  | 'pick'
  | 'propose'
  | 'retry'
  | 'promise'
  | 'accept'
  | 'store'
  | 'chosen';

export function hasPhaseOne({ wait }: Plan): boolean {
  return wait !== 'nobody';
}

export function hasPromises(plan: Plan): boolean {
  return hasPhaseOne(plan) && plan.promise !== 'none';
}

/** Every letter in a record has a number, but the earliest plans never look at it. */
export function hasNumbers(plan: Plan): boolean {
  return hasPhaseOne(plan) || !['all', 'first', 'same-time', 'later-time', 'earlier-time'].includes(plan.accept);
}
