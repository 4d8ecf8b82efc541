import type { RoomEvent } from '../../room/events.ts';
import type { Hosting } from '../../room/hosting.ts';
import { rotatedSeat } from '../../room/seating.ts';
import type { RoomState } from '../../room/state.ts';

/** Prepares the next mission in a room without a class: harder settings, rotated seats, and bots on the empty ones. */
export function nextMission(hosting: Hosting, { settings, chairs }: RoomState): readonly RoomEvent[] {
  const { mission = 0, armies } = settings;
  const programs = [...chairs].flatMap(([seat, { program }]) => (program ? [seat] : []));
  const moves = [...chairs].map(([from, { member, program }]): RoomEvent => {
    const seat = rotatedSeat(from, armies, programs);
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
