/** What Next and Back do. The current kind of step has the first word, and otherwise they go to its neighbours. */
import type { DeskView } from '../../../shared/wire/class-view.ts';
import type { ClassModel } from '../../class/class-model.svelte.ts';
import type { Press } from '../../steps/step-views.ts';
import { viewsOf } from '../../steps/table.ts';

/** Null at the last step. */
export function nextPress(model: ClassModel, view: DeskView): Press | null {
  const { steps, at } = view.agenda;
  const [step, after] = [steps[at], steps[at + 1]];
  if (step === undefined) return null;
  const [views, here] = [viewsOf(step), { model, view, step }];
  const within = views.next?.(here) ?? null;
  if (within !== null || after === undefined) return within;
  return {
    name: viewsOf(after).start(),
    hint: viewsOf(after).summary(after, view),
    warning: views.nextWarning?.(here) ?? '',
    command: { type: 'go', from: at, to: at + 1 },
  };
}

/** Null at the very start. */
export function backPress(model: ClassModel, view: DeskView): Press | null {
  const { steps, at } = view.agenda;
  const [step, before] = [steps[at], steps[at - 1]];
  if (step === undefined) return null;
  const [views, here] = [viewsOf(step), { model, view, step }];
  const within = views.back?.(here) ?? null;
  if (within !== null || before === undefined) return within;
  const warning = views.backWarning?.(here) ?? '';
  return { name: viewsOf(before).name(), warning, command: { type: 'go', from: at, to: at - 1 } };
}
