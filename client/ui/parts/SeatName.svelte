<script lang="ts">
  import { type Seat } from '#shared/engine/game/seats.ts';
  import Badge from './Badge.svelte';
  import Emblem from './Emblem.svelte';
  import { useCast } from './cast.ts';

  let { who }: { who: Seat | `army ${number}` } = $props();

  const cast = useCast();
</script>

<span class="seat">
  {#if who.startsWith('army ')}<Emblem army={Number(who.slice(5))} />{:else}<Badge seat={who as Seat} />{/if}<b
    class="bold"
  >
    {cast.label(who)}
  </b>
</span>

<style>
  .seat {
    display: inline-flex;
    align-items: center;
    gap: 0.35rem;
    white-space: nowrap;
  }
  .seat :global(svg) {
    width: 1.5rem;
    height: 1.5rem;
  }
</style>
