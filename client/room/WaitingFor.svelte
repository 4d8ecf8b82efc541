<script lang="ts">
  import type { RoomView } from '../../shared/wire/room-view.ts';
  import { m } from '../i18n/generated/messages.js';
  import LeaveButton from './LeaveButton.svelte';
  import type { RoomModel } from '../play/room-model.svelte.ts';

  let { model, view }: { model: RoomModel; view: RoomView } = $props();

  const host = $derived([...view.seats, view.red, ...view.watchers].find((one) => one?.member === view.host));
</script>

<div class="waiting">
  <p class="item-title breaks">{m.lobby_waiting({ name: host?.name ?? m.room_nameless() })}</p>
  <LeaveButton {model} code={view.code} />
</div>

<style>
  .waiting {
    display: flex;
    align-items: center;
    justify-content: space-between;
    gap: var(--s-3);
  }
  .waiting :global(.button) {
    flex: none;
  }
</style>
