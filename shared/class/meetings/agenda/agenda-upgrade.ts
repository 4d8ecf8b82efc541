/**
 * A class that was opened without an agenda, or stored by a release up to 0.3.0, has steps of retired kinds. Clients see its
 * `shownAgenda`, and the first command that refers to a step stores that form.
 */
import { AGENDAS, minutesOf, type StoredStep } from './agenda.ts';
import type { ClassCommand, ClassEvent, ClassState } from '../../base/class.ts';
import { isCurrentMeeting } from '../meeting-list.ts';
import { isHiddenStep, isRetiredStep, shownAgenda } from './shown-agenda.ts';
import { currentTraits } from './step-traits.ts';

/** The events to store before this command. They also end an open poll, which then counts, so loading a class never does it. */
export function upgradeAgenda(state: ClassState, command: ClassCommand): readonly ClassEvent[] {
  if (!refersToSteps(state, command)) return [];
  const { plan, asks = [] } = state;
  const { steps, at } = shownAgenda(plan);
  return [
    ...(asks.at(-1)?.on === true ? [{ type: 'thawed', ask: asks.length } as const] : []),
    ...(plan.steps.some(isRetiredStep) ? [{ type: 'planned', steps, step: at } as const] : []),
  ];
}

function refersToSteps(state: ClassState, command: ClassCommand): boolean {
  if (command.type === 'set-steps') return isCurrentMeeting(state, command.meeting);
  if (command.type !== 'slide') return ['go', 'swap-meeting', 'show-shortlist', 'open-moment'].includes(command.type);
  // A hidden step is shown as the briefing before it.
  const { steps, at } = state.plan;
  const step = steps[at];
  const shown = shownAgenda(state.plan);
  return step !== undefined && isHiddenStep(step, at) && currentTraits(shown).introduces;
}

/** For the next meeting, a timed agenda of single games that nobody has edited gives way to the preset that is closest in length. */
export function withoutRounds(steps: readonly StoredStep[]): readonly StoredStep[] {
  const length = minutesOf(steps);
  const has = (kind: StoredStep['kind']): boolean => steps.some((step) => step.kind === kind);
  const isOwn = steps.some(({ id }) => id !== undefined);
  if (isOwn || length === 0 || has('missions') || !has('play')) return steps;
  return AGENDAS[length < 35 ? 20 : length < 70 ? 50 : 90];
}
