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

  /** The puffs over a burning army: x, y and radius. */
  const SMOKE = [
    [-4, -72, 13],
    [-14, -88, 15],
    [-32, -101, 18],
    [-58, -112, 21],
  ] as const;

  const places = $derived(isBroad ? [-24, 0, 24] : [-12, 13]);
</script>

{#if isCamped}<path class="tent" d="M-24 -2l24 -30l24 30zM0 -32l-5 30M0 -32l6 30" />{/if}
<g class={[`a${army}`, pose]}>
  {#if pose === 'fallen'}
    {#each SMOKE as [cx, cy, r] (cy)}<circle class="smoke" {cx} {cy} {r} />{/each}
    <path
      class="fire"
      d="M-25 -3c-10 -24 5 -32 2 -52c7 6 9 12 10 20c7 -18 0 -36 12 -56c0 24 16 34 15 56c3 -3 6 -9 6 -18c11 18 11 34 5 50z"
    />
    <path class="fire core" d="M-14 -3c-5 -18 10 -28 13 -52c5 22 20 32 14 52z" />
    <g transform="scale(0.7)"><Standard {army} x={-38} height={66} lean={26} /></g>
    <Soldier {pose} x={isBroad ? -17 : 0} y={-2} />
    {#if isBroad}<Soldier {pose} x={22} y={-1} turned />{/if}
  {:else if pose === 'fleeing'}
    <g transform="scale(0.8)">
      <Standard {army} x={-20} height={76} lean={12} />
      {#each isBroad ? [-20, 16] : [-6] as x (x)}<Soldier {pose} {x} turned />{/each}
    </g>
  {:else if pose === 'slumped'}
    <g transform="scale(0.8)">
      <Standard {army} x={-24} height={72} lean={8} />
      {#each places as x (x)}<Soldier {pose} {x} />{/each}
    </g>
  {:else}
    <Standard {army} x={-18} height={pose === 'cheering' ? 88 : 76} />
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
    opacity: 0.35;
  }
  .fire {
    fill: #e8552a;
  }
  .core {
    fill: #f7a24f;
  }
</style>
