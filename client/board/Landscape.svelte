<script lang="ts">
  import type { Snippet } from 'svelte';
  import { castHere } from '../parts/cast.ts';
  import Camp from './Camp.svelte';
  import Hill from './Hill.svelte';
  import type { Point } from './hill.ts';
  import { gateOf, ridgeOf, type Layout } from './layout.ts';
  import RedCamp from './RedCamp.svelte';

  /** The river, the red camp, and the two hills with their camps. */
  interface Props {
    layout: Layout;
    /** The red camp has been taken. */
    fallen: boolean;
    /** Drawn on the valley's floor. */
    children: Snippet;
  }
  let { layout, fallen, children }: Props = $props();

  /** The depth of a hill's slope, in the units in which its hachures are drawn. */
  const SLOPE = 68;
  /** How far a hill's outline runs outside the picture. */
  const OUTSIDE = 90;

  const cast = castHere();

  // Separate derived values, so that a change of height alone doesn't redraw the hills.
  const width = $derived(layout.width);
  const height = $derived(layout.height);
  const ridge = $derived(ridgeOf(layout));
  const scale = $derived(ridge / SLOPE);

  /** The outline of a hill along the top edge, clockwise. */
  const corners = $derived.by((): readonly Point[] => {
    const long = width / scale;
    const steps = 2 * Math.max(2, Math.round(long / 240));
    const foot = Array.from({ length: steps + 1 }, (_, i) => ({
      x: long * (1 - i / steps),
      y: SLOPE + (i % 2 === 0 ? -7 : 7) + 4 * Math.sin(2.3 * i),
    }));
    const [left, right] = [-OUTSIDE, long + OUTSIDE];
    return [
      { x: left, y: -OUTSIDE },
      { x: right, y: -OUTSIDE },
      { x: right, y: SLOPE },
      ...foot,
      { x: left, y: SLOPE },
    ];
  });
  const river = $derived(
    `M-9 ${height * 0.56}Q${width * 0.14} ${height * 0.52} ${width * 0.3} ${height * 0.6}T${width * 0.66} ${height * 0.62}T${width + 9} ${height * 0.5}`,
  );
</script>

<svg aria-hidden="true">
  <path class="bank" d={river} />
  <path class="river" d={river} />
  {@render children()}
  {#if ridge > 20}
    <g transform="translate({width / 2} {height / 2}) scale({scale + 0.1})">
      <RedCamp x={0} y={0} label="" {fallen} />
    </g>
  {/if}
  <g transform="scale({scale})"><Hill {corners} seed={7} low /></g>
  <g transform="translate({width} {height}) scale({-scale})"><Hill {corners} seed={21} low /></g>
  {#if ridge > 20}
    {#each [...layout.far, ...layout.near] as seat (seat)}
      {@const { x, y } = gateOf(layout, seat)}
      <g transform="translate({x + 8 * scale} {y > ridge ? height - 8 * scale : y - 6 * scale}) scale({0.78 * scale})">
        <Camp army={cast.army(seat)} x={0} y={0} />
      </g>
    {/each}
  {/if}
</svg>

<style>
  svg {
    position: absolute;
    inset: 0;
    width: 100%;
    height: 100%;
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
