/** What a room leaves out of its games while a program has a seat. */
import { PEOPLE_ONLY_SETTINGS, type RoomSettings } from './settings.ts';
import { programSeats } from './parts/members.ts';
import type { RoomState } from './state.ts';

/** A program expects the red army only to delay and copy. */
export function needsLossless(room: RoomState): boolean {
  return programSeats(room).length > 0;
}

/** The settings of the next game. */
export function settingsInEffect(room: RoomState): RoomSettings {
  if (programSeats(room).length === 0) return room.settings;
  const kept = Object.entries(room.settings).filter(([name]) => !(name in PEOPLE_ONLY_SETTINGS));
  return Object.fromEntries(kept) as RoomSettings;
}
