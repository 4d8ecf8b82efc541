import type { Outline } from '#shared/engine/game/outline.ts';
import { modeOf } from '#shared/engine/game/mode.ts';
import { MAX_CAMPAIGN_ARMIES } from '#shared/engine/room/campaign-seating.ts';
import { seatingFor } from '#shared/engine/room/seating.ts';
import type { RoomView } from '#shared/wire/room-view.ts';

/** Whether this member has no place and can ask for one. In a class, students cannot choose their seats. */
export function mayTakeSeat(outline: Outline, view: RoomView): boolean {
  if (view.class !== null || view.you.seat !== null || view.you.role === 'red') return false;
  const vacant = view.seats.some(({ member }) => member === null);
  // During a game the host sees too much to take a seat.
  if (view.phase === 'playing') return vacant && !view.you.host;
  return vacant || canGrow(outline, view);
}

function canGrow(outline: Outline, view: RoomView): boolean {
  switch (modeOf(view)) {
    case 'lesson':
    case 'story':
      return false;
    case 'free':
    case 'night': {
      const taken = view.seats.length + (view.red === null ? 0 : 1);
      return (seatingFor(outline, taken + 1)?.places.length ?? 0) > taken;
    }
    case 'campaign':
    case 'battle':
    case 'versus':
    case 'match':
      return view.armies < MAX_CAMPAIGN_ARMIES;
  }
}
