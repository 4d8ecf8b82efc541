import type { Credential } from '../../platform/net/credentials.ts';
import { notedDetour } from '../../platform/net/detour-note.ts';
import { recallOwnClass } from '../../accounts/instructor-credentials.ts';
import { recentVisits, type RecentVisit } from '../../accounts/recent-visits.ts';
import type { SessionSummary } from './stored-session.ts';

/** The teaching team's credential for a game's class. Null in a tab that has come from a student's page. */
export function dashboardCredential({ origin, about }: SessionSummary): Credential | null {
  const code = about?.codes[1];
  return origin === 'class' && code !== undefined && notedDetour() === null ? recallOwnClass(code) : null;
}

/** The room or class of these games that this browser visited last, if the visit was recent and it is still a member. */
export function returnTargetOf(games: readonly SessionSummary[]): RecentVisit | null {
  const codes = new Set(games.flatMap(({ about }) => about?.codes ?? []));
  return recentVisits().find(({ kind, code }) => kind !== 'desk' && codes.has(code)) ?? null;
}
