/** Moves a replay to a cursor, and returns the perspective that belongs to it. */
import { seatsOf } from '../../../shared/game/seats.ts';
import type { DebriefCursor } from '../../../shared/wire/debrief.ts';
import type { Playhead } from '../playhead.svelte.ts';
import type { FullSession } from '../open-session.ts';
import type { Viewpoint } from '../track.ts';

export function movePlayhead(head: Playhead, { record }: FullSession, cursor: DebriefCursor | null): Viewpoint {
  head.pause();
  if (cursor === null) return 'all';
  head.seekBetween(cursor.seq, cursor.at);
  return seatsOf(record.header.armies).find((seat) => seat === cursor.eyes) ?? 'all';
}
