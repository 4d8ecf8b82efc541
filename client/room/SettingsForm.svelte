<script lang="ts">
  import { untrack } from 'svelte';
  import { missionSettings } from '../../shared/room/missions.ts';
  import { m } from '../i18n/generated/messages.js';
  import Later from '../parts/Later.svelte';
  import Fold from '../parts/Fold.svelte';
  import type { RoomModel } from '../play/room-model.svelte.ts';
  import { levelWords, protocols } from './settings-choices.ts';
  import { settledRoom, SettingsEditor } from './settings-editor.svelte.ts';
  import Choice from '../parts/Choice.svelte';
  import { protocolIdOf } from '../../shared/protocols.ts';
  import { castOf } from '../protocols.ts';

  let { model }: { model: RoomModel } = $props();

  // The model of a room stays the same.
  const draft = new SettingsEditor(settledRoom(untrack(() => model)));
  const isMission = $derived((model.view?.mission ?? null) !== null);

  const hasMissions = $derived(protocolIdOf(missionSettings(1)) === protocolIdOf(draft.settings));
  const summary = $derived(
    `${castOf(draft.settings).title()} · ${isMission ? m.lobby_missions() : levelWords(draft.settings.level)}`,
  );

  function playMissions(): void {
    void model.arrange({ type: 'settle', settings: missionSettings(1, draft.settings.armies) });
  }
</script>

<Fold heading={m.host_settings()} beside={summary} kept>
  {#if model.view?.class === null}
    <div class="protocol">
      <Choice
        legend={m.lobby_protocol()}
        options={protocols(protocolIdOf(draft.settings), (id) => draft.switchTo(id))}
      />
    </div>
  {/if}
  {#if isMission}
    <p class="muted">{m.lobby_missions_off()}</p>
  {:else if model.view?.class === null && hasMissions}
    <p><button class="button" onclick={playMissions}>{m.lobby_missions_on()}</button></p>
  {/if}
  <Later part={() => import('./SettingsFields.svelte')}>
    {#snippet children(SettingsFields)}
      <SettingsFields {draft} />
    {/snippet}
  </Later>
</Fold>

<style>
  .protocol {
    padding-bottom: var(--s-4);
  }
  p {
    margin-bottom: var(--s-3);
  }
</style>
