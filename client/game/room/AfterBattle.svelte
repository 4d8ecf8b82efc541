<script lang="ts">
  import { untrack } from 'svelte';
  import type { PlayerHeader } from '../../../shared/engine/game/header.ts';
  import { protocolIn } from '../../../shared/engine/game/protocol-id.ts';
  import type { RoomView } from '../../../shared/wire/room-view.ts';
  import { m } from '../../platform/i18n/generated/messages.js';
  import Icon from '../../ui/parts/Icon.svelte';
  import type { RoomModel } from '../model/room-model.svelte.ts';
  import { guestsHere, hostName } from '../model/room-view.ts';
  import { playableProtocols } from '../../protocol.ts';
  import { sceneTitle } from '../../ui/words/story.ts';
  import ReadyButton from './ReadyButton.svelte';
  import { settledRoom, SettingsEditor } from './settings/settings-editor.svelte.ts';
  import { sceneAfter, startGame } from './start-game.ts';

  /** What follows a battle or a scene among friends. They say when they are ready, and their host starts the next one. */
  let { model, view, played }: { model: RoomModel; view: RoomView; played: PlayerHeader } = $props();

  const protocols = playableProtocols();
  const editor = new SettingsEditor(protocols, settledRoom(untrack(() => model)));

  const { outline } = $derived(protocolIn(protocols, played));
  const nextScene = $derived(sceneAfter(outline, played));
  const { ready, nextIn } = $derived(view.nextGame ?? { ready: [], nextIn: null });
  const guests = $derived(guestsHere(view));
  const readers = $derived(
    guests.filter(({ member }) => !ready.includes(member)).map(({ name }) => name ?? m.room_nameless()),
  );

  function start(): void {
    if (nextIn !== null) return;
    if (nextScene === undefined) startGame(model, () => editor.chooseBattle(outline), { swap: true });
    else startGame(model, () => editor.chooseScene(nextScene, outline));
  }
</script>

<div class="stack-1">
  {#if view.you.host}
    <button class="button primary main-button" aria-disabled={nextIn !== null} onclick={start}>
      {#if nextScene === undefined}
        <Icon name="duel" />{played.story === undefined ? m.after_battle() : m.after_story_battle()}
      {:else}<Icon name="forward" />{m.after_scene({ title: sceneTitle(nextScene) })}{/if}
    </button>
    {#if guests.length > 0}
      <p class="muted" role="status" data-cuts>
        {readers.length === 0 ? m.after_all_ready() : m.after_not_ready({ names: readers.join(m.list_comma()) })}
      </p>
    {/if}
  {:else}
    <ReadyButton {model} isReady={ready.includes(view.you.member)} label={m.campaign_ready()} />
    <p class="muted" data-cuts>
      {view.hostGone ? m.lobby_waiting_host() : m.after_host_starts({ name: hostName(view) ?? m.room_nameless() })}
    </p>
  {/if}
</div>

<style>
  p {
    overflow: hidden;
    text-align: center;
    text-overflow: ellipsis;
    white-space: nowrap;
  }
  @media (max-width: 36rem) {
    .main-button {
      font-size: var(--text-3);
    }
  }
</style>
