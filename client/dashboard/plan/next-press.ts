/** Computes the command that the Next button sends. */
import type { ClassCommand } from '../../../shared/class/commands.ts';
import { stageAfter, type DiscussionStage } from '../../../shared/class/discussion.ts';
import { isAfterPlay, isPlayStep, SLIDES, type StepKind } from '../../../shared/class/plan.ts';
import type { DeskView } from '../../../shared/wire/class-view.ts';
import type { DebriefCursor } from '../../../shared/wire/debrief.ts';
import { startOf } from '../../net/debrief-follow.svelte.ts';

type View = Pick<DeskView, 'plan' | 'discussion' | 'played'>;

export interface NextPress {
  readonly does: Exclude<StepKind, 'ask'> | 'slide' | DiscussionStage;
  readonly command: ClassCommand;
}

/** Null once the class is at its last step. */
export function nextPress({ plan, discussion }: View): NextPress | null {
  if (plan.steps[plan.at]?.kind === 'discuss') {
    // Editing the plan can turn the current step into a discussion, which then has no question yet.
    if (discussion === null) return { does: 'first-vote', command: { type: 'discuss', after: 0 } };
    const stage = stageAfter(discussion.stage);
    if (stage !== null)
      return { does: stage, command: { type: 'advance-discussion', discussion: discussion.number, stage } };
  }
  const slide = plan.slide + 1;
  if (plan.steps[plan.at]?.kind === 'brief' && slide in SLIDES)
    return { does: 'slide', command: { type: 'slide', slide } };
  return nextStep(plan);
}

/** Passes over `ask` steps, which stored plans may have. */
export function nextStep({ steps, at }: DeskView['plan']): NextPress | null {
  for (const [to, { kind }] of steps.entries()) {
    if (to > at && kind !== 'ask') return { does: kind, command: stepTo({ steps, at }, to) };
  }
  return null;
}

function stepTo({ steps, at }: Pick<DeskView['plan'], 'steps' | 'at'>, to: number): ClassCommand {
  return { type: 'step', from: at, to, ...(steps[to]?.kind === 'missions' && { campaign: true }) };
}

/** The moment behind a revealed question. Next presents it before it leaves the step. Null if there is none to show. */
export function momentToReplay({ discussion, played }: View): DebriefCursor | null {
  const origin = discussion?.outcome?.origin ?? null;
  // A move that the referee stopped is not in the record.
  if (origin === null || origin.what === 'stopped') return null;
  if (!played.some(({ session, gone }) => session === origin.session && !gone)) return null;
  return startOf(origin.session, origin);
}

/** True if this press ends the running games. */
export function endsGame({ command }: NextPress, { steps }: DeskView['plan']): boolean {
  return command.type === 'discuss' || (command.type === 'step' && isAfterPlay(steps[command.to]?.kind));
}

/** The command that jumps to the first missions. Null once there has been play, or if Next leads there anyway. */
export function skipAhead(view: View): ClassCommand | null {
  const { steps, at } = view.plan;
  const to = steps.findIndex(({ kind }) => isPlayStep(kind));
  const isAhead = to > at && steps[to]?.kind === 'missions' && nextPress(view)?.does !== 'missions';
  return isAhead ? stepTo(view.plan, to) : null;
}

/** The command that goes back one slide or undoes the last step. Null if it would undo what people have done. */
export function stepBack({ plan: { steps, at, slide } }: View): ClassCommand | null {
  const [kind, before] = [steps[at]?.kind, steps[at - 1]?.kind];
  if (kind === 'brief' && slide > 0) return { type: 'slide', slide: slide - 1 };
  const isEarly = (kind === 'brief' || kind === 'warm-up') && (before === 'arrive' || before === 'brief');
  // Questions that were left unanswered can still be answered if the exit ticket is reopened.
  return isEarly || kind === 'sit' || (before === 'ticket' && kind === 'end')
    ? { type: 'step', from: at, to: at - 1 }
    : null;
}
