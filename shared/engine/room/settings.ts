/** What the host chooses for a room, and the header of the games that are played in it. */
import { HELP_LEVELS, PROTOCOL_RECORD_FORMAT, RECORD_FORMAT, type GameHeader, type Setting } from '../game/header.ts';
import { CALM_VALLEY } from '../game/network.ts';
import { defaultArmies, type Outline } from '../game/outline.ts';
import { protocolField } from '../game/protocol-id.ts';
import { eachSetting, type SettingRow, type SettingsOf, type SettingTable } from '../game/setting-table.ts';

interface EngineSettingRow extends SettingRow {
  /** The setting changes a game in a way that a program doesn't expect, so it has no effect while one has a seat. */
  readonly peopleOnly?: true;
}

/** The settings that every protocol has. Its outline adds its own, which only its code reads. Times are game time. */
export const COMMON_SETTINGS = {
  level: { is: HELP_LEVELS, default: 'coached', label: 'lobby_level' },
  /** How long a bot thinks before each act, shortest and longest. */
  pace: { is: 'span', default: [3000, 7000] },
  /** From the call for the last orders to the end. */
  dawn: { is: 'milliseconds', default: 60_000, label: 'lobby_dawn', offers: [30_000, 60_000, 180_000] },
  /** When dawn is called automatically. Omitted: dawn is only called by hand. */
  night: { is: 'milliseconds' },
  /** The night of a campaign, from 1. Without `campaign`, the room plays one game that ends by itself. */
  mission: { is: 'count', plot: true },
  /** The room plays a campaign, each night of which generates its own level, network settings, pace and clock. */
  campaign: { is: [true], plot: true },
  valley: { is: 'valley', default: CALM_VALLEY },
  lesson: { is: 'lesson', plot: true },
  scene: { is: 'scene', plot: true },
  /** Bots take the empty seats, and the game ends by itself. See battle.ts. */
  battle: { is: [true], plot: true },
} as const satisfies Readonly<Record<string, EngineSettingRow>>;

/** The settings of a protocol that `hasCunning`. They have no effect outside a battle. */
export const CUNNING_SETTINGS = {
  /** The server plays the red army, and the room's battles grow harder. */
  cunning: { is: [true], plot: true },
  /** Its battles come in sets of four. See battle-set.ts. */
  sets: { is: [true], plot: true },
  /** After the first set, the order of the tricks, the attack times and the ending are random. */
  drawn: { is: [true], peopleOnly: true, plot: true },
  /** A person who commands the red army has a limited number of moves, and wins at a deadline. See versus.ts. */
  versus: { is: [true], peopleOnly: true, plot: true },
  /** Each general may secretly predict whether a time will be the chosen one. */
  predictions: { is: [true], peopleOnly: true, plot: true },
  /** Once a player has obeyed an announcement, their army obeys later ones automatically. */
  standingOrders: { is: [true], peopleOnly: true, plot: true },
  /** The host has chosen the level, so the coach stays however many battles people have played. */
  keepLevel: { is: [true], plot: true },
} as const satisfies Readonly<Record<string, EngineSettingRow>>;

export const PEOPLE_ONLY_SETTINGS = eachSetting(
  { ...COMMON_SETTINGS, ...CUNNING_SETTINGS },
  (row: EngineSettingRow) => row.peopleOnly,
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
    armies: { is: 'armies', default: defaultArmies(outline), label: 'lobby_armies', offers },
    ...outline.settings,
    ...COMMON_SETTINGS,
    ...(outline.story && { story: { is: outline.story.scenes, plot: true } }),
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
