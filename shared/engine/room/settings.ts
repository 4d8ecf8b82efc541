/** What the host chooses for a room, and the header of the games that are played in it. */
import { HELP_LEVELS, PROTOCOL_RECORD_FORMAT, RECORD_FORMAT, type GameHeader, type Setting } from '../game/header.ts';
import { CALM_VALLEY } from '../game/network.ts';
import { defaultArmies, type Outline } from '../game/outline.ts';
import { protocolField } from '../game/protocol-id.ts';
import { eachSetting, type SettingRow, type SettingsOf, type SettingTable } from '../game/setting-table.ts';

interface EngineSettingRow extends SettingRow {
  /** The setting changes a game in a way that an older client doesn't expect, so it has no effect while one takes part. */
  readonly needsClient?: true;
}

/** The settings that every protocol has. Its outline adds its own, which only its code reads. Times are game time. */
export const COMMON_SETTINGS = {
  level: { is: HELP_LEVELS, since: 1, default: 'coached', label: 'lobby_level' },
  /** How long a bot thinks before each act, shortest and longest. */
  pace: { is: 'span', since: 1, default: [3000, 7000] },
  /** From the call for the last orders to the end. */
  dawn: { is: 'milliseconds', since: 1, default: 60_000, label: 'lobby_dawn', offers: [30_000, 60_000, 180_000] },
  /** When dawn is called automatically. Omitted: dawn is only called by hand. */
  night: { is: 'milliseconds', since: 1 },
  /** The number of the mission, from 1. The room then goes on to the next one by itself. */
  mission: { is: 'count', since: 1, plot: true },
  /** The missions are the nights of a campaign. Each night then generates its own level, network settings, pace and clock. */
  campaign: { is: [true], since: 4, plot: true },
  valley: { is: 'valley', since: 1, default: CALM_VALLEY },
  lesson: { is: 'lesson', since: 1, plot: true },
  scene: { is: 'scene', since: 2, plot: true },
  /** Bots take the empty seats, and the game ends by itself. See battle.ts. */
  battle: { is: [true], since: 8, plot: true },
} as const satisfies Readonly<Record<string, EngineSettingRow>>;

/** The settings of a protocol that `hasCunning`. They have no effect outside a battle. */
export const CUNNING_SETTINGS = {
  /** The server plays the red army, and the room's battles grow harder. */
  cunning: { is: [true], since: 9, plot: true },
  /** Its battles come in sets of four. See battle-set.ts. */
  sets: { is: [true], since: 10, plot: true },
  /** After the first set, the order of the tricks, the attack times and the ending are random. */
  drawn: { is: [true], since: 11, needsClient: true, plot: true },
  /** A person who commands the red army has a limited number of moves, and wins at a deadline. See versus.ts. */
  versus: { is: [true], since: 11, needsClient: true, plot: true },
  /** Each general may secretly predict whether a time will be the chosen one. */
  predictions: { is: [true], since: 11, needsClient: true, plot: true },
  /** Once a player has obeyed an announcement, their army obeys later ones automatically. */
  standingOrders: { is: [true], since: 11, needsClient: true, plot: true },
  /** The host has chosen the level, so the coach stays however many battles people have played. */
  keepLevel: { is: [true], since: 9, plot: true },
} as const satisfies Readonly<Record<string, EngineSettingRow>>;

/** The wire version that clients must have for a setting to take effect, for each setting that `needsClient`. */
export const NEEDED_VERSIONS: Readonly<Record<string, number>> = eachSetting(
  { ...COMMON_SETTINGS, ...CUNNING_SETTINGS },
  (row: EngineSettingRow) => (row.needsClient ? row.since : undefined),
);

type Common = typeof COMMON_SETTINGS;
export type CommonSettings = SettingsOf<Common>;
export type PlotSetting =
  | 'story'
  | keyof typeof CUNNING_SETTINGS
  | { [Name in keyof Common]: Common[Name] extends { plot: true } ? Name : never }[keyof Common];
export interface RoomSettings extends Setting, CommonSettings, SettingsOf<typeof CUNNING_SETTINGS> {
  /** The scene of the outline's story that a battle follows. */
  readonly story?: string;
}

/** Every setting of a room that plays this protocol. */
export function settingTableOf(outline: Outline): SettingTable {
  const { least, most } = outline.armies;
  const offers = (most > 5 ? [2, 3, 5] : [2, 3, 4, 5]).filter((n) => n >= least && n <= most);
  return {
    armies: { is: 'armies', since: 1, default: defaultArmies(outline), label: 'lobby_armies', offers },
    ...outline.settings,
    ...COMMON_SETTINGS,
    ...(outline.story && { story: { is: outline.story.scenes, since: 8, plot: true } }),
    ...(outline.hasCunning && CUNNING_SETTINGS),
  };
}

export const SPEEDS = [0.5, 1, 2, 4, 8] as const;

const defaultsOf = (table: SettingTable): object => eachSetting(table, (row) => row.default);
export const COMMON_DEFAULTS = defaultsOf(COMMON_SETTINGS) as CommonSettings;

export function defaultSettings(outline: Outline): RoomSettings {
  return { ...protocolField({ protocol: outline.id }), ...defaultsOf(settingTableOf(outline)) } as RoomSettings;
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
