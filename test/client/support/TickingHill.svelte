<script lang="ts">
  // Without a query, tests get an empty stand-in for the hill.
  import Hill from '#client/ui/board/Hill.svelte?drawn';
  import { PolledValue } from '#client/ui/parts/ticking.svelte.ts';

  /** As on a seat, the hill's shape is derived from a clock, but no tick changes it. */
  const clock = new PolledValue(() => performance.now());
  const size = $derived(clock.now < Infinity ? 200 : 0);
</script>

<svg>
  <Hill
    corners={[
      { x: 0, y: 0 },
      { x: size, y: 0 },
      { x: 0, y: size },
    ]}
    seed={7}
  />
</svg>
