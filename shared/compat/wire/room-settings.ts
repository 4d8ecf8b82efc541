/**
 * A host's program that reads a room's settings and changes some of them also sends back those that it doesn't know. They are
 * kept if they still fit, and dropped if the program has chosen a game that can't have them.
 */
import * as v from 'valibot';
import type { Outline } from '../../engine/game/outline.ts';
import type { SettingsSchema } from '../../engine/room/settings-schema.ts';
import { settingTableOf } from '../../engine/room/settings.ts';
import { changedAt, type Raw } from './raw-request.ts';
import { BATTLES_SINCE } from './versions.ts';

/**
 * The settings of a page's room that a version doesn't know, which came with battles or later. They are in groups, of which each
 * builds on those after it.
 */
function unknownTo(outlines: readonly Outline[], version: number): readonly (readonly string[])[] {
  const rows = outlines.flatMap((outline) => Object.entries(settingTableOf(outline)));
  const unknown = rows.filter(([, { since }]) => since >= BATTLES_SINCE && since > version);
  const newestFirst = [...new Set(unknown.map(([, { since }]) => since))].sort((a, b) => b - a);
  return newestFirst.flatMap((brought) => {
    const names = unknown.flatMap(([name, { since }]) => (since === brought ? [name] : []));
    // A scene builds on a battle, although they came with the same version.
    return names.includes('story') ? [['story'], names.filter((name) => name !== 'story')] : [names];
  });
}

/** Where a request has a room's settings. */
const PATHS = [
  'settings',
  'plan.settings',
  'command.settings',
  'command.steps.settings',
  'command.material.meetings.steps.settings',
].map((path) => path.split('.'));

export function withFittingSettings(
  outlines: readonly Outline[],
  schema: SettingsSchema,
  request: unknown,
  version: number,
): unknown {
  const unknown = unknownTo(outlines, version);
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
