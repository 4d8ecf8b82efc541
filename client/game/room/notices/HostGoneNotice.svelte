<script lang="ts">
  import type { RoomView } from '../../../../shared/wire/room-view.ts';
  import { m } from '../../../platform/i18n/generated/messages.js';
  import type { RoomModel } from '../../model/room-model.svelte.ts';
  import { hostName } from '../../model/room-view.ts';
  import Notice from './Notice.svelte';

  let { model, view }: { model: RoomModel; view: RoomView } = $props();

  /** A running night ends by itself, so its players aren't interrupted. */
  const needsHost = $derived(view.phase !== 'playing' || view.campaign === null || view.game?.running === false);
</script>

{#if view.hostGone && needsHost}
  <Notice icon="host">
    {m.room_host_gone({ name: hostName(view) ?? m.room_nameless() })}
    {#snippet action()}
      <button class="button primary" onclick={() => void model.arrange({ type: 'take-over' })}>
        {m.room_take_over()}
      </button>
    {/snippet}
  </Notice>
{/if}
