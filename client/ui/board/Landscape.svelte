<script lang="ts">
  import type { Snippet } from 'svelte';
  import { m } from '#messages';
  import { useCast, useIsPlain } from '../parts/cast.ts';
  import Camp from './Camp.svelte';
  import Hill from './Hill.svelte';
  import { pineWoodPath, type Point } from './hill.ts';
  import { valleyFloorOf, gateOf, hillDepthOf, type Layout } from './layout.ts';
  import RedCamp from './RedCamp.svelte';

  interface Props {
    layout: Layout;
    redAt: number;
    fallen: boolean;
    /** Drawn on the valley's floor. */
    children: Snippet;
  }
  let { layout, redAt, fallen, children }: Props = $props();

  /** How far a camp's hill reaches, in the units in which hachures and flags are drawn. */
  const DEPTH = 84;
  /** How far a hill's outline runs outside the picture. */
  const OUTSIDE = 90;
  const WOODS = [
    [0.04, 0.3],
    [0.33, 0.33],
    [0.1, 0.72],
    [0.72, 0.26],
    [0.95, 0.64],
  ] as const;

  const uid = $props.id();
  const cast = useCast();
  const isPlain = useIsPlain();

  // Separate derived values, so that the hills are redrawn only when their shape changes.
  const width = $derived(layout.width);
  const height = $derived(layout.height);
  const farCamps = $derived(layout.far.length);
  const ridge = $derived(hillDepthOf(layout));
  /** The number of near hills to draw: none if the table fills the valley, and otherwise one even without a camp. */
  const nearCamps = $derived(
    (layout.foot ?? 0) > height - 1.6 * ridge + 2 ? 0 : Math.max(layout.near.length, layout.gutter ? 1 : 0),
  );
  const gutter = $derived(layout.gutter ?? 0);
  const floor = $derived(valleyFloorOf(layout));
  const isLabelled = $derived(layout.grand === true && height >= 280 && gutter === 0);
  const scale = $derived(ridge / DEPTH);

  /** The outline of a range along the top edge, clockwise. It has a spur for each camp. */
  function rangeOf(camps: number, inset: number): readonly Point[] {
    const long = width / scale;
    const steps = 2 * camps * Math.max(2, Math.round(long / camps / 260));
    const foot = Array.from({ length: steps + 1 }, (_, i) => ({
      x: long * (1 - i / steps),
      y:
        DEPTH * (0.74 - 0.28 * Math.cos((2 * Math.PI * camps * i) / steps / (1 - inset / width))) +
        6 * Math.sin(2.3 * i),
    }));
    const left = -OUTSIDE;
    const right = long + OUTSIDE;
    return [
      { x: left, y: -OUTSIDE },
      { x: right, y: -OUTSIDE },
      { x: right, y: DEPTH / 2 },
      ...foot,
      { x: left, y: DEPTH / 2 },
    ];
  }
  const down = (y: number): number => floor.y + (y - 0.5) * floor.depth;
  const river = $derived(
    `M-9 ${down(0.56)}Q${width * 0.14} ${down(0.52)} ${width * 0.3} ${down(0.6)}T${width * 0.66} ${down(0.62)}T${width + 9} ${down(0.5)}`,
  );
</script>

{#snippet hills(camps: number, seed: number, inset: number)}
  <Hill corners={rangeOf(camps, inset)} {seed} low />
  <rect y="-2" width={width / scale} height={DEPTH * 0.42} fill="url(#{uid})" />
{/snippet}

<svg {width} {height} aria-hidden="true">
  <!-- The hachures fade into the paper on which the camps are written. -->
  <linearGradient id={uid} x2="0" y2="1">
    <stop offset="0.1" />
    <stop offset="1" stop-opacity="0" />
  </linearGradient>
  <clipPath id="{uid}-floor"><rect y={layout.foot ?? 0} {width} {height} /></clipPath>
  {#if floor.zoom > 0}
    <g class="floor" clip-path="url(#{uid}-floor)">
      <path class="bank" d={river} />
      <path class="river" d={river} />
      {#each WOODS as [x, y], i (x)}
        {const size = $derived(Math.min(1, 1.6 * scale) * floor.zoom)}
        <path
          class="wood"
          transform="scale({size})"
          d={pineWoodPath({ x: (x * width) / size, y: down(y) / size }, layout.grand ? 19 : 5, i)}
        />
      {/each}
      {#if isLabelled}<text x={0.86 * width} y={height - ridge - 4}>{m.map_valley()}</text>{/if}
      {@render children()}
      {#if ridge > 20}
        <g transform="translate({width * redAt} {floor.y}) scale({1.6 * scale * floor.zoom})">
          <RedCamp x={0} y={0} label={isLabelled ? m.map_red_army() : ''} {fallen} />
        </g>
      {/if}
    </g>
  {/if}
  <g transform="scale({scale})">{@render hills(farCamps, 7, gutter)}</g>
  {#if nearCamps > 0}
    <g transform="translate({width} {height}) scale({-scale})">{@render hills(nearCamps, 21, 0)}</g>
  {/if}
  {#if ridge > 20}
    {#each [...layout.far, ...layout.near.slice(0, nearCamps)] as seat (seat)}
      {const { x, y } = $derived(gateOf(layout, seat))}
      {const [foot, size] = $derived(y > ridge ? [height - 18 * scale, 1.4] : [y - 13 * scale, 0.9])}
      <g transform="translate({x + 18 * scale} {foot}) scale({size * scale})">
        <Camp army={cast.army(seat)} x={0} y={0} edged plain={isPlain(seat)} />
      </g>
    {/each}
  {/if}
</svg>

<style>
  svg {
    position: absolute;
    top: 0;
    left: 0;
    contain: layout paint;
    pointer-events: none;
    /* A compositing layer of its own, so that the hills' hatching isn't repainted whenever a letter moves. */
    will-change: opacity;
  }
  stop {
    stop-color: var(--paper);
  }
  .wood {
    fill: var(--valley-line);
    fill-opacity: 0.75;
  }
  text {
    fill: var(--on-valley-2);
    font: var(--text-3) var(--font-body);
    letter-spacing: 0.3em;
    text-anchor: middle;
  }
  .bank,
  .river {
    fill: none;
    stroke: var(--valley-line);
    stroke-width: 4.5;
    opacity: 0.5;
  }
  .river {
    stroke: var(--valley-deep);
    stroke-width: 2.8;
    opacity: 1;
  }
</style>
