/** The solutions that a learner has found in the course, kept so that they can be handed in as homework. */
import { COURSE_ITEMS } from '#shared/learning/course/course.ts';
import { forget, recall, remember } from '../../platform/browser/storage.ts';

const keyOf = (id: string): string => `solution:${id}`;

/** `text`: a design, or the ids of a puzzle's moves joined by dots. */
export function keepSolution(id: string, text: string): void {
  remember(keyOf(id), text);
}

export const solutionTo = (id: string): string | null => recall(keyOf(id));

export function forgetSolutions(): void {
  for (const { id } of COURSE_ITEMS) forget(keyOf(id));
}
