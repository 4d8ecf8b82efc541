/**
 * A class that was opened without an agenda, or stored by a release up to 0.3.0, has steps of retired kinds. Clients see its
 * `shownAgenda`, and the first command that refers to a step stores that form.
 */
import { isCurrentMeeting } from '../meetings/meeting-list.ts';
import { isHiddenStep, isRetiredStep, shownAgenda } from '../meetings/agenda/shown-agenda.ts';
import { currentTraits } from '../meetings/agenda/step-traits.ts';
import type { MeetingsState, MeetingsEvent } from '../meetings/types.ts';
import type { ClassCommand } from './types.ts';

/** The events to store before this command. They also end an open poll, which then counts, so loading a class never does it. */
export function upgradeAgenda(state: MeetingsState, command: ClassCommand): readonly MeetingsEvent[] {
  if (!refersToSteps(state, command)) return [];
  const { plan, asks = [] } = state;
  const { steps, at } = shownAgenda(plan);
  return [
    ...(asks.at(-1)?.on === true ? [{ type: 'thawed', ask: asks.length } as const] : []),
    ...(plan.steps.some(isRetiredStep) ? [{ type: 'planned', steps, step: at } as const] : []),
  ];
}

function refersToSteps(state: MeetingsState, command: ClassCommand): boolean {
  if (command.type === 'set-steps') return isCurrentMeeting(state, command.meeting);
  if (command.type !== 'slide') return ['go', 'swap-meeting', 'show-shortlist', 'open-moment'].includes(command.type);
  // A hidden step is shown as the briefing before it.
  const { steps, at } = state.plan;
  const step = steps[at];
  const shown = shownAgenda(state.plan);
  return step !== undefined && isHiddenStep(step, at) && currentTraits(shown).introduces;
}
