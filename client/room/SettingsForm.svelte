<script lang="ts">
  import { untrack } from 'svelte';
  import { m } from '../i18n/generated/messages.js';
  import Later from '../parts/Later.svelte';
  import Fold from '../parts/Fold.svelte';
  import type { RoomModel } from '../play/room-model.svelte.ts';
  import { levelWords } from './settings-choices.ts';
  import { settledRoom, SettingsEditor } from './settings-editor.svelte.ts';

  let { model }: { model: RoomModel } = $props();

  // The model of a room stays the same.
  const draft = new SettingsEditor(settledRoom(untrack(() => model)));
</script>

<Fold heading={m.host_settings()} beside={levelWords(draft.settings.level)} kept>
  <Later part={() => import('./SettingsFields.svelte')}>
    {#snippet children(SettingsFields)}
      <SettingsFields {draft} />
    {/snippet}
  </Later>
</Fold>
