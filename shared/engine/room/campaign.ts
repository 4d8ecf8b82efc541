/** A campaign: a protocol's nights in order, with a running score. After the finale, the room starts another. */
import { defaultSettings, settingTableOf, type RoomSettings } from './settings.ts';
import type { Outline } from '../game/outline.ts';
import { pickSettings } from '../game/setting-table.ts';
import type { Dice } from '../game/dice.ts';

/** The next night starts this long after half of the players are ready or, in a class, after dawn. In milliseconds. */
export const READY_WAIT_MS = 45_000;
/** Nobody can hold the room for longer than this after the first player is ready. */
export const MAX_READY_WAIT_MS = 120_000;
/** How long a night's preview is shown when no lobby or wait for Ready precedes it, in milliseconds. */
export const PREVIEW_MS = 10_000;

export const CAMPAIGN_PACES = ['brisk', 'relaxed', 'none'] as const;

/** With fewer players, nobody is drafted to command the red army on its night, and the catches are scripted. */
export const MIN_PLAYERS_FOR_RED = 4;

/**
 * A campaign's room settings. Each night's other settings are generated when it starts, so these reveal nothing to the
 * host. Of the `chosen` settings, only those that last for the whole campaign are kept.
 */
export function campaignSettings(
  outline: Outline,
  armies?: number,
  nightNumber = 1,
  chosen: object = {},
): RoomSettings {
  const defaults = defaultSettings(outline);
  const kept = pickSettings(settingTableOf(outline), chosen, (row) => row.inCampaign);
  return { ...defaults, ...kept, armies: armies ?? defaults.armies, mission: nightNumber, campaign: true };
}

/** A night's number counts a room's nights from 1, across its campaigns. Settings and headers store it as `mission`. */
export const nightNumberOf = (stored: { readonly mission?: number }): number => stored.mission ?? 1;

export interface Night {
  /** Which of the room's campaigns it belongs to, from 1. */
  readonly round: number;
  /** Its number in that campaign, from 1 to `length`. */
  readonly number: number;
  readonly length: number;
  readonly id: string;
}

export function nightOf({ nights = [] }: Outline, nightNumber: number): Night {
  const { length } = nights;
  const index = (nightNumber - 1) % length;
  return { round: Math.ceil(nightNumber / length), number: index + 1, length, id: nights[index] ?? '' };
}

/** No two of these letters look alike, and without vowels they spell no word. */
const SEED_LETTERS = [...'BCDFGHJKMNPQRSTVWXZ'];

/** A short seed that players can share in order to play the same nights. */
export const newSeed = (dice: Dice): string => Array.from({ length: 5 }, () => dice.pick(SEED_LETTERS)).join('');
