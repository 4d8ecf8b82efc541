/** Tells a live board which friends aren't playing their seats. Other boards have nobody absent. */
import { getContext, setContext } from 'svelte';
import type { Seat } from '#shared/engine/game/seats.ts';
import type { SeatView } from '#shared/wire/room-view.ts';

const SEATS = Symbol('the seats of the room');

type Seats = () => readonly SeatView[];

export function providePresence(seats: Seats): void {
  setContext(SEATS, seats);
}

/** Call it during component initialisation. `bot`: a bot plays for the seat's player, who may be away as well. */
export function useAbsence(): (seat: Seat) => 'away' | 'bot' | null {
  const seats = getContext<Seats | undefined>(SEATS);
  return (seat) => {
    const found = seats?.().find((one) => one.seat === seat);
    if (found === undefined || found.member === null) return null;
    if (found.bot) return 'bot';
    return found.here ? null : 'away';
  };
}
