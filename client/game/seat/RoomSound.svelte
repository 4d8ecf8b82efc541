<script lang="ts">
  import type { RoomView } from '#shared/wire/room-view.ts';
  import { untrack } from 'svelte';
  import { soundSettingIn } from './sound.svelte.ts';

  /** Unlocks audio as early as the lobby, and plays a chime when a game that this page has seen reaches dawn. */
  let { view }: { view: RoomView | null } = $props();

  const sound = $derived(soundSettingIn(view));
  const phase = $derived(view?.phase);
  let before: typeof phase;

  $effect(() => sound?.unlock());
  $effect(() => {
    if (before === 'playing' && phase === 'over') untrack(() => sound?.ring('dawn'));
    before = phase;
  });
</script>

<svelte:document onclick={() => sound?.unlock()} />
