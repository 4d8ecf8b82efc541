<script lang="ts">
  import type { MarkKind } from '../model/recap-state.svelte.ts';

  /** A mark on a bar. A bar is light in both themes, so these colours are fixed. */
  let { kind }: { kind: MarkKind | 'right' | 'hint' | 'moment' } = $props();
</script>

<svg class={kind} viewBox="-10 -10 20 20" aria-hidden="true">
  {#if kind === 'moment'}
    <circle r="8.5" />
  {:else if kind === 'right'}
    <path d="M-4 0L-1 3.5L4.5 -3.5" />
  {:else if kind === 'slow'}
    <path d="M-3.5 -5H3.5L-3.5 5H3.5Z" />
  {:else if kind === 'hint'}
    <path d="M-5 -5H5V2H0L-3 6V2H-5Z" />
  {:else}
    <path d="M0 -6L5.5 4H-5.5Z" />
  {/if}
</svg>

<style>
  svg {
    display: block;
    width: 1.25rem;
    height: 1.25rem;
    fill: #8f0d17;
    stroke: #8f0d17;
    stroke-linejoin: round;
    forced-color-adjust: none;
  }
  .stopped {
    fill: #fdf9f0;
    stroke-width: 1.5;
  }
  .slow,
  .hint {
    fill: #fdf9f0;
    stroke: #17213a;
    stroke-width: 1.5;
  }
  .moment,
  .right {
    fill: none;
    stroke: #17213a;
    stroke-width: 2;
  }
</style>
