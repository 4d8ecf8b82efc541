/** The views of every kind of step. A kind or a view that is missing here is a compile error. */
import type { Step, StepKind } from '../../shared/class/model/plan.ts';
import { arrive } from './arrive.svelte';
import { brief } from './brief.svelte';
import { discuss } from './discuss.svelte';
import { end } from './end.svelte';
import { missions } from './missions.svelte';
import { play } from './play.svelte';
import { slides } from './slides.svelte';
import type { StepViews } from './step-views.ts';
import { ticket } from './ticket.svelte';
import { vote } from './vote.svelte';
import { warmUp } from './warm-up.svelte';

/* oxlint-disable typescript/no-unsafe-assignment -- Only svelte-check can see what a Svelte module exports. */
const STEP_VIEWS: { readonly [Kind in StepKind]: StepViews<Kind> } = {
  slides,
  vote,
  arrive,
  brief,
  'warm-up': warmUp,
  missions,
  play,
  discuss,
  ticket,
  end,
};
/* oxlint-enable typescript/no-unsafe-assignment */

/** In the order in which the plan editor offers them. */
export const OFFERED_KINDS = Object.keys(STEP_VIEWS) as readonly StepKind[];

export function viewsOf<Kind extends StepKind>({ kind }: { readonly kind: Kind }): StepViews<Kind> {
  return STEP_VIEWS[kind];
}

/** The instructor's title for a step, or else the name of its kind. */
export function titleOf(step: Step): string {
  return step.title?.trim() || viewsOf(step).name();
}
