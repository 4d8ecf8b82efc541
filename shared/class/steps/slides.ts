/** The instructor's own slides. */
import * as v from 'valibot';
import { stepSchema, type StepBase, type StepRules } from './step-rules.ts';

/** The slides in one step, and the characters on one slide. */
export const SLIDE_LIMITS = { slides: 30, text: 2000 } as const;

export interface SlidesStep extends StepBase<'slides'> {
  /** The Markdown of each slide. */
  readonly slides: readonly string[];
}

const slide = v.pipe(v.string(), v.maxLength(SLIDE_LIMITS.text));

export const slides: StepRules<SlidesStep> = {
  schema: stepSchema('slides', { slides: v.pipe(v.array(slide), v.minLength(1), v.maxLength(SLIDE_LIMITS.slides)) }),
  slides: (step) => step.slides.length,
  slideText: (step, index) => step.slides[index],
  repeat: () => null,
};
