/**
 * An agenda as pages see it: every step has an id, and one of a retired kind appears as today's equivalent. A class that was
 * opened without an agenda has such steps (`FALLBACK_STEPS`).
 */
import { memo } from '../../base/collections.ts';
import {
  stepId,
  type AgendaView,
  type Agenda,
  type RetiredStep,
  type ShownAgenda,
  type MeetingStep,
  type StoredStep,
} from './agenda.ts';
import { traitsOf } from './step-traits.ts';
import type { MeetingsState } from '../types.ts';

export const isRetiredStep = (step: StoredStep): step is RetiredStep => ['sit', 'ask', 'look-back'].includes(step.kind);

/** Pages hide `sit` and `ask`: a step with games seats the students itself, and one discussion replaces `ask` and `look-back`. */
export const isHiddenStep = ({ kind }: StoredStep, at: number): boolean => at > 0 && (kind === 'sit' || kind === 'ask');

const STEPS = memo<AgendaView['steps']>();
const PLAN = memo<ShownAgenda>();

export function shownSteps(steps: readonly StoredStep[]): AgendaView['steps'] {
  return STEPS([steps], () =>
    steps.flatMap((step, at): AgendaView['steps'] => {
      const id = stepId({ steps, at });
      const { minutes } = step;
      if (isHiddenStep(step, at)) return [];
      if (isRetiredStep(step)) return [{ kind: step.kind === 'look-back' ? 'discuss' : 'arrive', minutes, id }];
      // Any stored step may name a lesson, but only a step with a single game plays it.
      const entries = Object.entries(step).filter(([field]) => field !== 'lesson' || traitsOf(step).games === 'single');
      return [{ ...(Object.fromEntries(entries) as MeetingStep), id }];
    }),
  );
}

/** A class at a hidden step is shown at the one before it. */
export function shownAgenda(plan: Agenda): ShownAgenda {
  return PLAN([plan], () => {
    const at = plan.steps.filter((step, index) => index <= plan.at && !isHiddenStep(step, index)).length - 1;
    return { ...plan, steps: shownSteps(plan.steps), at, previous: plan.previous && shownSteps(plan.previous) };
  });
}

export function withShownAgendas<State extends MeetingsState>(state: State): State {
  const plans = new Map([...(state.plans ?? [])].map(([meeting, steps]) => [meeting, shownSteps(steps)]));
  return { ...state, plan: shownAgenda(state.plan), plans };
}
