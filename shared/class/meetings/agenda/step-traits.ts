/**
 * The traits of each kind of step, read by the fold, the marks and the pages. They are separate from the rules
 * (`table.ts`), which depend on the fold and the marks. Code outside this folder checks a trait or rule, not a kind.
 */
import { gamesAt, agendaStepAt, type Agenda, type StepKind, type StoredStep } from './agenda.ts';

export interface StepTraits {
  /** `single`: every room plays one game. `battles`, `nights`: each plays one after another, at its own pace. */
  readonly games: 'single' | 'battles' | 'nights' | null;
  /** Games that are still running when the step begins get their last orders. */
  readonly callsLastOrders: boolean;
  /** The step presents the protocol to a class that is new to it. */
  readonly introduces: boolean;
  readonly hasPuzzle: boolean;
  /** The class votes: on moments that are picked from a `shortlist`, on a question about the step's `concept`, or on the step's `own` question. */
  readonly votes: 'shortlist' | 'concept' | 'own' | null;
  /** The exit ticket is `open`, or those who have begun it may still finish it. */
  readonly ticket: 'open' | 'finishing' | null;
  /** The meeting counts as held, and it is too late to attend it. */
  readonly isWrapUp: boolean;
}

/** The traits of a step at which the students only listen. */
const TALK: StepTraits = {
  games: null,
  callsLastOrders: false,
  introduces: false,
  hasPuzzle: false,
  votes: null,
  ticket: null,
  isWrapUp: false,
};

const TRAITS: Readonly<Record<StepKind, StepTraits>> = {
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

const CONCEPT_DISCUSSION: StepTraits = { ...TRAITS.discuss, votes: 'concept' };

/** A retired kind has none of the traits. */
export function traitsOf(step: Pick<StoredStep, 'kind'> | undefined): StepTraits {
  if (step?.kind === 'discuss' && 'concept' in step) return CONCEPT_DISCUSSION;
  return (step && (TRAITS as Partial<Record<string, StepTraits>>)[step.kind]) ?? TALK;
}

export const currentTraits = ({ steps, at }: Pick<Agenda, 'steps' | 'at'>): StepTraits => traitsOf(steps[at]);

/** Whether a class only plays: all its games are optional, and nothing but their discussion goes with them. It gives no marks. */
export function isOnlyPlay(steps: readonly StoredStep[]): boolean {
  const isOptional = (step: StoredStep): boolean => 'optional' in step;
  return steps.some(isOptional) && steps.every((step) => isOptional(step) || AROUND_GAMES.includes(step.kind));
}

const AROUND_GAMES: readonly string[] = ['arrive', 'discuss', 'end'] satisfies StepKind[];

export const gameKindIn = (plan: Agenda): StepTraits['games'] => traitsOf(agendaStepAt(plan, gamesAt(plan))).games;
