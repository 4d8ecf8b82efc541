import { identifiersOf, type RosterEntry } from '#shared/class/people/roster/roster.ts';

/** The name with every identifier, for comparing two entries. */
export function entryDetails(entry: RosterEntry): string {
  return [entry.name, ...identifiersOf(entry), entry.canvasId].filter(Boolean).join(' · ');
}
