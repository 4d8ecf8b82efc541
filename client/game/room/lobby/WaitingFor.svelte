<script lang="ts">
  import type { RoomView } from '../../../../shared/wire/room-view.ts';
  import { m } from '../../../platform/i18n/generated/messages.js';
  import LeaveButton from '../LeaveButton.svelte';
  import type { RoomModel } from '../../model/room-model.svelte.ts';
  import { hostName } from '../../model/room-view.ts';

  let { model, view }: { model: RoomModel; view: RoomView } = $props();
</script>

<div class="spread wrap-2">
  <p class="heading-3 breaks">
    {view.hostGone ? m.lobby_waiting_host() : m.lobby_waiting({ name: hostName(view) ?? m.room_nameless() })}
  </p>
  <LeaveButton {model} code={view.code} />
</div>

<style>
  p {
    flex: 1;
  }
</style>
