<script lang="ts">
  import { m } from '#messages';
  import Icon from '../../ui/parts/Icon.svelte';
  import { PolledValue } from '../../ui/parts/ticking.svelte.ts';

  /** The time until a stamp can be pressed: the seconds that are left, and a bar that fills the stamp. All are game times. */
  let { from, until, now }: { from: number; until: number; now: () => number } = $props();

  const clock = new PolledValue(() => now());
  const left = $derived(Math.min(until - from, Math.max(0, until - clock.now)));
</script>

<small><Icon name="wait" />{m.room_seconds({ seconds: Math.ceil(left / 1000) })}</small>
<i style:scale="{1 - left / (until - from)} 1"></i>

<style>
  small {
    font-size: var(--text-1);
    line-height: 1.15;
    font-variant-numeric: tabular-nums;
  }
  small :global(.icon) {
    width: 1em;
    height: 1em;
    margin-right: 2px;
    vertical-align: -0.15em;
  }
  i {
    position: absolute;
    z-index: -1;
    inset: 0;
    background: var(--edge);
    transform-origin: left;
  }
  @media (prefers-reduced-motion: no-preference) {
    i {
      transition: scale 250ms linear;
    }
  }
</style>
