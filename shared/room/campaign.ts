/** A campaign: a protocol's nights in order, with a running score. After the finale, the room starts another. */
import type { Member } from './events.ts';
import { defaultSettings, type RoomSettings } from './settings.ts';
import type { RoomState, FinishedNight } from './state.ts';
import type { Outline } from '../game/outline.ts';

/** The next night starts this long after half of the players are ready or, in a class, after dawn. In milliseconds. */
export const READY_MS = 45_000;
/** Nobody can hold the room for longer than this after the first player is ready. */
export const FIRST_READY_MS = 120_000;

/** A smaller company stays together on the red army's night, and faces scripted catches. */
export const FEWEST_WITH_RED = 4;

/** The room deals the rest of each night when it starts, so that these settings tell the host nothing. */
export function campaignSettings(outline: Outline, armies?: number, mission = 1): RoomSettings {
  const defaults = defaultSettings(outline);
  return { ...defaults, armies: armies ?? defaults.armies, mission, campaign: true };
}

export interface Night {
  /** Which of the room's campaigns it belongs to, from 1. */
  readonly round: number;
  /** Its number in that campaign, from 1 to `length`. */
  readonly number: number;
  readonly length: number;
  readonly id: string;
}

export function nightOf({ nights = [] }: Outline, mission: number): Night {
  const { length } = nights;
  const index = (mission - 1) % length;
  return { round: Math.ceil(mission / length), number: index + 1, length, id: nights[index] ?? '' };
}

/** The finished nights of the campaign that is on, or that has just ended. */
export function nightsSoFar(outline: Outline, { settings, nights, intermission }: RoomState): readonly FinishedNight[] {
  const { mission = 1 } = settings;
  const last = intermission === null ? mission - 1 : mission;
  const count = nightOf(outline, mission).number - (mission - last);
  // The host may have set up another campaign since these were played.
  const recent = nights.slice(Math.max(0, nights.length - count));
  return recent.filter((night, i) => night.mission === last - (recent.length - 1 - i));
}

/** Whether a member may have the record of a night. Knowing the room's code and joining later is not enough. */
export function mayOpenNight({ nights, withheld, host }: RoomState, member: Member, session: string): boolean {
  const night = nights.find((one) => one.session === session);
  return night !== undefined && (member === host || (!withheld && night.witnesses.includes(member)));
}

export function redIn(night: FinishedNight | undefined): Member | null {
  return [...(night?.places ?? [])].find(([, place]) => place === 'red')?.[0] ?? null;
}
