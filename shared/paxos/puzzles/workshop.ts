/** What each task of the workshop demands of a design, and the check by which a server judges one. */
import type { WorkshopId } from '../../course/course.ts';
import type { Workshop } from '../../puzzles/part.ts';
import { finish, search } from '../../puzzles/search.ts';
import { attackOn, CHOICES, outageOf, readDesign, writeDesign, type Design } from './design.ts';
import { puzzles } from './model.ts';

export interface Demands {
  /** The lines that can't be changed. All the others start blank. */
  readonly locked: Partial<Design>;
  /** How many generals the design must manage without. */
  readonly down: 0 | 1;
}

export const DEMANDS: Readonly<Record<WorkshopId, Demands>> = {
  workshop: { locked: {}, down: 1 },
  'one-acceptance': { locked: { quorum: '1' }, down: 0 },
  'never-raise': { locked: { raise: 'no' }, down: 1 },
  'trust-first': { locked: { value: 'first' }, down: 0 },
};

export const workshop: Workshop = {
  passes(task, text) {
    const { locked, down } = DEMANDS[task as WorkshopId];
    const { design, faults } = readDesign(text, CHOICES);
    if (faults.length > 0 || writeDesign({ ...design, ...locked }) !== writeDesign(design)) return false;
    const attack = attackOn(design);
    return [attack, outageOf(attack, down)].every((challenge) => finish(search(puzzles, challenge)).kind === 'none');
  },
};
