<script lang="ts">
  import { m } from '#messages';
  import LeaveButton from '../../seat/LeaveButton.svelte';
  import type { RoomProps } from '../../model/room-model.svelte.ts';
  import { hostName } from '../../model/room-view.ts';

  let { model, view }: RoomProps = $props();
</script>

<div class="spread wrap-2">
  <p class="heading-3 breaks" style:flex="1">
    {view.hostGone ? m.lobby_waiting_host() : m.lobby_waiting({ name: hostName(view) ?? m.room_nameless() })}
  </p>
  <LeaveButton {model} code={view.code} />
</div>
