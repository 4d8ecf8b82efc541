/** The briefing: the protocol's built-in slides. */
import * as v from 'valibot';
import { SLIDES, type BriefStep } from '../model/plan.ts';
import { notesText, stepSchema, type StepRules } from './step-rules.ts';

export const brief: StepRules<BriefStep> = {
  schema: () =>
    stepSchema('brief', {
      slideNotes: v.exactOptional(v.strictObject(v.entriesFromList(SLIDES, v.exactOptional(notesText)))),
    }),
  slides: () => SLIDES.length,
  shown: (_step, { slide, beat }) => ({ briefing: { slide, beat } }),
  activity: null,
  repeat: () => null,
};
