/** The briefing: the protocol's built-in slides. */
import * as v from 'valibot';
import { SLIDES, type BriefStep } from '../agenda/agenda.ts';
import { stepNotesSchema, stepSchema, type StepRules } from './step-rules.ts';

export const briefStepRules: StepRules<BriefStep> = {
  schema: () =>
    stepSchema('brief', {
      campaign: v.exactOptional(v.literal(true)),
      slideNotes: v.exactOptional(v.strictObject(v.entriesFromList(SLIDES, v.exactOptional(stepNotesSchema)))),
    }),
  // A campaign's briefing has fewer slides, but `slide` accepts as many as in the usual briefing.
  slides: () => SLIDES.length,
  shown: ({ campaign }, { slide, beat }) => ({ briefing: { slide, beat, ...(campaign && { campaign }) } }),
  activity: null,
  repeat: () => null,
};
