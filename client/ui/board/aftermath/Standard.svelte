<script lang="ts">
  /** An army's flag, with its origin at the foot of the pole. `lean` is in degrees, clockwise. */
  let { army, height, x, lean = 0 }: { army: number; height: number; x: number; lean?: number } = $props();
</script>

<g class="a{army}" transform="translate({x} 0) rotate({lean}) translate(0 {-height})">
  <path class="pole" d="M0 -3V{height}" />
  <path class="flag" d="M0 0h40l-7 14l7 14h-40z" />
  <use href="#emblem-{army}" x="4" y="2.5" width="23" height="23" />
</g>

<style>
  .pole {
    stroke: var(--pole);
    stroke-width: 2.2;
    stroke-linecap: round;
  }
  .flag {
    fill: currentColor;
    stroke: var(--slip);
    stroke-width: 1.4;
    stroke-linejoin: round;
  }
  use {
    --emblem-ink: var(--army);
    color: var(--on-army);
  }
</style>
