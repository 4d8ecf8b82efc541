<script lang="ts">
  import { untrack } from 'svelte';
  import { m } from '../../i18n/generated/messages.js';
  import type { RoomModel } from '../../play/room-model.svelte.ts';
  import { settledRoom, SettingsEditor } from '../../room/settings-editor.svelte.ts';
  import SettingsFields from '../../room/SettingsFields.svelte';
  import { SharedSettings } from './shared-settings.ts';

  /** Settings for the selected rooms. A different selection creates a new component. */
  let { first, others }: { first: RoomModel; others: readonly RoomModel[] } = $props();

  const of = (room: RoomModel) => new SettingsEditor(settledRoom(room));
  const draft = untrack(() => new SharedSettings(of(first), others.map(of)));
</script>

{#if draft.differ}<p class="small quiet">{m.board_settings_mixed()}</p>{/if}
<SettingsFields {draft} armies={false} />
