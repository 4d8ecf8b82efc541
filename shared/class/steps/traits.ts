/**
 * The traits of each kind of step, read by the fold, the marks and the pages. They are separate from the rules
 * (`table.ts`), which depend on the fold and the marks. Code outside this folder checks a trait or rule, not a kind.
 */
import { gamesAt, stepAt, type Plan, type StepKind, type StoredStep } from '../model/plan.ts';

export interface Traits {
  /** `single`: every room plays one game. `battles`, `nights`: each plays one after another, at its own pace. */
  readonly games: 'single' | 'battles' | 'nights' | null;
  /** Games that are still running when the step begins get their last orders. */
  readonly callsLastOrders: boolean;
  /** The step presents the protocol to a class that is new to it. */
  readonly introduces: boolean;
  /** Each student works on a puzzle. */
  readonly hasPuzzle: boolean;
  /** The class votes: on moments that are picked from a `shortlist`, or on the step's `own` question. */
  readonly votes: 'shortlist' | 'own' | null;
  /** The exit ticket is `open`, or those who have begun it may still finish it. */
  readonly ticket: 'open' | 'finishing' | null;
  /** The meeting counts as held, and it is too late to attend it. */
  readonly isWrapUp: boolean;
}

/** The students only listen. */
const TALK: Traits = {
  games: null,
  callsLastOrders: false,
  introduces: false,
  hasPuzzle: false,
  votes: null,
  ticket: null,
  isWrapUp: false,
};

const TRAITS: Readonly<Record<StepKind, Traits>> = {
  arrive: TALK,
  brief: { ...TALK, introduces: true },
  slides: TALK,
  'warm-up': { ...TALK, hasPuzzle: true },
  battles: { ...TALK, games: 'battles' },
  missions: { ...TALK, games: 'nights' },
  play: { ...TALK, games: 'single' },
  discuss: { ...TALK, votes: 'shortlist', callsLastOrders: true },
  vote: { ...TALK, votes: 'own' },
  ticket: { ...TALK, ticket: 'open', callsLastOrders: true },
  end: { ...TALK, ticket: 'finishing', callsLastOrders: true, isWrapUp: true },
};

/** A retired kind has none of the traits. */
export function traitsOf(step: Pick<StoredStep, 'kind'> | undefined): Traits {
  return (step && (TRAITS as Partial<Record<string, Traits>>)[step.kind]) ?? TALK;
}

export const traitsAt = ({ steps, at }: Pick<Plan, 'steps' | 'at'>): Traits => traitsOf(steps[at]);

/** The kind of the games that are running or paused. */
export const gamesIn = (plan: Plan): Traits['games'] => traitsOf(stepAt(plan, gamesAt(plan))).games;
