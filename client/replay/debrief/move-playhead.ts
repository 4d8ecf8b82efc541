/** Moves a replay to a cursor, and returns the perspective that belongs to it. */
import type { DebriefCursor } from '../../../shared/wire/debrief.ts';
import type { Playhead } from '../viewer/playhead.svelte.ts';
import { seatsIn, type FullSession } from '../viewer/open-session.ts';
import type { Viewpoint } from '../viewer/track.ts';

export function movePlayhead(head: Playhead, session: FullSession, cursor: DebriefCursor | null): Viewpoint {
  head.pause();
  if (cursor === null) return 'all';
  head.seekBetween(cursor.seq, cursor.at);
  return seatsIn(session).find((seat) => seat === cursor.eyes) ?? 'all';
}
