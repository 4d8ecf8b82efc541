<script lang="ts">
  /** x, y: the foot of the flag. `edged`: a paper-coloured outline sets the camp off from the hatching and the night sky. */
  let { army, x, y, edged = false }: { army: number; x: number; y: number; edged?: boolean } = $props();
</script>

<g class="a{army}" transform="translate({x} {y})">
  {#if edged}
    <path class="rim" d="M-41 0L-26 -18.7L-11 0ZM-70 10L-58 -5L-46 10ZM0 0V-77M0 -69.6h48l-9.6 16.2l9.6 16.2h-48z" />
  {/if}
  <path class="tent" d="M-41 0L-26 -18.7L-11 0ZM-70 10L-58 -5L-46 10Z" />
  <path class="door" d="M-26 -18.7L-29.3 0M-26 -18.7L-22.1 0M-58 -5L-60.6 10M-58 -5L-54.9 10" />
  <path class="pole" d="M0 0V-74.4" />
  <path class="flag" d="M0 -69.6h48l-9.6 16.2l9.6 16.2h-48z" />
  <svg class="device" x="7" y="-66" width="25" height="25"><use href="#emblem-{army}" /></svg>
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
  .device {
    color: var(--on-army);
    --emblem-ink: var(--army);
  }
</style>
