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
  import ReplayButton from './ReplayButton.svelte';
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

  function bringCoachBack(): void {
    editor.chooseBattle(outline);
    editor.change({ level: 'coached', keepLevel: true });
  }
</script>

{#snippet battle(look: string)}
  <button class="button {look}" onclick={() => start(() => editor.chooseBattle(outline), true)}>
    <Icon name="duel" />{played.story === undefined ? m.after_battle() : m.after_story_battle()}
  </button>
{/snippet}

{#if view.you.host}
  <div class="stack-2">
    {#if nextScene === undefined}{@render battle('primary main-button')}
    {:else}
      <button class="button primary main-button" onclick={() => start(() => editor.chooseScene(nextScene, outline))}>
        <Icon name="forward" />{m.after_scene({ title: sceneTitle(nextScene) })}
      </button>
    {/if}
    <ReplayButton {model} {view} />
  </div>
  <div class="others" role="group" aria-label={m.verdict_next()}>
    {#if nextScene !== undefined}{@render battle('plain')}{/if}
    {#if 'uncoached' in played}
      <button class="button plain" onclick={() => start(bringCoachBack, true)}>{m.after_coached()}</button>
    {/if}
    {#if played.story === undefined && outline.story}
      {@const [first] = outline.story.scenes}
      <button class="button plain" onclick={() => start(() => editor.chooseScene(first, outline))}>
        {m.after_story()}
      </button>
    {/if}
    {#if campaign !== outline}
      <button class="button plain" onclick={() => editor.chooseCampaign(outline)}>{m.after_march()}</button>
    {:else if campaign.nights !== undefined}
      <button class="button plain" onclick={() => start(() => editor.chooseCampaign(outline))}>
        {m.host_start_campaign()}
      </button>
    {/if}
  </div>
{:else}
  <p class="muted breaks">
    {view.hostGone ? m.lobby_waiting_host() : m.after_host_chooses({ name: hostName(view) ?? m.room_nameless() })}
  </p>
  <ReplayButton {model} {view} />
{/if}

<style>
  .others {
    display: flex;
    flex-wrap: wrap;
    justify-content: center;
  }
  .others .button {
    font-weight: 400;
    text-decoration: underline;
  }
  @media (max-width: 40rem) {
    .main-button {
      font-size: var(--text-3);
    }
  }
</style>
