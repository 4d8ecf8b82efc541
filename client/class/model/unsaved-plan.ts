/** The changes to a class's plan that this browser keeps until they are saved. */
import * as v from 'valibot';
import { isSame, mergeSteps } from '../../../shared/class/plan-edits.ts';
import type { PlanFile } from '../../../shared/class/plan-file.ts';
import type { Agenda } from '../../../shared/class/model/plan.ts';
import { STEP_KINDS } from '../../../shared/class/steps/table.ts';
import { StoredDraft } from '../../platform/browser/stored-draft.svelte.ts';

type Steps = Agenda['steps'];

/** `base`: the class's steps when the draft was last edited. `file`: what a loaded file brings besides its steps. */
export interface Edits {
  readonly base: Steps;
  readonly steps: Steps;
  readonly file?: Omit<PlanFile, 'steps'> | undefined;
}

const STEPS = v.array(v.object({ id: v.string(), kind: v.picklist(STEP_KINDS) }));
const EDITS = v.object({ base: STEPS, steps: STEPS });

export const storedEdits = (code: string): StoredDraft<Edits> =>
  new StoredDraft(`plan-draft/${code}`, (value) => v.is(EDITS, value));

/** The steps with which a rehearsal began. */
export const rehearsedSteps = (code: string): StoredDraft<Steps> =>
  new StoredDraft(`rehearsed-plan/${code}`, (value) => v.is(STEPS, value));

/** Offers the changes that were made to a rehearsal's plan in the real class's editor, beside any that wait there. */
export function bringBack(rehearsal: string, real: string, steps: Steps, protocol: string): void {
  const [begun, draft] = [rehearsedSteps(rehearsal), storedEdits(real)];
  const [base, waiting] = [begun.value, draft.value];
  begun.value = null;
  if (base === null || isSame(base, steps)) return;
  draft.value =
    waiting === null
      ? { base, steps, file: { protocol, lessons: [] } }
      : { ...waiting, steps: mergeSteps(base, steps, waiting.steps).steps };
}
