<script lang="ts">
  import { m } from '#messages';
  import Icon from '../../ui/parts/Icon.svelte';
  import type { RoomModel } from '../model/room-model.svelte.ts';

  let { model, isReady }: { model: RoomModel; isReady: boolean } = $props();

  /** Ignores the second tap of a double tap, which would undo Ready. */
  function toggle({ detail }: MouseEvent): void {
    if (detail <= 1) void model.arrange({ type: 'ready', on: !isReady });
  }
</script>

<button class={['button main-button', { primary: !isReady }]} aria-pressed={isReady} onclick={toggle}>
  <Icon name={isReady ? 'check' : 'duel'} />{m.campaign_ready()}
</button>
