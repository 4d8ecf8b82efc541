<script lang="ts">
  import type { PlayerHeader } from '#shared/engine/game/header.ts';
  import { modeOf } from '#shared/engine/game/mode.ts';
  import { protocolIn } from '#shared/engine/game/protocol-id.ts';
  import { sumOf } from '#shared/engine/room/battle-set.ts';
  import { m } from '#messages';
  import Icon from '../../ui/parts/Icon.svelte';
  import SureButton from '../../ui/parts/SureButton.svelte';
  import type { RoomProps } from '../model/room-model.svelte.ts';
  import { hostName } from '../model/room-view.ts';
  import { playableProtocols } from '../../protocol.ts';
  import { battleTitle, sceneTitle } from '../../ui/words/story.ts';
  import SetScore from '../seat/SetScore.svelte';
  import ReadyButton from './ReadyButton.svelte';
  import { roomSettingsEditor } from './settings/settings-editor.svelte.ts';
  import { sceneAfter, startGame } from './start-game.ts';
  import { roomMembersOf } from '../model/people.ts';

  /** What follows a battle or a scene among friends. They say when they are ready, and their host starts the next one. */
  let { model, view, played }: RoomProps & { played: PlayerHeader } = $props();

  const protocols = playableProtocols();
  const editor = roomSettingsEditor(protocols, () => model);

  const { outline } = $derived(protocolIn(protocols, played));
  const nextScene = $derived(sceneAfter(outline, played));
  const { ready, nextIn } = $derived(view.nextGame ?? { ready: [], nextIn: null });
  const guests = $derived(roomMembersOf(view).filter(({ member, here }) => here && member !== view.host));
  const readers = $derived(
    guests.filter(({ member }) => !ready.includes(member)).map(({ name }) => name ?? m.room_nameless()),
  );

  const endsSet = $derived(view.set?.next === null);
  const isRed = $derived(view.you.role === 'red');
  const match = $derived(view.versus?.match);
  const isMidMatch = $derived(match?.last !== undefined && !match.isOver);
  const mayEndMatch = $derived(isMidMatch && match?.ladder.length !== 0);
  /** The red army's next commander. After a finished set, friends play against each other and take turns to command it. */
  const commander = $derived.by(() => {
    const isDue = nextScene === undefined && (endsSet || view.red !== null || match?.last !== undefined);
    return isDue ? roomMembersOf(view).find(({ member }) => member === view.versus?.next) : undefined;
  });
  const redWords = $derived.by(() => {
    if (commander === undefined) return isRed ? m.set_red_again() : m.set_play_red();
    const isOwn = commander.member === view.you.member;
    const name = commander.name ?? m.room_nameless();
    if (match?.isOver) return m.match_rematch();
    if (match !== undefined && !isMidMatch) return m.match_start();
    return isOwn ? m.versus_next_you() : m.versus_next({ name });
  });
  const togetherWords = $derived.by(() => {
    if (nextScene !== undefined) return m.after_scene({ title: sceneTitle(nextScene) });
    if (view.set?.next) return m.set_next({ battle: battleTitle(view.set.next) });
    if (endsSet) return m.set_another();
    if (commander !== undefined || match?.last !== undefined) return m.versus_leave();
    return isRed ? m.set_rejoin() : modeOf(played) === 'story' ? m.after_story_battle() : m.after_battle();
  });

  function playTogether(): void {
    if (nextScene !== undefined) return startGame(model, () => editor.chooseScene(nextScene, outline));
    // If every set has its tricks in the same order, players keep their roles for the next set, and so meet each from the
    // other side.
    const seating = endsSet && !view.settings?.drawn ? {} : ({ swap: true } as const);
    const endsCommand = isRed || (view.red !== null && (commander ?? match?.last) !== undefined);
    startGame(model, () => editor.chooseBattle(outline), endsCommand ? { red: null } : seating);
  }

  function playAgainstRed(): void {
    const setUp = (): void => editor.chooseBattle(outline, outline.hasCunning ? { versus: true } : {});
    startGame(model, setUp, { red: commander?.member ?? view.you.member });
  }

  /** The games on offer, with the primary one first. */
  const choices = $derived.by(() => {
    const together = { words: togetherWords, start: playTogether };
    const against = { words: redWords, start: playAgainstRed };
    if (mayEndMatch) return commander === undefined ? [] : [against];
    if (commander !== undefined || isRed) return [against, together];
    return endsSet && view.red === null ? [together, against] : [together];
  });
</script>

<div class="stack-1 one-column">
  {#if view.you.host}
    {#each choices as { words, start }, i (i)}
      <button
        class={['button', i === 0 ? 'primary main-button' : 'plain']}
        aria-disabled={nextIn !== null}
        onclick={() => nextIn === null && start()}
      >
        {#if i === 0}<Icon name={nextScene === undefined ? 'duel' : 'forward'} />{/if}{words}
      </button>
    {/each}
    {#if mayEndMatch}
      <SureButton
        sure={m.host_end_sure()}
        disabled={nextIn !== null}
        onsure={() => void model.arrange({ type: 'end-match' })}
      >
        {m.match_end()}
      </SureButton>
    {/if}
  {:else}
    <ReadyButton {model} isReady={ready.includes(view.you.member)} />
  {/if}
  <div class="status small">
    {#if view.set?.next}
      <SetScore set={view.set} />
    {:else if view.versus?.winner !== undefined && match?.last === undefined}
      {const { score, alone } = $derived(view.versus)}
      <b>{m.versus_score(alone ? sumOf([score, alone]) : score)}</b>
    {/if}
    {#if !view.you.host}
      <p class="muted one-line" data-cuts>
        {#if view.hostGone}
          {m.lobby_waiting_host()}
        {:else if commander !== undefined && (match === undefined || isMidMatch)}
          {redWords}
        {:else}
          {m.after_host_starts({ name: hostName(view) ?? m.room_nameless() })}
        {/if}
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
    display: flex;
    justify-content: center;
    gap: var(--s-3);
  }
  b {
    flex: none;
  }
</style>
