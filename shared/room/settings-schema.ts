/** Schemas for the settings that every protocol has. Each protocol's `settingsSchema` builds on them. */
import * as v from 'valibot';
import { HELP_LEVELS } from '../game/header.ts';
import { milliseconds, number, span } from '../game/schemas.ts';
import type { Named } from '../game/protocol-id.ts';
import { isKnown, OUTLINES, partOf } from '../protocols.ts';
import type { RoomSettings } from './settings.ts';

export const COMMON_SETTINGS = {
  level: v.picklist(HELP_LEVELS),
  pace: span,
  dawn: milliseconds,
  night: v.exactOptional(milliseconds),
  mission: v.exactOptional(v.pipe(number, v.maxValue(1_000_000))),
  campaign: v.exactOptional(v.literal(true)),
};

/** A campaign that names no mission starts with its first night. */
export function withFirstNight<Settings extends Pick<RoomSettings, 'campaign' | 'mission'>>(
  settings: Settings,
): Settings {
  return settings.campaign ? { mission: 1, ...settings } : settings;
}

export const protocolId = v.picklist(OUTLINES.map(({ id }) => id));

const knownProtocol = v.pipe(
  v.looseObject({ protocol: protocolId }),
  v.transform((input) => input as unknown as RoomSettings),
);

/** The settings of whichever protocol they name. */
export const roomSettings: v.GenericSchema<unknown, RoomSettings> = v.lazy((input) => {
  const named = (input ?? {}) as Named;
  return isKnown(named) ? partOf(named, 'settingsSchema') : knownProtocol;
});
