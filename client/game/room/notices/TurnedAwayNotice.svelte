<script lang="ts">
  import { protocolIn } from '#shared/engine/game/protocol-id.ts';
  import { m } from '#messages';
  import type { RoomModel } from '../../model/room-model.svelte.ts';
  import { playableProtocols } from '#client/protocol.ts';
  import Notice from './Notice.svelte';
  import { roomSettingsEditor } from '../settings/settings-editor.svelte.ts';

  /** Tells the host that a program couldn't play the room's game, and offers the game that every program knows. */
  let { model, playing }: { model: RoomModel; playing: boolean } = $props();

  const protocols = playableProtocols();
  const editor = roomSettingsEditor(protocols, () => model);

  let isDismissed = $state(false);
</script>

{#if !isDismissed}
  <Notice icon="bot" onclose={() => (isDismissed = true)}>
    {playing ? m.room_turned_away_playing() : m.room_turned_away()}
    {#snippet action()}
      {#if !playing}
        <button class="button" onclick={() => editor.chooseBattle(protocolIn(protocols, {}).outline)}>
          {m.room_turned_away_switch()}
        </button>
      {/if}
    {/snippet}
  </Notice>
{/if}
