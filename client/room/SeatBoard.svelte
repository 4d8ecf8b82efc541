<script lang="ts">
  import { seatingFor } from '../../shared/room/seating.ts';
  import type { RoomView } from '../../shared/wire/room-view.ts';
  import { m } from '../i18n/generated/messages.js';
  import Emblem from '../parts/Emblem.svelte';
  import type { RoomModel } from '../play/room-model.svelte.ts';
  import SeatRow from './SeatRow.svelte';
  import { provideCast } from '../parts/cast.ts';
  import { castOf } from '../protocols.ts';

  let { model, view }: { model: RoomModel; view: RoomView } = $props();

  const free = $derived(view.seats.filter(({ member, bot }) => member === null && !bot).length);
  const bots = $derived(view.seats.filter(({ member }) => member === null).length);
  const playing = $derived(view.phase === 'playing');
  const taken = $derived(view.seats.length + (view.red === null ? 0 : 1));
  /** Some protocols make another place when every seat has a player. */
  const grows = $derived(
    bots === 0 &&
      view.lesson === null &&
      view.you.role !== 'red' &&
      (seatingFor(view, taken + 1)?.places.length ?? 0) > taken,
  );
  /** During a game the host sees too much to take a seat. In a class, students cannot choose their seats. */
  const mayChoose = $derived(
    view.class === null && view.you.seat === null && (playing ? !view.you.host && bots > 0 : free > 0 || grows),
  );
  const cast = $derived(castOf(view));
  const camps = $derived([...new Set(view.seats.map(({ seat }) => cast.army(seat)))]);

  provideCast(() => view);
</script>

<p class="sum muted spread" role="status">
  <span>
    {#if playing || (view.class !== null && bots > 0)}{m.lobby_bots_play({ bots, seats: view.seats.length })}
    {:else if free === 0}{m.lobby_full()}
    {:else}{m.lobby_free({ free, seats: view.seats.length })}{/if}
  </span>
  {#if mayChoose}
    <button class="button primary" onclick={() => void model.arrange({ type: 'sit', seat: 'any' })}>
      {m.lobby_any_seat()}
    </button>
  {/if}
</p>
<ul class="armies stack-4">
  {#each camps as army (army)}
    <li class="card a{army}">
      <h3 class="heading-4 row-2"><Emblem {army} />{army === 0 ? m.lobby_headquarters() : m.seat_army({ army })}</h3>
      <ul>
        {#each view.seats.filter(({ seat }) => cast.army(seat) === army) as seat (seat.seat)}
          <SeatRow {model} {view} {seat} />
        {/each}
      </ul>
    </li>
  {/each}
</ul>

<style>
  .sum {
    gap: var(--s-2) var(--s-4);
    min-height: var(--touch);
  }
  .armies {
    grid-template-columns: repeat(auto-fit, minmax(min(100%, 15rem), 1fr));
  }
  .armies > li {
    padding: var(--s-3) var(--s-4) var(--s-2);
    border-top: 4px solid currentColor;
  }
  h3 :global(.emblem) {
    width: 1.75rem;
    height: 1.75rem;
  }
</style>
