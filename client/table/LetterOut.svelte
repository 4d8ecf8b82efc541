<script lang="ts">
  import type { Way } from '../map/camps.ts';
  import type { Point } from '../board/hill.ts';
  import Messenger from '../board/Messenger.svelte';

  /** Draws a sent letter. Its path fades out, because the sender cannot see whether it arrives. */
  interface Props {
    army: number;
    /** The point where the letter left the camp. */
    gate: Point;
    way: Way;
    /** The letter was just sent, so it is animated. */
    moves: boolean;
  }
  let { army, gate, way, moves }: Props = $props();

  const uid = $props.id();

  /** The position of the question mark, just past the end of the path. */
  const dark = $derived({
    x: way.end.x + (way.end.x - gate.x) * 0.1,
    y: way.end.y + (way.end.y - gate.y) * 0.1 + 6,
  });
</script>

<g class="out" class:new={moves}>
  <linearGradient id="{uid}-fade" gradientUnits="userSpaceOnUse" x1={gate.x} y1={gate.y} x2={way.end.x} y2={way.end.y}>
    <stop class="near" offset="0.35" />
    <stop class="far" offset="1" />
  </linearGradient>
  <path class="way" d={way.path} stroke="url(#{uid}-fade)" />
  <text class="dark" x={dark.x} y={dark.y}>?</text>
  {#if moves}
    <g class="leaves" style:--x="{way.end.x - gate.x}px" style:--y="{way.end.y - gate.y}px">
      <Messenger {army} x={gate.x} y={gate.y} />
    </g>
  {/if}
</g>

<style>
  .way {
    fill: none;
    stroke-width: 3;
    stroke-dasharray: 0.5 7;
    stroke-linecap: round;
  }
  .near {
    stop-color: var(--on-valley);
  }
  .far {
    stop-color: var(--on-valley);
    stop-opacity: 0;
  }
  .dark {
    fill: var(--on-valley-2);
    font: 700 22px var(--font-display);
    text-anchor: middle;
  }
  .leaves {
    opacity: 0;
  }
  @media (prefers-reduced-motion: no-preference) {
    .new .way,
    .new .dark {
      animation: appear var(--t-mark) var(--ease) 3.2s backwards;
    }
    /* The letter is folded and sealed first. */
    .leaves {
      animation: leave 4s linear var(--t-seal) backwards;
    }
  }
  @keyframes appear {
    from {
      opacity: 0;
    }
  }
  /* Moves at constant speed, like a messenger. The letter fades out before its destination is visible. */
  @keyframes leave {
    from {
      opacity: 0;
    }
    2%,
    70% {
      opacity: 1;
    }
    to {
      opacity: 0;
      transform: translate(var(--x), var(--y));
    }
  }
</style>
