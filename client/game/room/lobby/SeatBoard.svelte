<script lang="ts">
  import type { Seat } from '#shared/engine/game/seats.ts';
  import { modeOf } from '#shared/engine/game/mode.ts';
  import Landscape from '#client/ui/board/Landscape.svelte';
  import { sidesOf } from '#client/ui/board/layout.ts';
  import { m } from '#messages';
  import { provideCast, useCast } from '#client/ui/parts/cast.ts';
  import type { RoomProps } from '../../model/room-model.svelte.ts';
  import { mayTakeSeat } from './free-seats.ts';
  import RedSeat from './RedSeat.svelte';
  import SeatTile from './SeatTile.svelte';

  /** Who sits where, laid out like the board: the generals, the valley with the red army, and the officers. */
  let { model, view }: RoomProps = $props();

  provideCast(() => view);
  const cast = useCast();

  let width = $state(0);
  let height = $state(0);

  const layout = $derived({ ...sidesOf(cast.outline, view.armies), width: width || 358, height: height || 116 });
  const bots = $derived(view.seats.filter(({ member }) => member === null).length);
  const playing = $derived(view.phase === 'playing');
  const showsRed = $derived(
    !cast.outline.noRedSeat &&
      (view.red !== null || (view.class === null && !['lesson', 'story'].includes(modeOf(view)) && !playing)),
  );
  /** The red camp and its seat are centred together, in pixels from the left. */
  const redCamp = $derived(showsRed ? Math.max(40, layout.width / 2 - 150) : layout.width / 2);
  const yourPlace = $derived.by(() => {
    if (view.you.role === 'red') return m.lobby_red_seat();
    return view.you.seat === null ? null : cast.label(view.you.seat);
  });
</script>

{#snippet row(side: readonly Seat[])}
  <ul class="equal-columns">
    {#each view.seats.filter(({ seat }) => side.includes(seat)) as seat (seat.seat)}
      <SeatTile {model} {view} {seat} />
    {/each}
  </ul>
{/snippet}

<div class="seat-board">
  <div class={['camps', { crowded: layout.width / layout.far.length < 100 }]} style:--camps={layout.far.length}>
    {@render row(layout.far)}
    <div class="valley" style:padding-left="{redCamp + 36}px" bind:clientWidth={width} bind:clientHeight={height}>
      <Landscape {layout} redAt={redCamp / layout.width} fallen={false}><g></g></Landscape>
      {#if showsRed}<RedSeat {model} {view} />{/if}
    </div>
    {@render row(layout.near)}
  </div>
  <div class="sum row-2">
    <p class="muted small" role="status">
      {#if playing || (view.class !== null && bots > 0)}
        {m.lobby_bots_play({ bots, seats: view.seats.length })}
      {:else if bots > 0}
        {m.lobby_bots_fill()}
      {:else}
        {m.lobby_full()}
      {/if}
    </p>
    {#if mayTakeSeat(cast.outline, view)}
      <button class="button primary" onclick={() => void model.arrange({ type: 'sit', seat: 'needed' })}>
        {m.lobby_any_seat()}
      </button>
    {:else if yourPlace !== null && view.class === null}
      <button
        class="button plain"
        aria-label={m.lobby_stand_from({ who: yourPlace })}
        onclick={() => void model.arrange({ type: 'stand' })}
      >
        {m.lobby_stand()}
      </button>
    {/if}
  </div>
</div>

<style>
  .seat-board {
    min-width: 0;
  }
  .camps {
    --face: 2.75rem;
    --name: var(--text-3);
    display: grid;
    grid-template-columns: minmax(calc(var(--camps) * 3.75rem), 1fr);
    /* More than five armies don't fit side by side on a phone. */
    overflow-x: auto;
  }
  .crowded {
    --face: 2.5rem;
    --name: var(--text-1);
  }
  .valley {
    position: relative;
    display: flex;
    align-items: center;
    min-height: 7.5rem;
    padding: 1.6rem var(--s-1) 2.25rem;
    overflow: hidden;
    background: radial-gradient(var(--valley) 35%, var(--valley-deep));
    forced-color-adjust: none;
  }
  .sum {
    justify-content: space-between;
    min-height: var(--touch);
  }
  .sum .button {
    flex: none;
  }
  @media (max-width: 36rem) {
    .camps {
      --face: 2.125rem;
    }
  }
  @media (min-width: 62rem) {
    .camps:not(.crowded) {
      --face: 4.5rem;
      --name: var(--text-5);
    }
    .valley {
      min-height: 13rem;
    }
  }
</style>
