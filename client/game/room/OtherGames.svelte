<script lang="ts">
  import { untrack } from 'svelte';
  import type { PlayerHeader } from '../../../shared/engine/game/header.ts';
  import { campaignOutline } from '../../../shared/engine/game/outline.ts';
  import { protocolIn } from '../../../shared/engine/game/protocol-id.ts';
  import { m } from '../../platform/i18n/generated/messages.js';
  import Icon from '../../ui/parts/Icon.svelte';
  import type { RoomModel } from '../model/room-model.svelte.ts';
  import { playableProtocols } from '../../protocol.ts';
  import { sceneTitle } from '../../ui/words/story.ts';
  import { settledRoom, SettingsEditor } from './settings/settings-editor.svelte.ts';
  import { sceneAfter, startGame } from './start-game.ts';

  /** The host's other choices after a battle or a scene. The story lists its scenes first, and the march shows its picture. */
  let { model, played }: { model: RoomModel; played: PlayerHeader } = $props();

  const protocols = playableProtocols();
  const editor = new SettingsEditor(protocols, settledRoom(untrack(() => model)));

  const { outline } = $derived(protocolIn(protocols, played));
  const campaign = $derived(campaignOutline(protocols, outline));

  let showsScenes = $state(false);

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
{#if outline.story}
  <button class="button plain" aria-expanded={showsScenes} onclick={() => (showsScenes = !showsScenes)}>
    <Icon name={showsScenes ? 'up' : 'down'} />{m.after_story()}
  </button>
  {#if showsScenes}
    <div class="scenes wrap-2" role="group" aria-label={m.lobby_scene()}>
      {#each outline.story.scenes as scene (scene)}
        <button class="button" onclick={() => startGame(model, () => editor.chooseScene(scene, outline))}>
          <Icon name="play" />{sceneTitle(scene)}
        </button>
      {/each}
    </div>
  {/if}
{/if}
{#if campaign !== outline}
  <button class="button plain" onclick={() => editor.chooseCampaign(outline)}>
    <Icon name="horse" />{m.after_march()}
  </button>
{:else if campaign.nights !== undefined}
  <button class="button plain" onclick={() => startGame(model, () => editor.chooseCampaign(outline))}>
    <Icon name="forward" />{m.host_start_campaign()}
  </button>
{/if}

<style>
  .scenes {
    width: 100%;
  }
  .scenes .button {
    flex: auto;
  }
  .plain {
    text-align: start;
  }
</style>
