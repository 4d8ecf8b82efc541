<script lang="ts">
  import type { Snippet } from 'svelte';
  import { m } from '#messages';
  import OpenLetter from '#client/ui/board/OpenLetter.svelte';
  import type { PlayerGame } from '../player-game.ts';
  import { announcementsTo } from './letters.ts';

  /** The latest announcement that has reached a seat, as an open letter. Until there is one, it shows its `children`. */
  let { play, children }: { play: PlayerGame; children?: Snippet } = $props();

  const told = $derived(announcementsTo(play.view).at(-1)?.letter);
</script>

{#if told === undefined}
  {@render children?.()}
{:else}
  {#key told.id}<OpenLetter from={told.from} kind={m.face_announce()} words={m.letter_announce_means(told)} />{/key}
{/if}
