<script lang="ts">
  /** What the viewer can see from their own camp: rain over the valley, a flood on their road, or a raid's fire. */
  let { kind }: { kind: 'rain' | 'flood' | 'fire' } = $props();

  const uid = $props.id();
</script>

<div class={kind} aria-hidden="true">
  <svg>
    {#if kind === 'rain'}
      <pattern id={uid} width="90" height="90" patternUnits="userSpaceOnUse">
        <path d="M14 4l-4 16M52 20l-3 13M80 46l-4 17M30 54l-3 13M60 72l-3 14" />
      </pattern>
    {:else if kind === 'flood'}
      <pattern id={uid} width="90" height="400" patternUnits="userSpaceOnUse">
        <path d="M0 10q22 -14 45 0t45 0V400H0z" /><path d="M0 36q22 14 45 0t45 0V400H0z" />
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
  }
  svg {
    display: block;
    width: 100%;
    height: 100%;
  }
  .rain {
    top: -90px;
    stroke: var(--on-valley-2);
    opacity: 0.5;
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
  @media (prefers-reduced-motion: no-preference) {
    .rain {
      animation: fall 0.6s linear infinite;
    }
    .flood {
      animation: flow 3s linear infinite;
    }
    .fire {
      animation: flicker 0.5s ease-in-out infinite alternate;
    }
  }
  @keyframes fall {
    to {
      transform: translateY(90px);
    }
  }
  @keyframes flow {
    to {
      transform: translateX(-90px);
    }
  }
  @keyframes flicker {
    to {
      transform: scaleY(0.8) skewX(5deg);
    }
  }
</style>
