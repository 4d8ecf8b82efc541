/**
 * A client before wire version 9 is shown a step of battles as a `play` step, in which the rooms also play what they are set up
 * for. If it saves the plan, the step becomes what it was again.
 */
import type { ClassCommand } from '../../class/model/commands.ts';
import type { Step } from '../../class/model/plan.ts';
import type { ClassState } from '../../class/model/state.ts';
import { digestOf } from '../../class/plan-edits.ts';
import { findMeeting, meetingsIn } from '../../class/state/meeting-list.ts';
import { shownSteps } from '../../class/state/shown-plan.ts';
import { sittingOf } from '../../class/state/sittings.ts';
import { isPlay } from '../../class/state/turnout.ts';
import type { ClassView } from '../../wire/class-view.ts';
import { CLASS_BATTLES_SINCE } from '../../wire/wire.ts';

const NEW_FIELDS = ['story', 'optional'];
const isNew = (step: Step): boolean => step.kind === 'battles' || 'optional' in step;

function oldStep<One extends Step>(step: One): One {
  const known = Object.entries(step).filter(([field]) => !NEW_FIELDS.includes(field));
  return { ...Object.fromEntries(known), kind: step.kind === 'battles' ? 'play' : step.kind } as One;
}

export function stepsForVersion<One extends Step>(steps: readonly One[], version: number): readonly One[] {
  return version < CLASS_BATTLES_SINCE && steps.some(isNew) ? steps.map(oldStep) : steps;
}

export function withoutBattles(view: ClassView, version: number): ClassView {
  if (version >= CLASS_BATTLES_SINCE) return view;
  if (view.role === 'student')
    return view.activity.kind === 'battles' ? { ...view, activity: { ...view.activity, kind: 'play' } } : view;
  const { agenda, counting, ...rest } = view;
  const [steps, previous] = [agenda.steps, agenda.previous];
  return {
    ...rest,
    ...(counting && !isPlay(counting.activity) && { counting }),
    agenda: {
      ...agenda,
      steps: stepsForVersion(steps, version),
      previous: previous && stepsForVersion(previous, version),
    },
  };
}

/** The command as it would be if its sender had seen the plan that the class has. */
export function withBattles(state: ClassState, command: ClassCommand, version: number): ClassCommand {
  const { type } = command;
  if (version >= CLASS_BATTLES_SINCE || (type !== 'set-steps' && type !== 'swap-meeting' && type !== 'remove-meeting'))
    return command;
  const key = (type === 'swap-meeting' ? undefined : command.meeting) ?? sittingOf(state).meeting;
  const steps = shownSteps(findMeeting(meetingsIn(state), key)?.steps ?? []);
  if (!steps.some(isNew)) return command;
  const replaces = command.replaces === digestOf(steps.map(oldStep)) && { replaces: digestOf(steps) };
  const restored = (sent: Step): Step => {
    const stored = steps.find((one) => isNew(one) && one.id === sent.id && oldStep(one).kind === sent.kind);
    // A `play` step that has been given a lesson or settings is meant as one.
    if (stored === undefined || 'lesson' in sent || 'settings' in sent) return sent;
    const hidden = Object.entries(stored).filter(([field]) => NEW_FIELDS.includes(field));
    return { ...sent, ...Object.fromEntries(hidden), kind: stored.kind } as Step;
  };
  return { ...command, ...replaces, ...(type === 'set-steps' && { steps: command.steps.map(restored) }) };
}
