<script lang="ts">
  import type { Snippet } from 'svelte';

  /** The valley of a board. Its children place themselves in it, in pixels like the roads. */
  interface Props {
    roads: readonly { readonly path: string; readonly isIdle: boolean; readonly isUsed: boolean }[];
    /** The least height. */
    least: number;
    width: number;
    height: number;
    children: Snippet;
  }
  let { roads, least, width = $bindable(), height = $bindable(), children }: Props = $props();

  /** The hills' outline, in a box 100 wide and 10 high. */
  const RIDGE = 'M0 0V5Q8 10 17 8T33 5T50 8T67 5T83 8T100 4V0Z';
</script>

<div class="valley" style:min-height="{least}px" bind:clientWidth={width} bind:clientHeight={height}>
  <svg class="roads" aria-hidden="true">
    {#each roads as { path, isIdle, isUsed }, index (index)}
      <path d={path} class:idle={isIdle} class:used={isUsed} />
    {/each}
  </svg>
  {#each ['far', 'near'] as side (side)}
    <svg class="ridge {side}" viewBox="0 0 100 10" preserveAspectRatio="none" aria-hidden="true">
      <path d={RIDGE} />
    </svg>
  {/each}
  {@render children()}
</div>

<style>
  .valley {
    position: relative;
    margin-top: -0.5rem;
    background: radial-gradient(ellipse at center, var(--valley) 30%, var(--valley-deep));
    color: var(--on-valley);
  }
  .roads {
    position: absolute;
    width: 100%;
    height: 100%;
    fill: none;
    stroke: var(--on-valley-2);
    stroke-width: 1.5;
    stroke-dasharray: 1 5;
    stroke-linecap: round;
  }
  .idle {
    stroke: var(--valley-line);
    opacity: 0.6;
  }
  .used {
    stroke: var(--on-valley);
    stroke-width: 2;
    stroke-dasharray: none;
  }
  .ridge {
    position: absolute;
    width: 100%;
    fill: var(--paper);
  }
  .far {
    top: -1px;
    height: 1.3rem;
  }
  .near {
    bottom: -1px;
    height: 0.6rem;
    rotate: 180deg;
  }
  @media (forced-colors: active) {
    .valley {
      border-block: 1px solid;
    }
    .roads,
    .used {
      stroke: CanvasText;
    }
    .idle {
      stroke: GrayText;
    }
  }
</style>
