/** Where each student stands on each concept, after a meeting and its homework. */
import type { Scope } from '#shared/class/base/activities.ts';
import type { Section } from '#shared/class/base/sections.ts';
import { LiveQuery } from '../../base/fetched.svelte.ts';
import type { DashboardProps } from '../../base/class-model.svelte.ts';

interface Wanted extends DashboardProps {
  /** Without it, where they stand now. */
  readonly scope?: Scope | undefined;
  readonly section?: Section | null | undefined;
}

/** A large class is fetched less often, because its marks change all the time. */
const PAUSE_MS = { least: 1000, perStudent: 15 };

export function watchStandings(wanted: () => Wanted) {
  function ask() {
    const { model, scope, section } = wanted();
    return model.request('standings', { ...(scope && { scope }), ...(section && { section }) });
  }
  function changes(): string {
    const { model, view, scope, section } = wanted();
    const { marking, records, agenda } = view;
    return JSON.stringify([scope, section, marking.changes, records.changes, agenda.at, model.status.state]);
  }
  return new LiveQuery(ask, changes, {
    pause: ({ standings }) => Math.max(PAUSE_MS.least, PAUSE_MS.perStudent * Object.keys(standings).length),
  });
}
