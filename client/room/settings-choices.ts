/** The preset values that a host can choose. A room opened with other values keeps them until a preset is chosen. */
import { HELP_LEVELS, type HelpLevel } from '../../shared/game/header.ts';
import type { Outline } from '../../shared/game/outline.ts';
import type { ChoiceOption } from '../parts/choice-option.ts';
import { m } from '../i18n/generated/messages.js';
import type { EditableSettings } from './settings-editor.svelte.ts';

type Step<Value> = readonly [value: Value, label: string, hint?: string];

export function steps<Value>(
  current: Value,
  choose: (value: Value) => void,
  ...all: readonly Step<Value>[]
): readonly ChoiceOption[] {
  return all.map(([value, label, hint = null]) => ({
    label,
    hint,
    chosen: JSON.stringify(value) === JSON.stringify(current),
    choose: () => choose(value),
  }));
}

const LEVELS: Readonly<Record<HelpLevel, readonly [label: () => string, hint: () => string]>> = {
  guided: [m.lobby_level_guided, m.lobby_level_guided_hint],
  coached: [m.lobby_level_coached, m.lobby_level_coached_hint],
  exam: [m.lobby_level_exam, m.lobby_level_exam_hint],
};

export function levelWords(level: HelpLevel): string {
  return LEVELS[level][0]();
}

export function levels(draft: EditableSettings): readonly ChoiceOption[] {
  const all = HELP_LEVELS.map((level) => [level, LEVELS[level][0](), LEVELS[level][1]()] as const);
  return steps(draft.settings.level, (level) => draft.change({ level }), ...all);
}

export function armyCounts(outline: Outline, draft: EditableSettings): readonly ChoiceOption[] {
  const { least, most } = outline.armies;
  const counts = (most > 5 ? [2, 3, 5] : [2, 3, 4, 5]).filter((n) => n >= least && n <= most);
  return steps(
    draft.settings.armies,
    (armies) => draft.change({ armies }),
    ...counts.map((n) => [n, m.armies_count({ armies: n })] as const),
  );
}

export function walks(draft: EditableSettings): readonly ChoiceOption[] {
  return steps(
    draft.settings.valley.walk,
    (walk) => draft.changeValley({ walk }),
    [[0, 0], m.lobby_walk_at_once()],
    [[1000, 2000], m.lobby_walk_quick()],
    [[4000, 8000], m.lobby_walk_slow()],
  );
}

/** The share of messengers affected: 0, 15 or 40 percent. */
export function chances(draft: EditableSettings, of: 'capture' | 'delay' | 'copy'): readonly ChoiceOption[] {
  return steps(
    draft.settings.valley[of],
    (chance) => draft.changeValley({ [of]: chance }),
    [0, m.lobby_chance_none()],
    [0.15, m.lobby_chance_some()],
    [0.4, m.lobby_chance_many()],
  );
}

export function dawns(draft: EditableSettings): readonly ChoiceOption[] {
  const all = [30, 60, 180].map((seconds) => [seconds * 1000, m.room_seconds({ seconds })] as const);
  return steps(draft.settings.dawn, (dawn) => draft.change({ dawn }), ...all);
}
