/**
 * Checks whether a room can play the lesson in its settings. The parts that rooms use must pass the same checks as a
 * lesson file.
 */
import { NO_STAGE, type SeatScript } from '../game/script.ts';
import type { Seat } from '../paxos/seats.ts';
import type { RoomSettings } from '../room/settings.ts';
import { isTooBig } from './check.ts';
import { scriptFaults } from './script-faults.ts';

export function isSoundInRoom({ armies, lesson, stage = NO_STAGE }: RoomSettings): boolean {
  if (isTooBig({ lesson, stage })) return false;
  const plans = Object.entries(stage) as [Seat, SeatScript][];
  return plans.every(([seat, script]) => scriptFaults(seat, script, armies, () => true).length === 0);
}
