<script lang="ts">
  import type { PlayerHeader } from '#shared/engine/game/header.ts';
  import { protocolIn } from '#shared/engine/game/protocol-id.ts';
  import { m } from '#messages';
  import Icon from '../../ui/parts/Icon.svelte';
  import type { RoomModel } from '../model/room-model.svelte.ts';
  import { playableProtocols } from '../../protocol.ts';
  import { roomSettingsEditor } from './settings/settings-editor.svelte.ts';
  import { sceneAfter, startGame } from './start-game.ts';

  let { model, played }: { model: RoomModel; played: PlayerHeader } = $props();

  const protocols = playableProtocols();
  const editor = roomSettingsEditor(protocols, () => model);

  const { outline } = $derived(protocolIn(protocols, played));

  function bringCoachBack(): void {
    editor.chooseBattle(outline);
    editor.change({ level: 'coached', keepLevel: true });
  }
</script>

{#if sceneAfter(outline, played) !== undefined}
  <button class="button plain" onclick={() => startGame(model, () => editor.chooseBattle(outline), { swap: true })}>
    <Icon name="duel" />{m.after_story_battle()}
  </button>
{/if}
{#if 'uncoached' in played}
  <button class="button plain" onclick={() => startGame(model, bringCoachBack, { swap: true })}>
    <Icon name="duel" />{m.after_coached()}
  </button>
{/if}
