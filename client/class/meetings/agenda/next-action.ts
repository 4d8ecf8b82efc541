/** The commands and labels of the Next and Back buttons at each step of a meeting. */
import type { StepKind } from '#shared/class/meetings/agenda/agenda.ts';
import type { ClassModel } from '../../base/class-model.svelte.ts';
import { m } from '#messages';
import { endCommand } from '../term.ts';
import type { StepAction, StepContext } from '../steps/step-views.ts';
import { titleOf, stepViewsOf } from '../steps/table.ts';
import { agendaStepName } from '../step-name.ts';
import { sentences } from '#client/ui/words/text.ts';
import { traitsOf } from '#shared/class/meetings/agenda/step-traits.ts';

export type MeetingContext = Omit<StepContext<StepKind>, 'step'>;

/** What Next does. Null at the end of the agenda. */
export function nextAction(meeting: MeetingContext): StepAction | null {
  const { steps, at } = meeting.view.agenda;
  const step = steps[at];
  if (step === undefined) return null;
  const { debrief } = meeting.model;
  // A page that hasn't loaded the presented game doesn't know its turning points.
  if (debrief.goesOn && (debrief.leading || debrief.halts?.session === debrief.cursor?.session))
    return { name: m.plan_next_stop(), command: () => debrief.step(1) };
  // A clicker that is pressed once too often must not start the next meeting.
  if (meeting.view.recess) return endDebrief(meeting.model);
  const press = stepViewsOf(step).next?.({ ...meeting, step }) ?? goToStepAction(meeting, at + 1);
  if (press === null) return endDebrief(meeting.model);
  return debrief.goesOn ? { ...press, hint: m.plan_next_skips() } : press;
}

/** The press that ends the meeting after its last step. A clicker can't trigger it, because an ended meeting can't be resumed. */
export function endMeetingAction({ model, view }: MeetingContext): StepAction | null {
  const warning = isPlaying(model) ? m.plan_next_ends() : '';
  return view.recess ? null : { name: m.sitting_end(), hint: m.plan_end_hint(), warning, command: endCommand(view) };
}

export const endsMeeting = ({ command }: StepAction): boolean => 'recess' in command;

/** What Back does. Null at the very start. */
export function backAction(meeting: MeetingContext): StepAction | null {
  const { steps, at } = meeting.view.agenda;
  const step = steps[at];
  if (step === undefined) return null;
  const { debrief } = meeting.model;
  if (debrief.goesBack) return { name: m.plan_back_stop(), command: () => debrief.step(-1) };
  return endDebrief(meeting.model) ?? stepViewsOf(step).back?.({ ...meeting, step }) ?? goToStepAction(meeting, at - 1);
}

function endDebrief({ debrief }: ClassModel): StepAction | null {
  return debrief.cursor && { name: m.debrief_end(), command: () => debrief.finish() };
}

/** Goes to another step of the agenda. Null if there is no such step. */
export function goToStepAction(meeting: MeetingContext, to: number): StepAction | null {
  const { model, view, protocol } = meeting;
  const { steps, at, gamesAt, finished } = view.agenda;
  const step = steps[at];
  const target = steps[to];
  if (step === undefined || target === undefined || to === at) return null;
  const views = stepViewsOf(step);
  const here = { ...meeting, step };
  const command = {
    type: 'go',
    from: at,
    to,
    ...(traitsOf(target).games === 'nights' && to > at && ({ preview: true } as const)),
  } as const;
  if (to < at) {
    const isOver = to !== gamesAt && finished.includes(target.id) && view.rooms.length > 0;
    const warnings = [views.backWarning?.(here), isOver && stepViewsOf(target).returnWarning?.()];
    return { name: titleOf(target), warning: sentences(warnings), command };
  }
  const resumes = to === gamesAt && isPlaying(model);
  const isNew = to !== gamesAt && !finished.includes(target.id);
  return {
    name: resumes
      ? m.plan_next_resume()
      : isNew && titleOf(target) === agendaStepName(target.kind)
        ? stepViewsOf(target).start()
        : titleOf(target),
    about: target,
    hint: isNew ? stepViewsOf(target).summary(target, view, protocol) : m.plan_next_again(),
    warning: views.nextWarning?.(here) || (endsGames(meeting, command) ? m.plan_next_ends() : ''),
    command,
  };
}

export function endsGames({ model, view: { agenda } }: MeetingContext, command: StepAction['command']): boolean {
  const isPast = typeof command !== 'function' && command.type === 'go' && command.to > (agenda.gamesAt ?? Infinity);
  return isPast && isPlaying(model);
}

function isPlaying({ rooms }: ClassModel): boolean {
  return [...rooms.values()].some(({ view }) => view?.phase === 'playing');
}
