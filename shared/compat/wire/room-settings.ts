/**
 * A host's program that reads a room's settings and changes some of them also sends back those that it doesn't know. They are
 * kept if they still fit, and dropped if the program has chosen a game that can't have them.
 */
import * as v from 'valibot';
import { NEWER_SETTINGS } from '../../engine/room/battle-seating.ts';
import type { SettingsSchema } from '../../engine/room/settings-schema.ts';
import { BATTLES_SINCE, CLASS_BATTLES_SINCE, SETS_SINCE, BATTLE_OPTIONS_SINCE } from '../../wire/wire.ts';
import { changedAt, type Raw } from './raw-request.ts';

/** The settings that a page's room may have, with the version that introduced them. Each group builds on the one below it. */
const GROUPS: readonly (readonly [since: number, ...names: string[]])[] = [
  [BATTLE_OPTIONS_SINCE, ...NEWER_SETTINGS],
  [SETS_SINCE, 'sets'],
  [CLASS_BATTLES_SINCE, 'cunning', 'keepLevel'],
  [BATTLES_SINCE, 'story'],
  [BATTLES_SINCE, 'battle'],
];

/** Where a request has a room's settings. */
const PATHS = [
  'settings',
  'plan.settings',
  'command.settings',
  'command.steps.settings',
  'command.material.meetings.steps.settings',
].map((path) => path.split('.'));

export function withFittingSettings(schema: SettingsSchema, request: unknown, version: number): unknown {
  const unknown = GROUPS.flatMap(([since, ...names]) => (version < since ? [names] : []));
  if (unknown.length === 0) return request;
  const fitted = (sent: Raw): Raw =>
    unknown.reduce(
      (settings, names) =>
        names.some((name) => name in settings) && !v.is(schema, settings)
          ? Object.fromEntries(Object.entries(settings).filter(([name]) => !names.includes(name)))
          : settings,
      sent,
    );
  // A class's settings have those of its rooms in `room`.
  const change = (found: Raw): Raw => ('room' in found ? (changedAt(found, ['room'], fitted) as Raw) : fitted(found));
  return PATHS.reduce((raw, path) => changedAt(raw, path, change), request);
}
