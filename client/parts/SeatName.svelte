<script lang="ts">
  import { type Seat } from '../../shared/game/seats.ts';
  import Emblem from './Emblem.svelte';
  import { castHere } from './cast.ts';

  /** A seat as the game shows it, or a whole army. */
  let { who }: { who: Seat | `army ${number}` } = $props();

  const cast = castHere();

  const army = $derived(who.startsWith('army ') ? Number(who.slice(5)) : cast.army(who as Seat));
</script>

<span class="seat"><Emblem {army} /><b class="bold">{cast.label(who)}</b></span>

<style>
  .seat {
    display: inline-flex;
    align-items: center;
    gap: 0.35rem;
    white-space: nowrap;
  }
  .seat :global(.emblem) {
    width: 1.25rem;
    height: 1.25rem;
  }
</style>
