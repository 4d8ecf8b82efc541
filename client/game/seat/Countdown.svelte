<script lang="ts">
  import { m } from '../../platform/i18n/generated/messages.js';
  import { Ticking } from '../../ui/parts/ticking.svelte.ts';

  /** Counts down to the deadline for the last orders, in game time. */
  let { ends, now }: { ends: number; now: () => number } = $props();

  // svelte-ignore state_referenced_locally
  const clock = new Ticking(now);
  const seconds = $derived(Math.max(0, Math.ceil((ends - clock.now) / 1000)));
</script>

<span role="timer">{m.room_seconds({ seconds })}</span>

<style>
  span {
    font-variant-numeric: tabular-nums;
  }
</style>
