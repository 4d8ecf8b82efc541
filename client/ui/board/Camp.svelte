<script lang="ts">
  interface Props {
    army: number;
    /** The foot of the flag. */
    x: number;
    y: number;
    /** A paper-coloured outline sets the camp off from the hatching and the night sky. */
    edged?: boolean;
    /** The flag has the army's colour only along its edge, and no emblem. */
    plain?: boolean;
  }
  let { army, x, y, edged = false, plain = false }: Props = $props();
</script>

<g class="a{army}" transform="translate({x} {y})">
  {#if edged}
    <path class="rim" d="M-41 0L-26 -18.7L-11 0ZM-70 10L-58 -5L-46 10ZM0 0V-77M0 -69.6h48l-9.6 16.2l9.6 16.2h-48z" />
  {/if}
  <path class="tent" d="M-41 0L-26 -18.7L-11 0ZM-70 10L-58 -5L-46 10Z" />
  <path class="door" d="M-26 -18.7L-29.3 0M-26 -18.7L-22.1 0M-58 -5L-60.6 10M-58 -5L-54.9 10" />
  <path class="pole" d="M0 0V-74.4" />
  <path class={['flag', { plain }]} d="M0 -69.6h48l-9.6 16.2l9.6 16.2h-48z" />
  {#if !plain}
    <svg class="device" x="7" y="-66" width="25" height="25"><use href="#emblem-{army}" /></svg>
  {/if}
  <circle class="knob" cy="-75.6" r="2.6" />
</g>

<style>
  .rim {
    stroke: var(--paper);
    stroke-width: 5;
    stroke-linejoin: round;
  }
  .tent {
    fill: var(--raised);
    stroke: var(--ink);
    stroke-width: 1.3;
    stroke-linejoin: round;
  }
  .door {
    fill: none;
    stroke: var(--ink);
    stroke-width: 0.9;
  }
  .pole {
    stroke: var(--ink);
    stroke-width: 1.8;
    stroke-linecap: round;
  }
  .knob {
    fill: var(--ink);
  }
  .flag {
    fill: currentColor;
    stroke: var(--ink);
    stroke-width: 1;
    stroke-linejoin: round;
  }
  .plain {
    fill: var(--slip);
    stroke: currentColor;
    stroke-width: 4;
  }
  .device {
    color: var(--on-army);
    --emblem-ink: var(--army);
  }
</style>
