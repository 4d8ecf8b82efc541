<script lang="ts">
  import { untrack, type Snippet } from 'svelte';
  import { NEXT_GAME_NOTICE_MS } from '#shared/engine/room/battle.ts';
  import Dialog from '#client/ui/parts/Dialog.svelte';
  import { PolledValue } from '#client/ui/parts/ticking.svelte.ts';
  import type { RoomProps } from '../../model/room-model.svelte.ts';
  import StartGameButton from './StartGameButton.svelte';

  /** The next game and its seats, over a battle's ending. It closes when that game is about to start, to uncover the countdown. */
  interface Props extends RoomProps {
    title: string;
    onclose: () => void;
    children: Snippet;
  }
  let { model, view, title, onclose, children }: Props = $props();

  const left = new PolledValue(() => (model.nextAt ?? Infinity) - performance.now());
  const hasPressedStart = $derived(model.pending.some(({ command }) => command.type === 'start'));
  const isStarting = $derived(hasPressedStart || left.now <= NEXT_GAME_NOTICE_MS);
  const wasStarting = untrack(() => isStarting);

  $effect(() => {
    if (isStarting && !wasStarting) onclose();
  });
</script>

<Dialog {title} roomy {onclose}>
  {@render children()}
  {#if view.you.host && view.class === null}
    <div class="dialog-foot ruled"><StartGameButton {model} {view} main={false} /></div>
  {/if}
</Dialog>

<style>
  /* The seats have layers of their own, and scroll beneath it. */
  div {
    z-index: 2;
  }
</style>
