import type { Section } from '#shared/class/base/sections.ts';
import type { DashboardProps } from '#client/class/base/class-model.svelte.ts';
import { LiveQuery } from '#client/class/base/fetched.svelte.ts';

/** Marks change with every answer during a meeting, and a large class's trend takes the server a while. */
const PAUSE_MS = { least: 2000, perStudent: 25 };

/** A section's trend, or with null that of all the reader's students. Nothing is fetched while `section` is undefined. */
export function watchTrend(of: () => DashboardProps & { readonly section: Section | null | undefined }) {
  const { model, view, section } = $derived(of());
  return new LiveQuery(
    () => model.request('trend', section ? { section } : {}),
    () => (section === undefined ? null : [view.marking.changes, view.records.changes, model.status.state].join()),
    { pause: ({ weeks }) => Math.max(PAUSE_MS.least, PAUSE_MS.perStudent * (weeks.at(-1)?.students ?? 0)) },
  );
}
