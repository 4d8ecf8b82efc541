/** Edits the settings of several rooms together. Each room keeps the settings that are not changed here. */
import type { RoomSettings } from '../../../shared/room/settings.ts';
import type { EditableSettings } from '../../room/settings-editor.svelte.ts';

export class SharedSettings implements EditableSettings {
  readonly #first: EditableSettings;
  readonly #others: readonly EditableSettings[];

  constructor(first: EditableSettings, others: readonly EditableSettings[]) {
    this.#first = first;
    this.#others = others;
  }

  /** The first room's settings. */
  get settings(): RoomSettings {
    return this.#first.settings;
  }

  /** True if the rooms' settings differ, ignoring the number of armies. */
  get differ(): boolean {
    const written = (draft: EditableSettings) => JSON.stringify({ ...draft.settings, armies: null });
    return this.#others.some((draft) => written(draft) !== written(this.#first));
  }

  change(part: Partial<RoomSettings>): void {
    for (const draft of [this.#first, ...this.#others]) draft.change(part);
  }

  changeValley(part: Partial<RoomSettings['valley']>): void {
    for (const draft of [this.#first, ...this.#others]) draft.changeValley(part);
  }
}
