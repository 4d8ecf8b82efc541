<script lang="ts">
  import Soldier, { type Pose } from './Soldier.svelte';
  import Standard from './Standard.svelte';

  /** One army after the battle, with its origin on the ground. The higher its flag, the better it fared. */
  interface Props {
    army: number;
    pose: Pose;
    /** It never left its camp. */
    isCamped: boolean;
    /** There is room for a third soldier. */
    isBroad: boolean;
  }
  let { army, pose, isCamped, isBroad }: Props = $props();

  const places = $derived(isBroad ? [-24, 0, 24] : [-12, 13]);
</script>

{#if isCamped}<path class="tent" d="M-27 -3l23 -36l23 36zM-4 -39l-5 36M-4 -39l6 36" />{/if}
<g class={['army', `a${army}`]} data-pose={pose}>
  {#if pose === 'fallen'}
    <path class="smoke" d="M-8 -30c-16 -22 8 -30 -8 -48s-2 -30 -22 -44h46c12 18 -10 26 0 44s-8 28 -2 48z" />
    <path
      class="fire"
      d="M-22 -4c-8 -16 4 -22 2 -34c6 4 8 8 9 14c6 -12 0 -24 10 -38c0 16 14 22 13 38c3 -2 5 -6 5 -12c10 12 10 22 5 32z"
    />
    <path class="fire core" d="M-11 -4c-4 -10 8 -16 10 -30c4 12 16 18 11 30z" />
    <Standard {army} x={-24} height={44} lean={62} />
    <Soldier {pose} x={isBroad ? -14 : -4} y={-3} />
    {#if isBroad}<Soldier {pose} x={16} y={2} turned />{/if}
  {:else if pose === 'fleeing'}
    <Standard {army} x={-18} height={62} lean={24} />
    {#each places as x (x)}<Soldier {pose} {x} turned />{/each}
  {:else}
    <Standard {army} x={-18} height={{ cheering: 88, standing: 76, slumped: 56 }[pose]} />
    {#each places as x (x)}<Soldier {pose} {x} />{/each}
  {/if}
</g>

<style>
  .tent {
    fill: #d9cbac;
    stroke: var(--ink);
    stroke-linejoin: round;
  }
  .smoke {
    fill: #0b070d;
    opacity: 0.55;
  }
  .fire {
    fill: #e8552a;
  }
  .core {
    fill: #f7a24f;
  }
</style>
