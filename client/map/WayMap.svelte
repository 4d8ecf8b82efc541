<script lang="ts">
  import { type Seat } from '../../shared/game/seats.ts';
  import Camp from '../board/Camp.svelte';
  import { alongTheWay, campsAround } from './camps.ts';
  import Hill from '../board/Hill.svelte';
  import type { Point } from '../board/hill.ts';
  import Messenger from '../board/Messenger.svelte';
  import RedCamp from '../board/RedCamp.svelte';
  import type { Way } from './messengers.ts';
  import { castHere } from '../parts/cast.ts';

  /** The valley with all camps around it. `red`: seen from the red camp in its middle. `down`: the raided seats. */
  let {
    armies,
    ways,
    label,
    red = false,
    down = [],
  }: { armies: number; ways: readonly Way[]; label: string; red?: boolean; down?: readonly Seat[] } = $props();

  const cast = castHere();

  const FRAME = { width: 720, height: 440 };

  const sites = $derived(campsAround(armies, FRAME, cast.army('P1') === 0));

  const site = (seat: Seat): Point => sites.find(({ army }) => army === cast.army(seat)) ?? { x: 0, y: 0 };
</script>

<svg class="map" viewBox="0 0 {FRAME.width} {FRAME.height}" role="img" aria-label={label}>
  <rect class="valley" width={FRAME.width} height={FRAME.height} />
  {#each sites as { army, corners } (army)}<Hill {corners} seed={army * 14 - 7} />{/each}
  {#if red}<RedCamp x={FRAME.width / 2} y={FRAME.height / 2} label="" />{/if}
  {#each sites as { army, x, y } (army)}<Camp {army} {x} {y} />{/each}
  {#each down as seat (seat)}
    {@const { x, y } = site(seat)}
    <path class="raided" d="M{x - 50} {y - 40}l40 44m0 -44l-40 44" />
  {/each}
  {#each ways as { key, from, to, progress, held } (key)}
    {@const { x, y } = alongTheWay(site(from), site(to), progress)}
    <Messenger army={cast.army(from)} {x} {y} />
    {#if held}<circle class="held" cx={x} cy={y} r="22" />{/if}
  {/each}
</svg>

<style>
  .raided {
    fill: none;
    stroke: var(--violation);
    stroke-width: 6;
    stroke-linecap: round;
  }
  .map {
    display: block;
    width: 100%;
    height: auto;
    border-radius: var(--r-paper);
  }
  .valley {
    fill: var(--valley);
  }
  .held {
    fill: none;
    stroke: var(--lantern);
    stroke-width: 2.5;
    stroke-dasharray: 6 5;
  }
</style>
