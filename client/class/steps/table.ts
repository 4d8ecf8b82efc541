/** The instructor's views of every kind of step. A kind or a view that is missing here is a compile error. */
import type { Step, StepKind } from '../../../shared/class/model/plan.ts';
import { stepName } from '../../ui/words/by-id.ts';
import * as arrive from './arrive.svelte';
import * as battles from './battles.svelte';
import * as brief from './brief.svelte';
import * as discuss from './discuss.svelte';
import * as end from './end.svelte';
import * as missions from './missions.svelte';
import * as play from './play.svelte';
import * as slides from './slides.svelte';
import type { StepModule } from './step-views.ts';
import * as ticket from './ticket.svelte';
import * as vote from './vote.svelte';
import * as warmUp from './warm-up.svelte';

const MODULES: { readonly [Kind in StepKind]: StepModule<Kind> } = {
  slides,
  vote,
  arrive,
  brief,
  'warm-up': warmUp,
  battles,
  missions,
  play,
  discuss,
  ticket,
  end,
};

/** In the order in which the plan editor offers them. */
export const OFFERED_KINDS = Object.keys(MODULES) as readonly StepKind[];

export function viewsOf<Kind extends StepKind>({ kind }: { readonly kind: Kind }) {
  const { info, default: Dashboard, projector, editor, contents }: StepModule<Kind> = MODULES[kind];
  return { ...info, Dashboard, projector, editor, contents };
}

/** The instructor's title for a step, or else the name of its kind. */
export function titleOf(step: Step): string {
  return step.title?.trim() || (viewsOf(step).name?.(step) ?? stepName(step.kind));
}
