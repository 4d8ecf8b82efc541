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
const SHOWN = memo<ShownAgenda>();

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
export function shownAgenda(agenda: Agenda): ShownAgenda {
  return SHOWN([agenda], () => {
    const at = agenda.steps.filter((step, index) => index <= agenda.at && !isHiddenStep(step, index)).length - 1;
    return { ...agenda, steps: shownSteps(agenda.steps), at, previous: agenda.previous && shownSteps(agenda.previous) };
  });
}

export function withShownAgendas<State extends MeetingsState>(state: State): State {
  const pastAgendas = new Map([...(state.pastAgendas ?? [])].map(([meeting, steps]) => [meeting, shownSteps(steps)]));
  return { ...state, agenda: shownAgenda(state.agenda), pastAgendas };
}
