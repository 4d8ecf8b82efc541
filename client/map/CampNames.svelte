<script lang="ts">
  import { type Seat } from '../../shared/game/seats.ts';
  import type { Camp } from './outlook.ts';
  import { castHere } from '../parts/cast.ts';

  /** Writes the names of an army's players under its camp, but above the picture's `bottom` edge. */
  interface Props {
    camp: Camp;
    names: ReadonlyMap<Seat, string>;
    bottom: number;
    /** The width that each camp has to itself. */
    room: number;
  }
  let { camp, names, bottom, room }: Props = $props();

  const cast = castHere();

  /** A longer name would run into the next camp. */
  const LONGEST = 9;
  /** With less room than this, a name goes without its title. */
  const ROOM_FOR_TITLE = 170;
  const CHARACTER_WIDTH = 12;

  const own = $derived([...names].filter(([seat]) => cast.army(seat) === camp.army));

  function label(seat: Seat, full: string): string {
    const letters = [...full];
    const longest = Math.min(LONGEST, Math.floor(room / CHARACTER_WIDTH));
    const name = letters.length > longest ? `${letters.slice(0, longest - 1).join('')}…` : full;
    return room < ROOM_FOR_TITLE ? name : cast.titled(seat, name);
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
