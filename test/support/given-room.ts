/** Rooms to begin a test with: what happened in them, folded. */
import { seatsOf, type Seat } from '#shared/engine/game/seats.ts';
import type { RoomEvent } from '#shared/engine/room/events.ts';
import { evolveRoom, NO_ROOM } from '#shared/engine/room/evolve.ts';
import { ROOM_DEFAULTS } from '#shared/protocols/paxos/play/room-settings.ts';
import type { RoomState } from '#shared/engine/room/state.ts';
import { PROTOCOLS } from '#shared/protocols/registry.ts';

export function given(...events: readonly RoomEvent[]): RoomState {
  return events.reduce((state, event) => evolveRoom(PROTOCOLS, state, event), NO_ROOM);
}

const joined = (member: string): RoomEvent => ({ type: 'joined', member, token: `hash of ${member}` });

export const OPENED = { type: 'opened', code: 'K7Q4MX', settings: ROOM_DEFAULTS } as const;

/** The host m1, and m2, m3, m4, none of whom sits. */
export const OPEN: readonly RoomEvent[] = [OPENED, ...['m1', 'm2', 'm3', 'm4'].map(joined)];

export const sat = (member: string, seat: Seat): RoomEvent => ({ type: 'sat', member, seat });
export const manned = (seat: Seat, bot = true): RoomEvent => ({ type: 'manned', seat, bot });

/** m2 at P1, m3 at A1, bots on the other seats, the host without one; the game is on. */
export const PLAYING: readonly RoomEvent[] = [
  ...OPEN,
  sat('m2', 'P1'),
  sat('m3', 'A1'),
  ...seatsOf(3)
    .filter((seat) => seat !== 'P1' && seat !== 'A1')
    .map((seat) => manned(seat)),
  { type: 'begun', session: 'first' },
];

export const OVER: readonly RoomEvent[] = [...PLAYING, { type: 'over' }];
