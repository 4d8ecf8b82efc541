/**
 * A plan as pages see it: every step has an id, and one of a retired kind appears as today's equivalent. A class that was
 * opened without a plan has such steps (`FIRST_STEPS`).
 */
import { memo } from '../collections.ts';
import {
  stepId,
  type Agenda,
  type Plan,
  type RetiredStep,
  type ShownPlan,
  type Step,
  type StoredStep,
} from '../model/plan.ts';
import type { ClassState } from '../model/class.ts';
import { traitsOf } from '../steps/traits.ts';

export const isRetired = (step: StoredStep): step is RetiredStep => ['sit', 'ask', 'look-back'].includes(step.kind);

/** Pages hide `sit` and `ask`: a step with games seats the students itself, and one discussion replaces `ask` and `look-back`. */
export const isHidden = ({ kind }: StoredStep, at: number): boolean => at > 0 && (kind === 'sit' || kind === 'ask');

const STEPS = memo<Agenda['steps']>();
const PLAN = memo<ShownPlan>();

export function shownSteps(steps: readonly StoredStep[]): Agenda['steps'] {
  return STEPS([steps], () =>
    steps.flatMap((step, at): Agenda['steps'] => {
      const [id, { minutes }] = [stepId({ steps, at }), step];
      if (isHidden(step, at)) return [];
      if (isRetired(step)) return [{ kind: step.kind === 'look-back' ? 'discuss' : 'arrive', minutes, id }];
      // Any stored step may name a lesson, but only a game plays it.
      const entries = Object.entries(step).filter(([field]) => field !== 'lesson' || traitsOf(step).games === 'single');
      return [{ ...(Object.fromEntries(entries) as Step), id }];
    }),
  );
}

/** A class at a hidden step is shown at the one before it. */
export function shownPlan(plan: Plan): ShownPlan {
  return PLAN([plan], () => {
    const at = plan.steps.filter((step, index) => index <= plan.at && !isHidden(step, index)).length - 1;
    return { ...plan, steps: shownSteps(plan.steps), at, previous: plan.previous && shownSteps(plan.previous) };
  });
}

export function withShownPlans(state: ClassState): ClassState {
  const plans = new Map([...(state.plans ?? [])].map(([meeting, steps]) => [meeting, shownSteps(steps)]));
  return { ...state, plan: shownPlan(state.plan), plans };
}
