<script lang="ts">
  import { onMount, untrack } from 'svelte';
  import { linear } from 'svelte/easing';
  import { prefersReducedMotion, Tween } from 'svelte/motion';
  import Messenger from '../../ui/board/Messenger.svelte';
  import type { Point } from '../../ui/board/hill.ts';

  interface Props {
    army: number;
    from: Point;
    via: Point;
    /** The messenger's final position: still walking, or captured. */
    to: Point;
    captured?: boolean;
    /** What the letter says, and on which side of the messenger. */
    plate: string;
    above?: boolean;
    still: boolean;
  }
  let { army, from, via, to, captured = false, plate, above = false, still }: Props = $props();

  /** Plays once, at constant speed like the game's messengers. With reduced motion, it starts at the end. */
  const way = new Tween(untrack(() => still) || prefersReducedMotion.current ? 1 : 0, {
    duration: 6000,
    easing: linear,
  });
  onMount(() => {
    if (way.current < 1) void way.set(1);
  });

  const between = (a: Point, b: Point, t: number): Point => ({ x: a.x + (b.x - a.x) * t, y: a.y + (b.y - a.y) * t });
  const bend = $derived(between(from, via, way.current));
  const here = $derived(between(bend, between(via, to, way.current), way.current));
  const width = $derived(20 + [...plate].reduce((sum, letter) => sum + (letter > '\u2e80' ? 13 : 7.2), 0));
  const plateAt = $derived(
    captured ? { x: here.x + 24 + width / 2, y: here.y } : { x: here.x, y: here.y + (above ? -34 : 34) },
  );
</script>

<path class="way" d="M{from.x} {from.y}Q{bend.x} {bend.y} {here.x} {here.y}" />
{#if captured && way.current === 1}
  <path class="cross" d="M{here.x - 8} {here.y - 8}l16 16M{here.x + 8} {here.y - 8}l-16 16" />
{:else}
  <Messenger {army} x={here.x} y={here.y} />
{/if}
{#if !captured || way.current === 1}
  <g class={['plate', { captured }]} transform="translate({plateAt.x} {plateAt.y})">
    <rect x={-width / 2} y="-11" {width} height="22" rx="3" />
    <text y="4.6">{plate}</text>
  </g>
{/if}

<style>
  .way {
    fill: none;
    stroke: var(--on-valley);
    stroke-width: 1.6;
    stroke-linecap: round;
    opacity: 0.9;
  }
  .cross {
    fill: none;
    stroke: var(--red-on-valley);
    stroke-width: 3;
    stroke-linecap: round;
  }
  rect {
    fill: var(--valley-deep);
    stroke: var(--valley-line);
    stroke-width: 1;
  }
  text {
    fill: var(--on-valley);
    font: 600 var(--text-1) var(--font-body);
    text-anchor: middle;
  }
  .captured rect {
    stroke: var(--red-on-valley);
  }
  .captured text {
    fill: var(--red-on-valley);
  }
</style>
