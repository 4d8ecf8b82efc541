/** Whether the Teach tab shows the concept grid. This survives a visit to a replay, but not a change of step. */
import type { DashboardView } from '#shared/wire/class-view.ts';

let openAt = $state('');

const stepOf = ({ code, meeting, agenda }: DashboardView): string => `${code} ${meeting} ${agenda.at}`;

export const isConceptsGridShown = (view: DashboardView): boolean => openAt === stepOf(view);

export function showConceptsGrid(view: DashboardView, on: boolean): void {
  openAt = on ? stepOf(view) : '';
}
