import type { Outline } from '../../engine/game/outline.ts';
import type { RoomCommand } from '../../engine/room/commands.ts';
import type { RoomDecision } from '../../engine/room/decide.ts';
import type { RoomEvent } from '../../engine/room/events.ts';
import type { Hosting } from '../../engine/room/hosting.ts';
import { nextInRing, rotationRing } from '../../engine/room/rotation.ts';
import { programSeats, type RoomState } from '../../engine/room/state.ts';

/** Returns `decision` unchanged, except that `start` after a mission of the ladder begins the next mission. */
export function withLadder(
  { outline, hosting }: { readonly outline: Outline; readonly hosting: Hosting },
  room: RoomState,
  command: RoomCommand,
  session: string,
  decision: RoomDecision,
): RoomDecision {
  const isOnLadder = room.intermission !== null && room.class === null && !room.settings.campaign;
  // Bots take the empty seats of a mission.
  const mayStart = command.type === 'start' && (decision.ok || decision.code === 'seats-empty');
  return isOnLadder && mayStart
    ? { ok: true, events: [...nextMission(outline, hosting, room), { type: 'begun', session }] }
    : decision;
}

/** Harder settings, rotated seats, and bots on the empty ones. */
function nextMission(outline: Outline, hosting: Hosting, room: RoomState): readonly RoomEvent[] {
  const { settings, chairs } = room;
  const { mission = 0, armies } = settings;
  const ring = rotationRing(outline, armies, programSeats(room));
  const moves = [...chairs].map(([from, { member, program }]): RoomEvent => {
    const seat = nextInRing(from, ring);
    return member === null
      ? { type: 'manned', seat, bot: true }
      : { type: 'sat', member, seat, ...(program && { program }) };
  });
  // The players move first, because a seat that one of them leaves loses its bot.
  return [
    {
      type: 'settled',
      settings: hosting.missionSettings?.(mission + 1, armies) ?? { ...settings, mission: mission + 1 },
    },
    ...moves.filter(({ type }) => type === 'sat'),
    ...moves.filter(({ type }) => type === 'manned'),
  ];
}
