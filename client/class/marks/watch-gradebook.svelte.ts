import type { DashboardView } from '#shared/wire/class-view.ts';
import { LiveQuery } from '../base/fetched.svelte.ts';
import type { ClassModel } from '../base/class-model.svelte.ts';
import { isMeetingRunning } from '../meetings/running-meeting.ts';

/** The class's gradebook, which stays current while the calling component is mounted. */
export function watchGradebook(of: () => { readonly model: ClassModel; readonly view: DashboardView }) {
  const { model, view } = $derived(of());
  return new LiveQuery(
    () => model.request('gradebook', {}),
    // The refetch key is a single string, because the view is replaced much more often than any of these values changes.
    () => {
      const { marking, records, meeting, sittings, agenda, assignments, unclear } = view;
      const progress = [meeting, sittings, agenda.at, isMeetingRunning(view)];
      return JSON.stringify([marking, records.changes, progress, assignments, unclear, model.status.state]);
    },
    {
      // Marks change with every answer during a meeting. The pause keeps the traffic near 50 kB a second.
      pause: ({ gradebook: { rows, columns } }) => Math.max(1000, rows.length * columns.length),
      staleIn: ({ gradebook }) => gradebook.staleIn,
    },
  );
}
