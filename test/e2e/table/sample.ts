/** `npm test` checks a fixed sample of the sizes, themes, languages and lessons. The long run checks all of them. */
import type { Lesson } from '../../../shared/lessons/lesson.ts';
import { isLong } from '../../support/seeds.ts';

/** True under `npm run verify -- --long`, and under `npm run screens`, which needs a screenshot of everything. */
export const isExhaustive = isLong || process.env['SCREENS'] === '1';

/** The variants in which to check a state. The state's name picks one, so different states cover different variants. */
export function variantsFor<Variant>(state: string, all: readonly Variant[]): readonly Variant[] {
  if (isExhaustive) return all;
  const hash = Buffer.from(state).reduce((sum, byte) => sum + byte, 0);
  return all.filter((_, i) => i === hash % all.length);
}

/** The prologue, a lesson for a general, and an officer's lesson with the most armies. */
const SAMPLE_LESSONS: ReadonlySet<string> = new Set(['two-armies', 'one-general', 'five-armies']);

export const sampleOf = (lessons: readonly Lesson[]): readonly Lesson[] =>
  lessons.filter(({ id }) => isExhaustive || SAMPLE_LESSONS.has(id));
