/** Whether Teach shows the grid of concepts in place of the step. It outlasts a visit to a replay, but not the step. */
import type { DeskView } from '../../../shared/wire/class-view.ts';

let openAt = $state('');

const stepOf = ({ code, meeting, agenda }: DeskView): string => `${code} ${meeting} ${agenda.at}`;

export const showsConcepts = (view: DeskView): boolean => openAt === stepOf(view);

export function showConcepts(view: DeskView, on: boolean): void {
  openAt = on ? stepOf(view) : '';
}
