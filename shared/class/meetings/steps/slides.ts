import * as v from 'valibot';
import { SLIDE_LIMITS, type SlidesStep } from '../agenda/agenda.ts';
import { stepSchema, type StepRules } from './step-rules.ts';

const slide = v.pipe(v.string(), v.maxLength(SLIDE_LIMITS.text));

export const slidesStepRules: StepRules<SlidesStep> = {
  schema: () =>
    stepSchema('slides', {
      slides: v.pipe(v.array(slide), v.minLength(1), v.maxLength(SLIDE_LIMITS.slides)),
      rich: v.exactOptional(v.boolean()),
    }),
  slides: (step) => step.slides.length,
  shown: (step, position) => ({ slide: step.slides[position.slide] ?? '', ...(step.rich && { rich: true }) }),
  activity: null,
  repeat: () => null,
};
