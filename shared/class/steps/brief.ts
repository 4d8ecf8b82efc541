/** The briefing: the protocol's built-in slides. */
import * as v from 'valibot';
import { SLIDES, type Slide } from '../plan.ts';
import { notesText, stepSchema, type StepBase, type StepRules } from './step-rules.ts';

export interface BriefStep extends StepBase<'brief'> {
  /** These replace the built-in notes of single slides. */
  readonly slideNotes?: Readonly<Partial<Record<Slide, string>>>;
}

export const brief: StepRules<BriefStep> = {
  schema: stepSchema('brief', {
    slideNotes: v.exactOptional(v.strictObject(v.entriesFromList(SLIDES, v.exactOptional(notesText)))),
  }),
  slides: () => SLIDES.length,
  repeat: () => null,
};
