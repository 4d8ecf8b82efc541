<script lang="ts">
  import { untrack } from 'svelte';
  import type { PlayerHeader } from '../../../shared/engine/game/header.ts';
  import { campaignOutline } from '../../../shared/engine/game/outline.ts';
  import { protocolIn } from '../../../shared/engine/game/protocol-id.ts';
  import type { RoomView } from '../../../shared/wire/room-view.ts';
  import { m } from '../../platform/i18n/generated/messages.js';
  import Icon from '../../ui/parts/Icon.svelte';
  import type { RoomModel } from '../model/room-model.svelte.ts';
  import { hostName } from '../model/room-view.ts';
  import { playableProtocols } from '../../protocol.ts';
  import { sceneTitle } from '../../ui/words/story.ts';
  import { settledRoom, SettingsEditor } from './settings/settings-editor.svelte.ts';

  /** The games that can follow a battle or a scene. Each starts with one press of the host, but a march shows its picture first. */
  let { model, view, played }: { model: RoomModel; view: RoomView; played: PlayerHeader } = $props();

  const protocols = playableProtocols();
  const editor = new SettingsEditor(protocols, settledRoom(untrack(() => model)));

  const { outline } = $derived(protocolIn(protocols, played));
  const campaign = $derived(campaignOutline(protocols, outline));
  const scenes = $derived<readonly string[]>(outline.story?.scenes ?? []);
  const nextScene = $derived(played.story === undefined ? undefined : scenes[scenes.indexOf(played.story) + 1]);

  function start(choose: () => void, swap = false): void {
    if (model.pending.some(({ command }) => command.type === 'start')) return;
    choose();
    void model.arrange({ type: 'start', ...(swap && { swap }) });
  }
</script>

{#if view.you.host}
  <div class="wrap-2" role="group" aria-label={m.verdict_next()}>
    {#if nextScene !== undefined}
      <button class="button" onclick={() => start(() => editor.chooseScene(nextScene, outline))}>
        <Icon name="forward" />{m.after_scene({ title: sceneTitle(nextScene) })}
      </button>
    {/if}
    <button class="button" onclick={() => start(() => editor.chooseBattle(outline), true)}>
      <Icon name="duel" />{played.story === undefined ? m.after_battle() : m.after_story_battle()}
    </button>
    {#if played.story === undefined && outline.story}
      {@const [first] = outline.story.scenes}
      <button class="button" onclick={() => start(() => editor.chooseScene(first, outline))}>{m.after_story()}</button>
    {/if}
    {#if campaign !== outline}
      <button class="button" onclick={() => editor.chooseCampaign(outline)}>{m.after_march()}</button>
    {:else if campaign.nights !== undefined}
      <button class="button" onclick={() => start(() => editor.chooseCampaign(outline))}>
        {m.host_start_campaign()}
      </button>
    {/if}
  </div>
{:else}
  <p class="muted breaks">
    {view.hostGone ? m.lobby_waiting_host() : m.after_host_chooses({ name: hostName(view) ?? m.room_nameless() })}
  </p>
{/if}

<style>
  .button {
    flex: 1 1 auto;
  }
</style>
