<script lang="ts">
  import type { Seat } from '#shared/engine/game/seats.ts';
  import { useCast } from '../parts/cast.ts';
  import { attackWaves, type DawnBattle } from './battle.ts';
  import Camp from './Camp.svelte';
  import Charge from './Charge.svelte';
  import Hill from './Hill.svelte';
  import { pineWoodPath, type Point } from './hill.ts';
  import RedCamp from './RedCamp.svelte';
  import Troops from './Troops.svelte';

  /** The map on which a battle is fought: each army on its own hill, around the red camp. It fills its container. */
  interface Props {
    battle: DawnBattle;
    /** The wave of the attack that is under way, counted from 0. Without it, all the armies set out at once. */
    wave?: number | undefined;
    charging: boolean;
    /** Dawn hasn't come, so the sky shows no result. */
    isNight?: boolean;
  }
  let { battle, wave, charging, isNight = false }: Props = $props();

  /** Soldiers are drawn this much larger than the map. */
  const ZOOM = 1.9;
  /** Where the woods stand, as fractions of the map from its middle. */
  const WOODS = [
    [-0.4, 0.08],
    [0.42, 0.14],
    [0.02, -0.3],
    [-0.3, 0.24],
    [0.33, 0.02],
  ] as const;

  const cast = useCast();

  let width = $state(0);
  let height = $state(0);

  const scale = $derived(Math.min(Math.sqrt(width * height) / 810, width / 640, height / 640));
  /** The map's half width and half height. Its origin is the red camp. */
  const right = $derived(width / scale / 2);
  const bottom = $derived(height / scale / 2);
  const armies = $derived(battle.orders.length);

  /** The hills run clockwise along the map's edge, with the last army's at the bottom. With three armies, two are in corners. */
  const hills = $derived(
    Array.from({ length: armies }, (_, i) => {
      const degrees = (armies === 3 ? [225, 315, 90][i] : undefined) ?? 90 + (360 * (i + 1)) / armies;
      const x = Math.cos((degrees * Math.PI) / 180);
      const y = Math.sin((degrees * Math.PI) / 180);
      const edge = Math.max(Math.abs(x), Math.abs(y));
      const camp = { x: (x / edge) * (right - 78), y: (y / edge) * (bottom - 72) };
      const way = Math.hypot(camp.x, camp.y);
      const out = { x: camp.x / way, y: camp.y / way };
      const point = (ahead: number, aside: number): Point => ({
        x: camp.x + out.x * ahead - out.y * aside,
        y: camp.y + out.y * ahead + out.x * aside,
      });
      const deep = Math.min(150, way / 2.6);
      const broad = armies > 3 ? 170 : 290;
      const corners = Array.from({ length: 12 }, (__, k) => {
        const turn = (k * Math.PI) / 6;
        const wobble = 1 + 0.1 * Math.sin(2.2 * k + 2 * i);
        return point(90 + (deep + 90) * wobble * Math.cos(turn), broad * wobble * Math.sin(turn));
      });
      return { camp, corners, gate: point(-0.5 * deep, 0) };
    }),
  );

  const field = $derived({
    red: { x: 0, y: 0 },
    gateOf(seat: Seat): Point {
      const { x = 0, y = 0 } = hills[cast.army(seat) - 1]?.gate ?? {};
      return { x: x / ZOOM, y: y / ZOOM };
    },
    palisade: 44,
    // The rays are part of the sky here, so that they stay behind the hills.
    horizon: 0,
    size: armies > 3 ? 0.7 : 0.88,
  });

  const waves = $derived(wave === undefined ? [attackWaves(battle).flat()] : attackWaves(battle));
  const current = $derived(wave ?? 0);
  const isOver = $derived(!isNight && !charging && current >= waves.length - 1);
  const waiting = $derived(
    battle.orders.filter((one) => !waves.slice(0, current + 1).some((some) => some.includes(one))),
  );
</script>

<div
  class={['battlefield', isOver && (battle.won ? 'won' : 'lost')]}
  bind:clientWidth={width}
  bind:clientHeight={height}
>
  {#if scale > 0}
    {const viewBox = $derived(`${-right} ${-bottom} ${2 * right} ${2 * bottom}`)}
    {const river = $derived(`M${-right - 9} 20Q${-right / 2} -20 -150 70T90 120T${right + 9} 40`)}
    <svg class="map" {viewBox} aria-hidden="true">
      <path class="bank" d={river} />
      <path class="river" d={river} />
      {#each WOODS as [x, y], i (x)}
        <path class="wood" d={pineWoodPath({ x: 2 * x * right, y: 2 * y * bottom }, 12, i)} />
      {/each}
      {#each hills as { corners, camp }, i (i)}
        <Hill {corners} seed={7 + 14 * i} />
        <g transform="translate({camp.x + 12} {camp.y + 30}) scale(1.1)"><Camp army={i + 1} x={0} y={0} edged /></g>
      {/each}
    </svg>
    <svg {viewBox} aria-hidden="true">
      <g transform="scale(1.6)">
        <RedCamp x={0} y={0} label="" fallen={isOver && battle.won} triumphant={isOver && !battle.won} />
      </g>
      <g transform="scale({ZOOM})">
        {#each waiting as { seat, hour } (seat)}
          {const { x, y } = $derived(field.gateOf(seat))}
          <g transform="translate({x} {y}) scale({field.size})">
            <Troops army={cast.army(seat)} turned={x > 0} massed {hour} />
          </g>
        {/each}
        {#each waves.slice(0, current + 1) as orders, i (i)}
          <Charge battle={{ won: battle.won, orders }} {field} charging={charging && i === current} massed {isOver} />
        {/each}
      </g>
    </svg>
  {/if}
</div>

<style>
  div {
    position: relative;
    height: 100%;
    background: radial-gradient(var(--valley) 35%, var(--valley-deep));
    contain: strict;
    forced-color-adjust: none;
  }
  /* After a victory the valley is lit by the sunrise, and otherwise by fires. */
  div::before {
    content: '';
    position: absolute;
    inset: 0;
    opacity: 0;
    transition: opacity calc(2 * var(--t-mark));
  }
  .won::before {
    background:
      radial-gradient(closest-side, #fbe3b0 15%, transparent 60%),
      repeating-conic-gradient(rgb(255 247 224 / 0.4) 0 12deg, transparent 0 24deg),
      radial-gradient(#f4cf7c 15%, #e2a874 45%, #94798f 80%, #55628c);
    opacity: 1;
  }
  .lost::before {
    background: radial-gradient(#6b2f3a, #3a2a44 45%, var(--valley-deep));
    opacity: 1;
  }
  svg {
    position: absolute;
    inset: 0;
    width: 100%;
    height: 100%;
  }
  /* A compositing layer of its own, so that the hills' hatching isn't repainted whenever a soldier moves. */
  .map {
    will-change: opacity;
  }
  .wood {
    fill: var(--valley-line);
    fill-opacity: 0.75;
  }
  .bank,
  .river {
    fill: none;
    stroke: var(--valley-line);
    stroke-width: 8;
    opacity: 0.6;
  }
  .river {
    stroke: var(--valley-deep);
    stroke-width: 4.5;
  }
</style>
