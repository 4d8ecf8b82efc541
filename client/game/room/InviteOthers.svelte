<script lang="ts">
  import { protocolIn } from '#shared/engine/game/protocol-id.ts';
  import { storySettings } from '#shared/engine/room/battle.ts';
  import { goToRoom } from '../../platform/browser/navigation.ts';
  import { m } from '#messages';
  import { openFork, type ForkReply } from '../../platform/net/fork-game.ts';
  import { openRoom } from '../../platform/net/open-room.ts';
  import SureButton from '../../ui/parts/SureButton.svelte';
  import type { RoomProps } from '../model/room-model.svelte.ts';
  import { offeredProtocols } from '../../protocol.ts';
  import { refusalWords } from '../../ui/words/refusals.ts';
  import { sentenceGap } from '../../ui/words/text.ts';

  /** Takes a solo game to the server, so that others can join. A scene of the story starts again there, and keeps its plot. */
  let { model, view }: RoomProps = $props();

  const uid = $props.id();
  const protocols = offeredProtocols();
  const { full, outline } = $derived(protocolIn(protocols, view));
  $effect(() => full.prefetch());

  /** A lesson that tells part of the story has the same id as its scene. */
  const scene = $derived(
    view.story ?? outline.story?.scenes.find((id) => id === view.lesson?.id && view.lesson.own === null),
  );

  let opening = $state(false);
  let error = $state<string | null>(null);

  async function openOnServer(name: string): Promise<ForkReply> {
    if (scene !== undefined) return openRoom(name, storySettings(outline, scene));
    const record = await model.record();
    return record.ok ? openFork({ name, seat: view.you.seat, text: record.text }, true) : record;
  }

  async function invite(): Promise<void> {
    if (opening) return;
    opening = true;
    error = null;
    const reply = await openOnServer(view.you.name ?? m.home_player());
    opening = false;
    if (reply.ok) await goToRoom(reply.code);
    else error = refusalWords(reply);
  }
</script>

{#if full.value?.forking !== undefined}
  {const losesTask = $derived(view.lesson !== null && scene === undefined)}
  <div class="stack-1">
    <p>
      {#if losesTask}
        <SureButton sure={m.alone_others_sure()} describedby={uid} onsure={() => void invite()}>
          {m.alone_others()}
        </SureButton>
      {:else}
        <button class="button" aria-disabled={opening} onclick={() => void invite()}>
          {scene === undefined ? m.alone_others() : m.alone_scene()}
        </button>
      {/if}
    </p>
    <p class="small quiet" id={uid}>
      {scene === undefined ? m.alone_others_hint() : m.alone_scene_hint()}{sentenceGap()}{#if losesTask}
        <b>
          {m.alone_others_task()}
        </b>
      {/if}
    </p>
    <p class="no-gap" role="status">
      {#if opening}{m.home_opening()}{:else if error !== null}<span class="fault-text">{error}</span>{/if}
    </p>
  </div>
{/if}
