<script lang="ts">
  import { valleyFloorOf, hillDepthOf, type Layout } from './layout.ts';

  /** A cunning red army's line of watchtowers, which every road has to cross. It looks the same whatever they hold. */
  let { layout, redAt }: { layout: Layout; redAt: number } = $props();

  const { width } = $derived(layout);
  const floor = $derived(valleyFloorOf(layout));
  const scale = $derived((floor.zoom * hillDepthOf(layout)) / 48);
  const y = $derived(floor.y + 16 * scale);
  const towers = $derived([0.06, 0.22, 0.38, 0.78, 0.94].filter((at) => Math.abs(at - redAt) > 0.15));
</script>

<path class="stakes" d="M0 {y}H{width}" stroke-width={9 * scale} stroke-dasharray="1.3 {7 * scale}" />
<path class="stakes" d="M0 {y}H{width}" />
{#each towers as at (at)}
  <g transform="translate({at * width} {y + 6 * scale}) scale({at < 0.5 ? scale : -scale} {scale})">
    <path class="beam" d="M0 -30L88 -4Q86 22 42 24Z" />
    <path class="timber" d="M-9 0L-5 -21H5L9 0M-8 -2L6 -16M8 -2L-6 -16M-8 -21v-6H8v6zM-6 -27v-7H6v7" />
    <path d="M-11 -34L0 -43L11 -34ZM-.5 -42v-12l12 3.5l-11 3.5v5z" />
    <circle cy="-30" r="2" />
  </g>
{/each}

<style>
  g {
    fill: var(--red-on-valley);
  }
  .stakes {
    stroke: var(--red-on-valley);
    stroke-opacity: 0.5;
  }
  .beam {
    fill-opacity: 0.1;
  }
  .timber {
    fill: var(--valley-deep);
    stroke: var(--red-on-valley);
    stroke-width: 1.2;
    stroke-linejoin: round;
  }
</style>
