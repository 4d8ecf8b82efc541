<script lang="ts">
  import { prefersReducedMotion } from 'svelte/motion';

  /** What the viewer can see from their own camp: rain over the valley, a flood on their road, or a raid's fire. */
  let { kind }: { kind: 'rain' | 'flood' | 'fire' } = $props();

  /** Weather fills the valley all night, so a smooth animation would keep a slow phone too busy to answer taps. */
  const FRAME_MS = 160;
  const POSES: Readonly<Record<typeof kind, (frame: number) => string>> = {
    rain: (frame) => `translateY(${(18 * frame) % 90}px)`,
    flood: (frame) => `translateX(${(-3 * frame) % 90}px)`,
    fire: (frame) => `scaleY(${0.9 + 0.1 * Math.sin(2 * frame)}) skewX(${3 * Math.sin(frame)}deg)`,
  };

  const uid = $props.id();

  function flip({ style }: HTMLElement): () => void {
    let frame = 0;
    const timer = setInterval(() => (style.transform = POSES[kind]((frame += 1))), FRAME_MS);
    return () => clearInterval(timer);
  }
</script>

<div class={kind} aria-hidden="true" {@attach !prefersReducedMotion.current && flip}>
  <svg>
    {#if kind === 'rain'}
      <pattern id={uid} width="90" height="90" patternUnits="userSpaceOnUse">
        <path d="M14 4l-4 16M52 20l-3 13M80 46l-4 17M30 54l-3 13M60 72l-3 14" />
      </pattern>
    {:else if kind === 'flood'}
      <pattern id={uid} width="90" height="400" patternUnits="userSpaceOnUse">
        <path d="M0 10q22 -14 45 0t45 0V400H0z" />
        <path d="M0 36q22 14 45 0t45 0V400H0z" />
      </pattern>
    {:else}
      <pattern id={uid} width="90" height="110" patternUnits="userSpaceOnUse">
        <path d="M0 110V70q16 -14 10 -44q20 18 20 42q22 -28 16 -66q28 32 20 66q12 -8 12 -26q12 14 12 28v40z" />
        <path class="core" d="M0 110q14 -14 14 -36q12 14 16 26q20 -16 20 -44q16 26 14 44q12 -4 16 -18q2 20 10 28z" />
      </pattern>
    {/if}
    <rect width="100%" height="100%" fill="url(#{uid})" />
  </svg>
</div>

<style>
  div {
    position: absolute;
    inset: auto -90px 0 0;
    contain: strict;
    will-change: transform;
  }
  svg {
    display: block;
    width: 100%;
    height: 100%;
  }
  .rain {
    top: -90px;
    stroke: var(--on-valley-2);
    stroke-opacity: 0.5;
  }
  .flood {
    height: min(70%, 400px);
    fill: #4f94cd;
    fill-opacity: 0.45;
  }
  .fire {
    height: 110px;
    fill: var(--captured);
    transform-origin: bottom;
  }
  .core {
    fill: var(--red-on-valley);
  }
</style>
