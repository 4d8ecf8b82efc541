<script lang="ts">
  import { armyOf, type Seat } from '../../shared/game/seats.ts';
  import Camp from './Camp.svelte';
  import { alongTheWay, campsAround } from './camps.ts';
  import Hill from './Hill.svelte';
  import type { Point } from './hill.ts';
  import Messenger from './Messenger.svelte';
  import RedCamp from './RedCamp.svelte';
  import type { Way } from './messengers.ts';

  /** The valley with all camps around it. `red`: seen from the red camp in its middle. */
  let {
    armies,
    ways,
    label,
    red = false,
  }: { armies: number; ways: readonly Way[]; label: string; red?: boolean } = $props();

  const FRAME = { width: 720, height: 440 };

  const sites = $derived(campsAround(armies, FRAME));

  const site = (seat: Seat): Point => sites.find(({ army }) => army === armyOf(seat)) ?? { x: 0, y: 0 };
</script>

<svg class="map" viewBox="0 0 {FRAME.width} {FRAME.height}" role="img" aria-label={label}>
  <rect class="valley" width={FRAME.width} height={FRAME.height} />
  {#each sites as { army, corners } (army)}<Hill {corners} seed={army * 14 - 7} />{/each}
  {#if red}<RedCamp x={FRAME.width / 2} y={FRAME.height / 2} label="" />{/if}
  {#each sites as { army, x, y } (army)}<Camp {army} {x} {y} />{/each}
  {#each ways as { key, from, to, progress, held } (key)}
    {@const { x, y } = alongTheWay(site(from), site(to), progress)}
    <Messenger army={armyOf(from)} {x} {y} />
    {#if held}<circle class="held" cx={x} cy={y} r="22" />{/if}
  {/each}
</svg>

<style>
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
