/** What the host chooses for a room, and the header of the games that are played in it. */
import { RECORD_FORMAT, type HelpLevel } from '../game/header.ts';
import type { GameHeader } from '../paxos/play/header.ts';
import type { Scene } from '../paxos/play/scene/scene.ts';
import type { Stage } from '../paxos/play/script.ts';
import { CALM_VALLEY, type NetworkSettings } from '../game/network.ts';
import { proposersOf } from '../game/seats.ts';
import type { RuleSettings } from '../paxos/settings.ts';

/** The room's lesson: content for the players, which the room itself does not read. */
export interface LessonNote {
  readonly id: string;
  readonly [further: string]: unknown;
}

export interface RoomSettings extends RuleSettings {
  readonly level: HelpLevel;
  readonly valley: NetworkSettings;
  /** The time that each officer wishes for, army 1 first. */
  readonly wishes: readonly string[];
  /** How long a bot thinks before each act, shortest and longest, in milliseconds of game time. */
  readonly pace: readonly [number, number];
  /** From the call for the last orders to the end, in milliseconds of game time. */
  readonly dawn: number;
  /** The game time at which dawn is called automatically, in milliseconds. Omitted: dawn is only called by hand. */
  readonly night?: number;
  /** The number of the mission, from 1. The room then goes on to the next one by itself. */
  readonly mission?: number;
  readonly lesson?: LessonNote;
  /** The plot of a lesson. */
  readonly scene?: Scene;
  /** Scripts and secret orders for the seats. Version-1 lessons have them in place of a scene. */
  readonly stage?: Stage;
}

/** The allowed speeds of game time relative to real time. */
export const SPEEDS = [0.5, 1, 2, 4, 8] as const;

export const ROOM_DEFAULTS: RoomSettings = {
  armies: 3,
  acceptRule: 'textbook',
  tent: 'separate',
  level: 'coached',
  valley: CALM_VALLEY,
  wishes: ['06:00', '07:00', '08:00', '09:00', '10:00', '11:00', '12:00', '13:00', '14:00'],
  pace: [3000, 7000],
  dawn: 60_000,
};

/** The record keeps every setting, so a game that is forked from it has the same ones. */
export function gameHeader(settings: RoomSettings, id: string, seed: string): GameHeader {
  const { wishes, dawn, night, lesson, ...others } = settings;
  const dealt = proposersOf(settings.armies).map((officer, i) => [officer, wishes[i] ?? '06:00'] as const);
  return {
    format: RECORD_FORMAT,
    id,
    ...others,
    wishes: Object.fromEntries(dealt),
    seed,
    ...(lesson === undefined ? {} : { lesson: lesson.id }),
    ...(night === undefined ? {} : { night: { at: night, within: dawn } }),
  };
}
