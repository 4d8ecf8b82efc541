<script lang="ts">
  import { m } from '#messages';
  import Icon from '../../ui/parts/Icon.svelte';
  import { PolledValue } from '../../ui/parts/ticking.svelte.ts';
  import { formatGameTime } from '../../ui/words/events.ts';

  interface Props {
    now: () => number;
    /** The game time at which it runs out. */
    until: number;
    label: string;
    isLast?: boolean;
    /** Shows the time since the start instead of the time left. */
    countsUp?: boolean;
  }
  let { now, until, label, isLast = false, countsUp = false }: Props = $props();

  const URGENT_SECONDS = 30;

  const clock = new PolledValue(() => now());
  const seconds = $derived(Math.max(0, Math.ceil((until - clock.now) / 1000)));
  const isUrgent = $derived(isLast || seconds <= URGENT_SECONDS);
</script>

<!-- A timer is silent, so screen readers hear this once. The prompt announces the last orders. -->
<span class="hidden" role="status">{isUrgent && !isLast ? m.clock_soon() : ''}</span>
<p class={['clock', { urgent: isUrgent }]} role="timer">
  {#if isLast}<Icon name="dawn" />{/if}<span class="hidden">{label}</span>
  {formatGameTime(countsUp ? Math.min(until, clock.now) : seconds * 1000)}
</p>

<style>
  .clock {
    display: grid;
    flex: none;
    place-content: center;
    justify-items: center;
    min-width: 3.75rem;
    height: 2.5rem;
    padding: 0 var(--s-1);
    border: 2px solid transparent;
    border-radius: var(--r-control);
    background: var(--sunk);
    font: 700 var(--text-4) / 1 var(--font-display);
    font-variant-numeric: lining-nums tabular-nums;
  }
  .clock :global(.icon) {
    width: 1rem;
    height: 1rem;
  }
  .urgent {
    background: var(--action);
    color: var(--on-action);
  }
  @media (prefers-reduced-motion: no-preference) {
    .urgent {
      animation: beat 1s var(--ease) 4;
    }
  }
  @keyframes beat {
    from {
      transform: scale(1.15);
    }
  }
</style>
