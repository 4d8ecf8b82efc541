import type { Outline } from '#shared/engine/game/outline.ts';
import { MAX_CAMPAIGN_ARMIES } from '#shared/engine/room/campaign-seating.ts';
import { seatingFor } from '#shared/engine/room/seating.ts';
import type { RoomView } from '#shared/wire/room-view.ts';

/** Whether this member has no place and can ask for one. In a class, students cannot choose their seats. */
export function mayTakeSeat(outline: Outline, view: RoomView): boolean {
  if (view.class !== null || view.you.seat !== null || view.you.role === 'red') return false;
  const vacant = view.seats.some(({ member }) => member === null);
  // During a game the host sees too much to take a seat.
  if (view.phase === 'playing') return vacant && !view.you.host;
  if (view.story !== null) return vacant;
  if (view.campaign !== null || view.battle) return vacant || view.armies < MAX_CAMPAIGN_ARMIES;
  const taken = view.seats.length + (view.red === null ? 0 : 1);
  const grows = view.lesson === null && (seatingFor(outline, taken + 1)?.places.length ?? 0) > taken;
  return vacant || grows;
}
