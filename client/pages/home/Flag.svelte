<script lang="ts">
  /** A flag on its pole, for small pictures. x, y: the foot of the pole. */
  let { army, x, y }: { army: number; x: number; y: number } = $props();
</script>

<g class="a{army}" transform="translate({x} {y})">
  <path class="pole" d="M0 0V-48" />
  <path class="flag" d="M0 -46h27l-5.4 9l5.4 9h-27z" />
  <svg class="device" x="4" y="-44.5" width="15" height="15"><use href="#emblem-{army}" /></svg>
</g>

<style>
  .pole {
    stroke: var(--ink-2);
    stroke-width: 1.3;
  }
  .flag {
    fill: currentColor;
    stroke: var(--ink);
    stroke-width: 0.8;
    stroke-linejoin: round;
  }
  .device {
    color: var(--on-army);
    --emblem-ink: var(--army);
  }
</style>
