<script lang="ts">
  import type { Winner } from '#shared/engine/game/verdict.ts';
  import Soldier from './Soldier.svelte';

  /** The red army at its camp after the battle, with its origin on the ground. */
  let { winner }: { winner: Winner } = $props();
</script>

<g class="red-army">
  {#if winner === 'blue'}
    <path class="tent" d="M-40 -2l30 -13l12 13zM14 -2l34 -17l12 17z" />
    <path class="surrender" d="M8 -2l3 -58q9 -5 17 0t17 0l-1 21q-9 5 -17 0t-17 0" />
    <path class="pole" d="M-56 15l50 -7" />
    <path class="banner" d="M-36 12l30 -4l14 4l-8 2l10 5l-13 -1l2 4l-27 -2z" />
    <Soldier pose="fallen" x={-32} y={2} />
    <Soldier pose="fallen" x={38} y={12} turned />
    <Soldier pose="fleeing" x={46} y={-4} />
  {:else if winner === 'red'}
    <path class="tent" d="M-58 -4l22 -34l22 34zM18 -4l26 -40l26 40z" />
    <path class="pole" d="M54 0V-102" />
    <path class="banner" d="M54 -100c-24 -8 -40 8 -66 2s-44 -4 -66 2l20 18l-18 22c24 -8 42 -6 64 -2s42 -6 66 0z" />
    <g transform="scale(1.12)">
      {#each [-46, -23, 0, 23, 46] as x, i (x)}<Soldier pose="cheering" {x} y={i % 2 === 0 ? 4 : 0} turned />{/each}
    </g>
  {:else}
    <path class="tent" d="M-46 -3l23 -36l23 36zM8 -3l23 -36l23 36z" />
    <path class="pole" d="M18 0V-79" />
    <path class="banner" d="M18 -76h-40l7 14l-7 14h40z" />
    {#each [-24, 0, 24] as x (x)}<Soldier pose="standing" {x} turned />{/each}
  {/if}
</g>

<style>
  .red-army {
    color: var(--red);
    stroke-linecap: round;
    stroke-linejoin: round;
  }
  .tent {
    fill: #5c1420;
    stroke: var(--red);
  }
  .pole {
    stroke: var(--pole);
    stroke-width: 2.6;
  }
  .banner {
    fill: var(--red);
    stroke: var(--slip);
    stroke-width: 1.2;
  }
  .surrender {
    fill: var(--slip);
    stroke: var(--ink);
    stroke-width: 1.6;
  }
</style>
