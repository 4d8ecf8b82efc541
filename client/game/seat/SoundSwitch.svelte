<script lang="ts">
  import type { RoomView } from '#shared/wire/room-view.ts';
  import { m } from '#messages';
  import Icon from '../../ui/parts/Icon.svelte';
  import { soundSettingIn } from './sound.svelte.ts';

  let { view }: { view: RoomView | null } = $props();

  const sound = $derived(soundSettingIn(view));
</script>

{#if sound !== null}
  <button class={['button', sound.on && 'primary']} aria-pressed={sound.on} onclick={() => sound.switch()}>
    <Icon name={sound.on ? 'sound' : 'muted'} />{m.sound_switch()}
  </button>
{/if}
