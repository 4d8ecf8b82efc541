/**
 * Checks whether a room can play the lesson in its settings. The parts that rooms use must pass the same checks as a
 * lesson file.
 */
import { NO_STAGE, type SeatScript } from '../../play/script.ts';
import type { Seat } from '../../../game/seats.ts';
import type { RoomSettings } from '../../room/settings.ts';
import { isTooBig } from './check.ts';
import { sceneFaults } from './scene-faults.ts';
import { scriptFaults } from './script-faults.ts';

/** The wire's schema has checked the shape already. */
const valid = (): boolean => true;

export function isSoundInRoom({ armies, letters, lesson, scene, stage = NO_STAGE }: RoomSettings): boolean {
  if (isTooBig({ lesson, scene, stage })) return false;
  if (scene !== undefined && sceneFaults(scene, { armies, letters: letters ?? 'paxos' }, valid, valid).length > 0) {
    return false;
  }
  const plans = Object.entries(stage) as [Seat, SeatScript][];
  return plans.every(([seat, script]) => scriptFaults(seat, script, armies, valid).length === 0);
}
