/** What the host chooses for a room, and the header of the games that are played in it. */
import {
  PROTOCOL_RECORD_FORMAT,
  RECORD_FORMAT,
  type GameHeader,
  type HelpLevel,
  type Setting,
} from '../game/header.ts';
import { CALM_VALLEY, type NetworkSettings } from '../game/network.ts';
import type { Scene } from '../game/scene/scene.ts';
import { protocolField } from '../game/protocol-id.ts';
import { defaultArmies, type Outline } from '../game/outline.ts';

/** The room's lesson: content for the players, which the room itself does not read. */
export interface LessonNote {
  readonly id: string;
  readonly [further: string]: unknown;
}

/** The settings that every protocol has. A protocol adds its own, which only its code reads. */
export interface RoomSettings extends Setting {
  readonly level: HelpLevel;
  readonly valley: NetworkSettings;
  /** How long a bot thinks before each act, shortest and longest, in milliseconds of game time. */
  readonly pace: readonly [number, number];
  /** From the call for the last orders to the end, in milliseconds of game time. */
  readonly dawn: number;
  /** The game time at which dawn is called automatically, in milliseconds. Omitted: dawn is only called by hand. */
  readonly night?: number;
  /** The number of the mission, from 1. The room then goes on to the next one by itself. */
  readonly mission?: number;
  /** The missions are the nights of a campaign. Each night then deals its own level, valley, pace and clock. */
  readonly campaign?: true;
  readonly lesson?: LessonNote;
  /** The plot of a lesson. */
  readonly scene?: Scene;
}

/** The allowed speeds of game time relative to real time. */
export const SPEEDS = [0.5, 1, 2, 4, 8] as const;

export const COMMON_DEFAULTS = {
  level: 'coached',
  pace: [3000, 7000],
  dawn: 60_000,
  valley: CALM_VALLEY,
} as const satisfies Partial<RoomSettings>;

/** The settings of a new room that plays this protocol. */
export function defaultSettings(outline: Outline): RoomSettings {
  const { id, defaults } = outline;
  return { ...protocolField({ protocol: id }), armies: defaultArmies(outline), ...defaults, ...COMMON_DEFAULTS };
}

/** The record keeps every setting, so a game that is forked from it has the same ones. */
export function gameHeader(
  outline: Outline,
  settings: Omit<RoomSettings, 'campaign'>,
  id: string,
  seed: string,
): GameHeader {
  const { protocol, dawn, night, lesson, ...others } = settings;
  const named = protocolField(protocol === undefined ? {} : { protocol });
  return {
    format: named.protocol === undefined ? RECORD_FORMAT : PROTOCOL_RECORD_FORMAT,
    ...named,
    id,
    ...others,
    ...outline.deal?.(settings as never),
    seed,
    ...(lesson === undefined ? {} : { lesson: lesson.id }),
    ...(night === undefined ? {} : { night: { at: night, within: dawn } }),
  };
}
