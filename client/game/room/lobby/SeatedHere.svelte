<script lang="ts">
  import type { RoomView } from '#shared/wire/room-view.ts';
  import { m } from '#messages';
  import SeatName from '#client/ui/parts/SeatName.svelte';

  /** Shown in a class's room between games: the student's seat, named as on the wall, and what comes next. */
  interface Props {
    view: RoomView;
    /** The room's number in its class. Null if another component shows it. */
    number?: number | null;
    more?: boolean;
  }
  let { view, number = null, more = true }: Props = $props();

  const { seat, role } = $derived(view.you);
</script>

<div class="card stack-2 pad-4">
  {#if number === null}
    <p class="eyebrow">{m.class_your_place()}</p>
  {:else}
    <h1 class="heading-6">
      {m.class_room_number({ number })}
    </h1>
  {/if}
  <p class="heading-6 line-2">
    {#if seat !== null}
      <SeatName who={seat} />
      {#if role === 'partner'}<span class="chip">{m.class_place_partner()}</span>{/if}
    {:else if role === 'red'}
      {m.class_place_red()}
    {:else}
      {m.class_place_watcher()}
    {/if}
  </p>
  {#if typeof view.mission?.nextIn !== 'number'}
    <p class="muted">
      {#if view.phase !== 'over'}
        {m.class_next_first()}
      {:else if more}
        {m.class_next_round()}
      {:else}
        {m.class_next_none()}
      {/if}
    </p>
  {/if}
</div>
