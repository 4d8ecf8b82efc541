<script lang="ts">
  import type { PlayerHeader } from '../../../shared/engine/game/header.ts';
  import { protocolIn } from '../../../shared/engine/game/protocol-id.ts';
  import { m } from '../../platform/i18n/generated/messages.js';
  import Icon from '../../ui/parts/Icon.svelte';
  import type { RoomProps } from '../model/room-model.svelte.ts';
  import { hostName } from '../model/room-view.ts';
  import { playableProtocols } from '../../protocol.ts';
  import { battleTitle, sceneTitle } from '../../ui/words/story.ts';
  import SetScore from '../seat/SetScore.svelte';
  import ReadyButton from './ReadyButton.svelte';
  import { roomEditor } from './settings/settings-editor.svelte.ts';
  import { sceneAfter, startGame } from './start-game.ts';
  import { peopleIn } from '../model/people.ts';

  /** What follows a battle or a scene among friends. They say when they are ready, and their host starts the next one. */
  let { model, view, played }: RoomProps & { played: PlayerHeader } = $props();

  const protocols = playableProtocols();
  const editor = roomEditor(protocols, () => model);

  const { outline } = $derived(protocolIn(protocols, played));
  const nextScene = $derived(sceneAfter(outline, played));
  const { ready, nextIn } = $derived(view.nextGame ?? { ready: [], nextIn: null });
  const guests = $derived(peopleIn(view).filter(({ member, here }) => here && member !== view.host));
  const readers = $derived(
    guests.filter(({ member }) => !ready.includes(member)).map(({ name }) => name ?? m.room_nameless()),
  );

  const endsSet = $derived(view.set?.next === null);
  const isRed = $derived(view.you.role === 'red');
  const label = $derived.by(() => {
    if (nextScene !== undefined) return m.after_scene({ title: sceneTitle(nextScene) });
    if (view.set?.next) return m.set_next({ battle: battleTitle(view.set.next) });
    if (endsSet) return m.set_another();
    return isRed ? m.set_red_again() : played.story === undefined ? m.after_battle() : m.after_story_battle();
  });

  /** Players keep their roles from one set to the next, and so meet each trick from the other side. */
  function start(): void {
    if (nextIn !== null) return;
    if (nextScene === undefined) startGame(model, () => editor.chooseBattle(outline), { swap: !endsSet });
    else startGame(model, () => editor.chooseScene(nextScene, outline));
  }

  function changeSides(): void {
    if (nextIn !== null) return;
    startGame(model, () => {
      editor.chooseBattle(outline);
      void model.arrange(isRed ? { type: 'sit', seat: 'needed' } : { type: 'command' });
    });
  }
</script>

<div class="stack-1">
  {#if view.you.host}
    <button class="button primary main-button" aria-disabled={nextIn !== null} onclick={start}>
      <Icon name={nextScene === undefined ? 'duel' : 'forward'} />{label}
    </button>
    {#if isRed || (endsSet && view.red === null)}
      <button class="button" aria-disabled={nextIn !== null} onclick={changeSides}>
        {isRed ? m.set_rejoin() : m.set_play_red()}
      </button>
    {/if}
  {:else}<ReadyButton {model} isReady={ready.includes(view.you.member)} />{/if}
  <div class="status line-1-2">
    {#if view.set?.next}<SetScore set={view.set} />{/if}
    {#if !view.you.host}
      <p class="muted one-line" data-cuts>
        {view.hostGone ? m.lobby_waiting_host() : m.after_host_starts({ name: hostName(view) ?? m.room_nameless() })}
      </p>
    {:else if guests.length > 0}
      <p class="muted one-line" role="status" data-cuts>
        {readers.length === 0 ? m.after_all_ready() : m.after_not_ready({ names: readers.join(m.list_comma()) })}
      </p>
    {/if}
  </div>
</div>

<style>
  .status {
    justify-content: center;
  }
</style>
