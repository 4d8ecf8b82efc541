<script lang="ts">
  let { army, x, y }: { army: number; x: number; y: number } = $props();
</script>

<g transform="translate({x} {y})">
  <circle class="glow" r="23.8" />
  <circle class="glow" r="13.8" />
  <rect class="slip" x="-12.5" y="-8.7" width="25" height="17.5" rx="1" />
  <path class="fold" d="M-12.5 -8.7L0 1.3L12.5 -8.7" />
  <circle class="wax a{army}" cy="2" r="5.8" />
</g>

<style>
  .glow {
    fill: var(--lantern);
    opacity: 0.17;
  }
  /* A letter is bright in both themes. */
  .slip {
    fill: #fdf9f0;
    stroke: var(--valley-deep);
    stroke-width: 1;
  }
  .fold {
    fill: none;
    stroke: #897757;
    stroke-width: 0.9;
  }
  .wax {
    fill: currentColor;
  }
</style>
