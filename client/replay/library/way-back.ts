import { isAlone } from '../../platform/net/alone-room-code.ts';
import { roomCredentials } from '../../platform/net/credentials.ts';
import { recentPlaces, type RecentPlace } from '../../platform/net/recent-places.ts';
import type { SessionSummary } from './stored-session.ts';

export type WayBack = Pick<RecentPlace, 'kind' | 'code'>;

/** The room or class in which a game was played, if this browser was there lately and is still a member. */
export function wayBack({ about }: SessionSummary): WayBack | null {
  return recentPlaces().find(({ kind, code }) => kind !== 'desk' && about?.codes.includes(code) === true) ?? null;
}

/** A finished solo campaign is no longer among the recent places, but its replays still lead back to its finale. */
export function wayBackFromReplay(card: SessionSummary): WayBack | null {
  const { night, name: code } = card;
  const isSolo = night !== undefined && isAlone(code) && roomCredentials.all(code).length > 0;
  return isSolo ? { kind: 'room', code } : wayBack(card);
}
