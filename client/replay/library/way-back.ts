import { tabStorage } from '../../platform/browser/storage.ts';
import { isSoloCode } from '../../platform/net/solo-room-code.ts';
import { roomCredentials, type Credential } from '../../platform/net/credentials.ts';
import { notedDetour } from '../../platform/net/detour-note.ts';
import { recallOwnClass } from '../../platform/net/instructor-credentials.ts';
import { recentPlaces, type RecentPlace } from '../../platform/net/recent-places.ts';
import type { SessionSummary } from './stored-session.ts';

export type ReturnTarget = Pick<RecentPlace, 'kind' | 'code'> & { readonly search?: string };

/** The teaching team's credential for a game's class. Null in a tab that has come from a student's page. */
export function dashboardCredential({ origin, about }: SessionSummary): Credential | null {
  const code = about?.codes[1];
  return origin === 'class' && code !== undefined && notedDetour() === null ? recallOwnClass(code) : null;
}

/** Called on the dashboard, so that a replay leads back to the tab that opened it. */
export function noteDashboardTab(code: string): void {
  tabStorage.remember(`desk-place/${code}`, location.search);
}

/** The room or class of these games that this browser visited last, if the visit was recent and it is still a member. */
export function returnTargetOf(games: readonly SessionSummary[]): ReturnTarget | null {
  const codes = new Set(games.flatMap(({ about }) => about?.codes ?? []));
  return recentPlaces().find(({ kind, code }) => kind !== 'desk' && codes.has(code)) ?? null;
}

/** A finished solo campaign is no longer among the recent places, but its replays still lead back to its finale. */
export function replayReturnTarget(card: SessionSummary): ReturnTarget | null {
  const desk = dashboardCredential(card);
  if (desk !== null)
    return { kind: 'desk', code: desk.code, search: tabStorage.recall(`desk-place/${desk.code}`) ?? '' };
  const { night, name: code } = card;
  const isSolo = night !== undefined && isSoloCode(code) && roomCredentials.all(code).length > 0;
  return isSolo ? { kind: 'room', code } : returnTargetOf([card]);
}
