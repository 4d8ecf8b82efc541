/**
 * A room setting is one row of a table. Its type, schema, default, control and lesson field follow from that row. Every
 * page loads the tables, so they are plain data, and room/settings-schema.ts turns them into schemas.
 */
import type { NetworkSettings } from './network.ts';
import type { Scene } from './scene/scene.ts';

/** Logs store settings in the order of the rows. */
export type SettingTable = Readonly<Record<string, SettingRow>>;

export interface SettingRow {
  readonly is: SettingShape;
  /** A new room's value. Only a setting with a default is required. */
  readonly default?: unknown;
  /** The value to assume when the setting is left out. It is never stored. */
  readonly fallback?: unknown;
  /** The message key of its label in the form. An option's key is `LABEL_OPTION`, and may have a `_hint` message. */
  readonly label?: string;
  /** The form's options, for a shape that doesn't list them: numbers, or values by name. */
  readonly offers?: readonly number[] | Readonly<Record<string, unknown>>;
  readonly advanced?: true;
  /** The setting shapes the plot: a lesson, a night or a set. A fork drops it, and a lesson file doesn't inherit it from this table. */
  readonly plot?: true;
  /** The host chooses this setting for a whole campaign. The other settings are generated anew for each night. */
  readonly inCampaign?: true;
}

/** A setting's type: one of the listed values, a text that matches a pattern, a list, or a named schema. */
export type SettingShape =
  | readonly (string | boolean)[]
  | RegExp
  | { readonly each: SettingShape; readonly least?: number; readonly most: number }
  | keyof NamedShapes;

export interface NamedShapes {
  readonly armies: number;
  readonly count: number;
  readonly milliseconds: number;
  readonly span: readonly [number, number];
  readonly valley: NetworkSettings;
  readonly lesson: RoomLesson;
  readonly scene: Scene;
}

/** Content for the players, which the room itself does not read. */
export interface RoomLesson {
  readonly id: string;
  readonly [further: string]: unknown;
}

type ValueOf<S> = S extends keyof NamedShapes
  ? NamedShapes[S]
  : S extends readonly (infer One)[]
    ? One
    : S extends { readonly each: infer Each }
      ? readonly ValueOf<Each>[]
      : string;

export type SettingsOf<T extends SettingTable> = {
  readonly [Name in keyof T as T[Name] extends { default: unknown } ? Name : never]: ValueOf<T[Name]['is']>;
} & {
  readonly [Name in keyof T as T[Name] extends { default: unknown } ? never : Name]?: ValueOf<T[Name]['is']>;
};

export function eachSetting<Value>(
  table: SettingTable,
  read: (row: SettingRow, name: string) => Value | undefined,
): Record<string, Value> {
  const values = Object.entries(table).map(([name, row]) => [name, read(row, name)]);
  return Object.fromEntries(values.filter(([, value]) => value !== undefined)) as Record<string, Value>;
}

export function pickSettings(
  table: SettingTable,
  settings: object,
  keeps: (row: SettingRow) => boolean | undefined,
): object {
  return eachSetting(table, (row, name): unknown => (keeps(row) === true ? Reflect.get(settings, name) : undefined));
}
