/**
 * The exit ticket and the wrap-up show marks and homework, which build on meetings, so their panels are handed down to
 * these steps. The dashboard and the projector each provide only their own, and so don't load the other's.
 */
import { getContext, setContext, type Component } from 'svelte';
import type { Scope } from '#shared/class/base/activities.ts';
import type { AssignmentView, DashboardView } from '#shared/wire/class-view.ts';
import type { DashboardProps } from '../../base/class-model.svelte.ts';
import type { TicketResults } from './ticket/ticket-results.svelte.ts';

interface DashboardPanels {
  readonly MostMissed: Component<DashboardProps & { results: TicketResults }>;
  readonly Diagnosis: Component<DashboardProps & { scope: Scope }>;
  readonly OwnResults: Component<Pick<DashboardProps, 'model'> & { ticket: DashboardView['ticket']; scope: Scope }>;
  readonly HomeworkOffer: Component<DashboardProps & { meeting: number }>;
}

interface ProjectorPanels {
  readonly projectedHomework: (view: DashboardView) => readonly AssignmentView[];
  readonly WallHomework: Component<{ view: DashboardView; homework: readonly AssignmentView[] }>;
}

const DASHBOARD = Symbol('dashboard panels');
const PROJECTOR = Symbol('projector panels');

export const provideDashboardPanels = (panels: DashboardPanels): void => void setContext(DASHBOARD, panels);
export const dashboardPanels = (): DashboardPanels => getContext(DASHBOARD);

export const provideProjectorPanels = (panels: ProjectorPanels): void => void setContext(PROJECTOR, panels);
export const projectorPanels = (): ProjectorPanels => getContext(PROJECTOR);
