/**
 * Whether the Teach tab shows the grid of concepts instead of the step. It survives a visit to a replay, but not a change
 * of step.
 */
import type { DeskView } from '../../../shared/wire/class-view.ts';

let openAt = $state('');

const stepOf = ({ code, meeting, agenda }: DeskView): string => `${code} ${meeting} ${agenda.at}`;

export const showsConcepts = (view: DeskView): boolean => openAt === stepOf(view);

export function showConcepts(view: DeskView, on: boolean): void {
  openAt = on ? stepOf(view) : '';
}
