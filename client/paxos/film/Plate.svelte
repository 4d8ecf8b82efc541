<script lang="ts">
  /** A label on the map. `kind`: a notebook entry on a hill, an order at dawn, or something the referee sees. */
  interface Props {
    x: number;
    y: number;
    words: string;
    kind: 'notebook' | 'order' | 'idle' | 'chosen';
  }
  let { x, y, words, kind }: Props = $props();

  const size = $derived(kind === 'order' ? 18 : 14);
  const width = $derived([...words].reduce((sum, sign) => sum + size * (sign > '\u2e80' ? 1.02 : 0.56), 16));
  const height = $derived(size + 9);
</script>

<g class={kind} transform="translate({x} {y})">
  <rect x={-width / 2} y={-height / 2} {width} {height} rx="3" />
  <text y={size * 0.35} font-size={size}>{words}</text>
  {#if kind === 'chosen'}
    <svg x={-width / 2 - 12} y="-11" width="22" height="22"><use href="#lozenge" /></svg>
  {/if}
</g>

<style>
  rect {
    fill: var(--slip);
    stroke: var(--ink);
    stroke-width: 1;
  }
  text {
    fill: var(--ink);
    font-family: var(--font-display);
    font-weight: 700;
    text-anchor: middle;
  }
  .notebook rect {
    fill: var(--notebook);
    stroke: var(--line);
  }
  .idle rect {
    fill: var(--paper);
    stroke: var(--line);
  }
  .chosen rect {
    fill: var(--valley-deep);
    stroke: var(--chosen);
    stroke-width: 1.5;
  }
  .chosen text {
    fill: var(--on-valley);
  }
</style>
