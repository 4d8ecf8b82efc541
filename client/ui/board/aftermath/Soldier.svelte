<script lang="ts" module>
  /** Each pose faces right, and has its origin on the ground. */
  const POSES = {
    standing: { head: [0, -35], trunk: 'M0 -16V-25', limbs: 'M-3 0l1 -15M3 0l-1 -15M2 -26l7 6', spear: 'M9 1v-46' },
    cheering: {
      head: [0, -35],
      trunk: 'M0 -16V-25',
      limbs: 'M-6 0l5 -15M6 0l-5 -15M-2 -26l-8 -5l-2 -9M2 -26l8 -5l2 -9',
      spear: 'M11 -27l2 -26',
    },
    fleeing: {
      head: [11, -30],
      trunk: 'M0 -14l5 -8',
      limbs: 'M0 -13l8 5v8M0 -13l-6 7l-8 -3M6 -22l7 4l5 -4M5 -23l-8 -2l-5 4',
    },
    slumped: { head: [7, -19], trunk: 'M-4 -4l3 -9', limbs: 'M-3 -2l9 -7l4 9M0 -13l8 6' },
    fallen: { head: [-20, -4], trunk: 'M-2 -4h-9', limbs: 'M-2 -4l8 -5l7 7M-2 -2l19 2M-11 -3l4 7l7 1' },
  } as const;
  export type Pose = keyof typeof POSES;
</script>

<script lang="ts">
  /** One soldier seen from the side, in the current colour. `turned`: the figure faces left. */
  let { pose, x, y = 0, turned = false }: { pose: Pose; x: number; y?: number; turned?: boolean } = $props();

  const shape = $derived(POSES[pose]);
</script>

{#snippet body()}
  <path class="limbs" d={shape.limbs} />
  <path class="trunk" d={shape.trunk} />
  <circle cx={shape.head[0]} cy={shape.head[1]} r="4.4" />
{/snippet}

<g transform="translate({x} {y}) scale({turned ? -1 : 1} 1)">
  <g class={{ jumps: pose === 'cheering' }} style:--rank={Math.abs(Math.round(x)) % 5}>
    {#if 'spear' in shape}<path class="spear" d="{shape.spear}l-1.6 -2l1.8 -5l1.4 5z" />{/if}
    <g class="edge">{@render body()}</g>
    <g class="figure">{@render body()}</g>
  </g>
</g>

<style>
  g {
    stroke-linecap: round;
    stroke-linejoin: round;
  }
  .edge {
    --edge-width: 1.5px;
    color: var(--slip);
  }
  .figure {
    --edge-width: 0px;
  }
  path,
  circle {
    fill: none;
    stroke: currentColor;
  }
  circle {
    fill: currentColor;
    stroke-width: calc(1px + var(--edge-width));
  }
  .limbs {
    stroke-width: calc(4px + var(--edge-width));
  }
  .trunk {
    stroke-width: calc(9px + var(--edge-width));
  }
  .spear {
    fill: var(--pole);
    stroke: var(--pole);
    stroke-width: 1.2;
  }
  @media (prefers-reduced-motion: no-preference) {
    .jumps {
      animation: jump 0.3s calc(var(--rank) * 0.08s) 6 alternate;
    }
  }
  @keyframes jump {
    to {
      transform: translateY(-4px);
    }
  }
</style>
