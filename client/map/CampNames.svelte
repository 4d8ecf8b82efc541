<script lang="ts">
  import { type Seat } from '../../shared/game/seats.ts';
  import type { Camp } from './outlook.ts';
  import { castHere } from '../parts/cast.ts';

  /** Writes the names of an army's players under its camp, but above the picture's `bottom` edge. */
  let { camp, names, bottom }: { camp: Camp; bottom: number; names: ReadonlyMap<Seat, string> } = $props();

  const cast = castHere();

  /** A longer name would run into the next camp. */
  const LONGEST = 9;

  const own = $derived([...names].filter(([seat]) => cast.army(seat) === camp.army));

  function label(seat: Seat, full: string): string {
    const letters = [...full];
    const name = letters.length > LONGEST ? `${letters.slice(0, LONGEST - 1).join('')}…` : full;
    return cast.titled(seat, name);
  }
</script>

{#each own as [seat, name], i (seat)}
  <text x={camp.x - 12} y={Math.min(bottom - 4, camp.y + 21 + 15 * i)}>{label(seat, name)}</text>
{/each}

<style>
  text {
    fill: var(--ink);
    font-size: 13px;
    font-weight: 600;
    text-anchor: middle;
    paint-order: stroke;
    stroke: var(--paper);
    stroke-width: 4px;
    stroke-linejoin: round;
  }
</style>
