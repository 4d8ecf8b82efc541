import { stopWantingSeat, wantSeat, wantsSeat } from '../../platform/net/wanted-seat.ts';
import { seatsItself } from '#shared/engine/game/mode.ts';
import type { RoomModel } from '../model/room-model.svelte.ts';

/**
 * Seats somebody who has just joined a battle or a campaign, or at dawn if a game is under way. It asks once, so that they
 * can stand up to watch. Call it during component initialisation.
 */
export function seatNewcomer(room: () => RoomModel): void {
  /** The kind of game in which this member had a place in the last view. */
  let placedIn: string | null = null;
  $effect(() => {
    const model = room();
    const { view } = model;
    if (view === null) return;
    const isPlaced = view.you.seat !== null || view.you.role === 'red';
    const game = `${view.protocol} ${view.armies}`;
    // Another game may have other seats, and this member's may be gone.
    if (!isPlaced && placedIn !== null && placedIn !== game) wantSeat(view.code);
    placedIn = isPlaced ? game : null;
    const needsSeat = !isPlaced && seatsItself(view) && view.class === null;
    if (!wantsSeat(view.code) || (needsSeat && view.phase === 'playing')) return;
    stopWantingSeat(view.code);
    if (needsSeat) void model.arrange({ type: 'sit', seat: 'needed' });
  });
}
