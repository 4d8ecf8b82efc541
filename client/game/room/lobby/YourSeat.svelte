<script lang="ts">
  import type { RoomView } from '../../../../shared/wire/room-view.ts';
  import { m } from '../../../platform/i18n/generated/messages.js';
  import { castHere } from '../../../ui/parts/cast.ts';
  import PlaceBadge from './PlaceBadge.svelte';

  /** Opens a guest's lobby: their place, and how to play it. */
  let { view }: { view: RoomView } = $props();

  const uid = $props.id();
  const cast = castHere();

  const place = $derived(view.you.role === 'red' ? 'red' : view.you.seat);
  const rules = $derived.by(() => {
    if (place === null) return m.lobby_watching_hint();
    if (place === 'red') return cast.redGoal();
    // A lesson teaches its own rules.
    return view.lesson === null ? cast.job?.(place) : undefined;
  });
</script>

<section class="card stack-2 pad-4" aria-labelledby={uid}>
  <div class="row-2">
    <PlaceBadge {place} />
    <h1 class="heading-5" id={uid}>
      {#if place === null}{m.lobby_you_watch()}
      {:else}{m.lobby_you_are({ who: place === 'red' ? m.lobby_red_seat() : cast.seat(place) })}{/if}
    </h1>
  </div>
  {#if rules}<p>{rules}</p>{/if}
</section>
