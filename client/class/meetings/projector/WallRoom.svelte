<script lang="ts">
  import { isAcceptor, proposersOf } from '#shared/engine/game/seats.ts';
  import type { SeatView } from '#shared/wire/room-view.ts';
  import SetScore from '#client/game/seat/SetScore.svelte';
  import { m } from '#messages';
  import Aftermath from '#client/ui/board/aftermath/Aftermath.svelte';
  import Landscape from '#client/ui/board/Landscape.svelte';
  import Badge from '#client/ui/parts/Badge.svelte';
  import type { RosterNames } from '../../people/roster-names.ts';
  import type { RoomCardModel } from '../rooms/room-card-model.svelte.ts';
  import { battleOnWall } from './wall-battle.ts';
  import WallName from './WallName.svelte';

  /** A room on the projector: its set of battles, its players, the current battle, and its result once that is over. */
  interface Props {
    card: RoomCardModel;
    names: RosterNames;
    /** The size of its heading, in pixels. */
    size: number;
    showsNames: boolean;
  }
  let { card, names, size, showsNames }: Props = $props();

  /** The valley's height before scaling. */
  const HEIGHT = 200;

  let width = $state(0);
  let height = $state(0);

  const { title, set, dawn } = $derived(battleOnWall(card));
  const seats = $derived(card.model.view?.seats ?? []);
  const armies = $derived(card.model.view?.armies ?? 0);
  const zoom = $derived(height / HEIGHT);
  const layout = $derived({
    far: [],
    near: proposersOf(armies),
    width: width / zoom,
    height: height / zoom,
    gutter: 0,
  });
</script>

{#snippet camps(row: readonly SeatView[])}
  {#if showsNames && dawn === null}
    <p class="camps equal-columns">
      {#each row as { seat, member, name } (seat)}
        <span>
          <Badge {seat} />
          {#if member !== null}
            <WallName
              name={names.get(name) ?? name}
              width={(width - 0.4 * size) / row.length - 1.1 * size}
              height={1.2 * size}
              most={0.7 * size}
            />
          {/if}
        </span>
      {/each}
    </p>
  {/if}
{/snippet}

<div class="room">
  <header class="spread">
    <h2>{m.board_room(card)}</h2>
    {#if set !== null}<SetScore {set} isPlaying={card.model.view?.phase === 'playing'} isBare />{/if}
  </header>
  {@render camps(seats.filter(({ seat }) => isAcceptor(seat)))}
  {#if dawn === null}
    <div class="valley" bind:clientWidth={width} bind:clientHeight={height}>
      {#if height > 0}
        <div class="scene" style:transform="scale({zoom})">
          <Landscape {layout} redAt={0.5} fallen={false}><g></g></Landscape>
        </div>
      {/if}
      <p class="title">{title}</p>
    </div>
  {:else}
    <div class="picture">
      <Aftermath winner={dawn.battle.won ? 'blue' : 'red'} armies={dawn.battle.orders} showsHours={false} />
    </div>
  {/if}
  {@render camps(seats.filter(({ seat }) => !isAcceptor(seat)))}
  {#if dawn !== null}<p class={['result', { 'fault-text': !dawn.battle.won }]}>{dawn.words}</p>{/if}
</div>

<style>
  .room {
    display: flex;
    flex-direction: column;
    border-radius: 0.3em;
    background: var(--paper);
    color: var(--ink);
    contain: strict;
  }
  header,
  .result {
    padding: 0.1em 0.35em;
  }
  h2,
  .title,
  .result {
    font: 600 1em / 1.25 var(--font-display);
    white-space: nowrap;
  }
  .camps {
    height: 1.25em;
    padding: 0 0.2em;
  }
  .camps span {
    display: flex;
    align-items: center;
    justify-content: center;
    gap: 0.08em;
  }
  .camps :global(.badge) {
    width: 0.65em;
    height: 0.65em;
    font-size: inherit;
  }
  .valley {
    position: relative;
    display: grid;
    flex: 1;
    grid-template-rows: 1fr auto 3fr;
    justify-content: center;
    background: var(--valley);
    contain: strict;
  }
  .picture {
    display: grid;
    flex: 1;
  }
  .scene {
    position: absolute;
    transform-origin: 0 0;
  }
  .title {
    position: relative;
    grid-row: 2;
    text-shadow: 0 0 0.3em var(--valley);
    color: var(--on-valley);
    font-size: 0.9em;
  }
</style>
