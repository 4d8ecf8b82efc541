/** The protocol that the bots follow in a puzzle, the workshop or the sandbox. A flaw or a repair changes one field. */
export interface Plan {
  /** With `shared`, every officer uses the same number. With `forgotten`, a raided officer uses its first one again. */
  readonly numbers: 'own' | 'shared' | 'forgotten';
  /** Whose replies an officer needs before it proposes. With `nobody`, there is no phase 1. */
  readonly wait: 'nobody' | 'one' | 'first-general' | 'majority' | 'all';
  /** With `letters`, a copy of a reply counts again. With `any-round`, so does a promise from an earlier round. */
  readonly count: 'generals' | 'letters' | 'any-round';
  /** Which reported time an officer adopts. With `own`, it ignores the reports. */
  readonly pick: 'own' | 'first' | 'last' | 'commonest' | 'latest' | 'highest';
  /** What a refused officer does. `leap` retries with a far higher number. Left out, each officer tries only once. */
  readonly refused?: 'retry' | 'pause' | 'leap' | 'leader-retries';
  /** What a general promises when asked. */
  readonly promise: 'none' | 'higher';
  /** The number that a general reports with its time: the one that it accepted, or the one that it had promised. */
  readonly report?: 'accepted' | 'promised' | 'nothing';
  /**
   * Which proposals a general accepts. `higher` is the rule of Paxos: any number that isn't below its promise.
   * `promised` takes only the promised number itself, and `once` allows a single change of mind.
   */
  readonly accept: 'all' | 'first' | 'same-time' | 'later-time' | 'earlier-time' | 'once' | 'promised' | 'higher';
  /** Whether accepting a number also promises it. Left out, it does. */
  readonly raise?: boolean;
  /** What survives a raid. Left out of a plan that has never met one, and then everything survives. */
  readonly storage?: 'nothing' | 'promise' | 'vote' | 'both';
  /** How many generals must accept a proposal for its time to be chosen. */
  readonly chosen: 'one' | 'majority' | 'all';
  /** Whether an officer takes a time for chosen once a majority holds it, under any numbers. Left out, it doesn't. */
  readonly mixesNumbers?: boolean;
}

export const PAXOS_PLAN: Plan = {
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
  | 'count'
  | 'pick'
  | 'propose'
  | 'retry'
  | 'promise'
  | 'report'
  | 'accept'
  | 'raise'
  | 'store'
  | 'chosen';

export function hasPhaseOne({ wait }: Plan): boolean {
  return wait !== 'nobody';
}

export function hasPromises(plan: Plan): boolean {
  return hasPhaseOne(plan) && plan.promise !== 'none';
}

/** Whether counting, reporting and raising each have a line. A puzzle's plan folds them into other lines. */
export function isFullDesign({ report }: Plan): boolean {
  return report !== undefined;
}

/** Whether a prepare can help the red army after its officer has proposed. Under other plans it only causes refusals. */
export function heedsLatePrepares({ accept, report }: Plan): boolean {
  return accept === 'promised' || report === 'promised';
}

/** Whether the plan uses ballot numbers. Every letter in a record has one, but the earliest plans ignore it. */
export function hasNumbers(plan: Plan): boolean {
  return hasPhaseOne(plan) || !['all', 'first', 'same-time', 'later-time', 'earlier-time'].includes(plan.accept);
}
