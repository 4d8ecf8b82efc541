import * as v from 'valibot';
import type { Outline, Outlined } from '../game/outline.ts';
import { findProtocol } from '../game/protocol-id.ts';
import { armiesBetween, durationSchema, number, span } from '../game/schemas.ts';
import { eachSetting, type NamedShapes, type SettingShape } from '../game/setting-table.ts';
import { settingTableOf, type RoomSettings } from './settings.ts';

type Schemas = Record<keyof NamedShapes, v.GenericSchema>;

type Entries<Settings> = {
  readonly [Name in Exclude<keyof Settings, 'protocol'>]: undefined extends Settings[Name]
    ? v.ExactOptionalSchema<v.GenericSchema<unknown, Exclude<Settings[Name], undefined>>, undefined>
    : v.GenericSchema<unknown, Settings[Name]>;
};

/** A schema for each setting. The protocol supplies the `valley` and `plot` schemas. Without `plot`, plot settings are omitted. */
export function settingSchemas<Settings = RoomSettings>(
  outline: Outline,
  valley: Schemas['valley'],
  plot?: Pick<Schemas, 'lesson' | 'scene'>,
): Entries<Settings> {
  const armies = armiesBetween(outline.armies.least, outline.armies.most);
  const named = {
    armies,
    count: v.pipe(number, v.maxValue(1_000_000)),
    milliseconds: durationSchema,
    span,
    valley,
    ...plot,
  };

  function schemaOf(shape: SettingShape): v.GenericSchema {
    if (typeof shape === 'string') return named[shape] ?? v.never();
    if (shape instanceof RegExp) return v.pipe(v.string(), v.regex(shape));
    if ('each' in shape)
      return v.pipe(v.array(schemaOf(shape.each)), v.minLength(shape.least ?? 0), v.maxLength(shape.most));
    return v.picklist(shape as readonly string[]);
  }

  return eachSetting(settingTableOf(outline), (row) => {
    if (row.plot && plot === undefined) return undefined;
    return 'default' in row ? schemaOf(row.is) : v.exactOptional(schemaOf(row.is));
  }) as Entries<Settings>;
}

/** A campaign that names no `mission` starts with its first night. */
export function withFirstNight<Settings extends Pick<RoomSettings, 'campaign' | 'mission'>>(
  settings: Settings,
): Settings {
  return settings.campaign ? { mission: 1, ...settings } : settings;
}

export type SettingsSchema = v.GenericSchema<unknown, RoomSettings>;

/** Protocols, for code that only validates settings. */
export type SettingsSources = readonly { readonly outline: Outline; readonly settingsSchema: SettingsSchema }[];

export const protocolId = (protocols: Outlined) => v.picklist(protocols.map(({ outline }) => outline.id));

/** The schema of room settings for any of these protocols. The input's `protocol` field selects which applies. */
export function anySettingsSchema(protocols: SettingsSources): SettingsSchema {
  // The fallback for an unknown protocol. It always fails, with an error on the `protocol` field.
  const unknown = v.looseObject({ protocol: protocolId(protocols) }) as unknown as SettingsSchema;
  return v.lazy((input) => findProtocol(protocols, input ?? {})?.settingsSchema ?? unknown);
}
