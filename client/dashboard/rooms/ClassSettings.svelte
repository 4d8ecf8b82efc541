<script lang="ts">
  import type { RoomSettings } from '../../../shared/room/settings.ts';
  import type { DeskView } from '../../../shared/wire/class-view.ts';
  import type { ClassModel } from '../../class/class-model.svelte.ts';
  import { SettingsEditor } from '../../room/settings-editor.svelte.ts';
  import SettingsFields from '../../room/SettingsFields.svelte';

  /** Settings for all rooms of the class, including future rooms. */
  let { model, view }: { model: ClassModel; view: DeskView } = $props();

  let waiting = $state(0);

  const draft = new SettingsEditor({
    settings: () => view.settings.room,
    waits: () => waiting > 0,
    settle: (settings) => void settle(settings),
  });

  async function settle(room: RoomSettings): Promise<void> {
    waiting += 1;
    await model.teach({ type: 'settle', settings: { ...view.settings, room } });
    waiting -= 1;
  }
</script>

<SettingsFields {draft} />
