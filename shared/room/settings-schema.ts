/** Schemas for the settings that every protocol has. Each protocol's `settingsSchema` builds on them. */
import * as v from 'valibot';
import { HELP_LEVELS } from '../game/header.ts';
import { milliseconds, number, span } from '../game/schemas.ts';
import { findProtocol } from '../game/protocol-id.ts';
import type { RoomSettings } from './settings.ts';
import type { Outline, Outlined } from '../game/outline.ts';

/** Each protocol validates these in its own way. */
type ValidatedByProtocol = 'protocol' | 'armies' | 'valley' | 'lesson' | 'scene';

export const COMMON_SETTINGS = {
  level: v.picklist(HELP_LEVELS),
  pace: span,
  dawn: milliseconds,
  night: v.exactOptional(milliseconds),
  mission: v.exactOptional(v.pipe(number, v.maxValue(1_000_000))),
  campaign: v.exactOptional(v.literal(true)),
} satisfies Readonly<Record<Exclude<keyof RoomSettings, ValidatedByProtocol>, unknown>>;

/** A campaign that names no mission starts with its first night. */
export function withFirstNight<Settings extends Pick<RoomSettings, 'campaign' | 'mission'>>(
  settings: Settings,
): Settings {
  return settings.campaign ? { mission: 1, ...settings } : settings;
}

export type SettingsSchema = v.GenericSchema<unknown, RoomSettings>;

/** Protocols, for code that only validates settings. */
export type SettingsSources = readonly { readonly outline: Outline; readonly settingsSchema: SettingsSchema }[];

export const protocolId = (protocols: Outlined) => v.picklist(protocols.map(({ outline }) => outline.id));

/** The settings of whichever protocol they name. */
export function roomSettings(protocols: SettingsSources): SettingsSchema {
  // This only ever refuses, and names the field at fault.
  const unknown = v.looseObject({ protocol: protocolId(protocols) }) as unknown as SettingsSchema;
  return v.lazy((input) => findProtocol(protocols, input ?? {})?.settingsSchema ?? unknown);
}
