/** A campaign: a protocol's nights in order, with a running score. After the finale, the room starts another. */
import type { Stars } from '../game/verdict.ts';
import type { Named } from '../game/protocol-id.ts';
import { outlineOf } from '../protocols.ts';
import type { Member } from './events.ts';
import { defaultSettings, type RoomSettings } from './settings.ts';
import type { RoomState, Sight } from './state.ts';

/** The next night starts this long after half of the players are ready or, in a class, after dawn. In milliseconds. */
export const READY_MS = 45_000;
/** Nobody can hold the room for longer than this after the first player is ready. */
export const FIRST_READY_MS = 120_000;

/** A smaller company stays together on the red army's night, and faces scripted catches. */
export const FEWEST_WITH_RED = 4;

/** For each player and night. */
export const MOST_HUNCHES = 3;

export const REACTIONS = ['cheer', 'laugh', 'gasp', 'sorry'] as const;
export type Reaction = (typeof REACTIONS)[number];

/** A waiting player's guess about the game that is on. */
export interface Hunch {
  readonly member: Member;
  readonly yes: boolean;
  readonly right: boolean;
}

export interface Score {
  readonly stars: Stars;
  /** In milliseconds of game time. */
  readonly length: number;
}

export interface FinishedNight {
  readonly session: string;
  readonly mission: number;
  readonly places: ReadonlyMap<Member, Sight>;
  /** Everyone who was in the room at dawn, watchers included. */
  readonly witnesses: readonly Member[];
  readonly hunches: readonly Hunch[];
  /** Null until the game is judged. */
  readonly score: Score | null;
}

/** The room deals the rest of each night when it starts, so that these settings tell the host nothing. */
export function campaignSettings(named: Named, armies?: number, mission = 1): RoomSettings {
  const defaults = defaultSettings(named);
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

export function nightOf(named: Named, mission: number): Night {
  const { nights = [] } = outlineOf(named);
  const { length } = nights;
  const index = (mission - 1) % length;
  return { round: Math.ceil(mission / length), number: index + 1, length, id: nights[index] ?? '' };
}

/** The finished nights of the campaign that is on, or that has just ended. */
export function nightsSoFar({ settings, nights, intermission }: RoomState): readonly FinishedNight[] {
  const { mission = 1 } = settings;
  const last = intermission === null ? mission - 1 : mission;
  const count = nightOf(settings, mission).number - (mission - last);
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
