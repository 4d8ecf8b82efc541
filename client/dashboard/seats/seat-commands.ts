/** Who sits where in a class. */
import type { Seat } from '../../../shared/game/seats.ts';
import type { DeskView, StudentOfClass } from '../../../shared/wire/class-view.ts';

export function playerAt({ students }: DeskView, room: string, seat: Seat): StudentOfClass | undefined {
  return students.find(({ place }) => place?.room === room && place.seat === seat && place.role === 'player');
}

export function waitingIn({ students }: DeskView): readonly StudentOfClass[] {
  return students.filter(({ place }) => place === null);
}
