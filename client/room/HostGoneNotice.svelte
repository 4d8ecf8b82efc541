<script lang="ts" module>
  import type { RoomView } from '../../shared/wire/room-view.ts';
  import { m } from '../i18n/generated/messages.js';
  import type { RoomModel } from '../play/room-model.svelte.ts';
  import Notice from './Notice.svelte';

  export function hostName({ seats, red, watchers, host }: RoomView): string {
    return [...seats, red, ...watchers].find((one) => one?.member === host)?.name ?? m.room_nameless();
  }
</script>

<script lang="ts">
  let { model, view }: { model: RoomModel; view: RoomView } = $props();

  /** A running night ends by itself, so its players aren't interrupted. */
  const needsHost = $derived(view.phase !== 'playing' || view.campaign === null || view.game?.running === false);
</script>

{#if view.hostGone && needsHost}
  <Notice icon="host">
    {m.room_host_gone({ name: hostName(view) })}
    {#snippet action()}
      <button class="button primary" onclick={() => void model.arrange({ type: 'take-over' })}>
        {m.room_take_over()}
      </button>
    {/snippet}
  </Notice>
{/if}
