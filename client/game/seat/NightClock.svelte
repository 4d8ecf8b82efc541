<script lang="ts">
  import { countStars } from '../../../shared/engine/game/verdict.ts';
  import type { CampaignView } from '../../../shared/wire/room-view.ts';
  import { m } from '../../platform/i18n/generated/messages.js';
  import Icon from '../../ui/parts/Icon.svelte';
  import { Ticking } from '../../ui/parts/ticking.svelte.ts';
  import type { RoomModel } from '../model/room-model.svelte.ts';
  import { formatGameTime } from '../../ui/words/events.ts';

  /** The night, the team's stars so far, and the time until last orders and then until dawn. */
  interface Props {
    model: Pick<RoomModel, 'now' | 'ends'>;
    campaign: CampaignView;
    /** The game time at which last orders are called. Undefined if the night has no clock. */
    lastOrders: number | undefined;
  }
  let { model, campaign, lastOrders = Infinity }: Props = $props();

  const URGENT_SECONDS = 30;

  const clock = new Ticking(() => model.now());
  const seconds = $derived(Math.max(0, Math.ceil(((model.ends ?? lastOrders) - clock.now) / 1000)));
  const isLast = $derived(model.ends !== null);
  const isUrgent = $derived(isLast || seconds <= URGENT_SECONDS);
  const stars = $derived(campaign.nights.reduce((sum, night) => sum + (night.stars ? countStars(night.stars) : 0), 0));
</script>

<!-- A timer is silent, so screen readers hear this once. The prompt announces the last orders. -->
<span class="hidden" role="status">{isUrgent && !isLast ? m.clock_soon() : ''}</span>
<p class="score small">
  <span>{m.clock_night({ night: campaign.night, length: campaign.length })}</span>
  <b role="img" aria-label={m.clock_stars({ count: stars })}>★ {stars}</b>
</p>
{#if seconds < Infinity}
  <p class="clock" class:urgent={isUrgent} role="timer">
    {#if isLast}<Icon name="dawn" />{/if}<span class="hidden">{isLast ? m.clock_dawn() : m.clock_last_orders()}</span>
    {formatGameTime(seconds * 1000)}
  </p>
{/if}

<style>
  p {
    display: grid;
    flex: none;
    line-height: 1.15;
    white-space: nowrap;
  }
  .score {
    justify-items: end;
    margin-left: auto;
  }
  .score b {
    font-size: var(--text-2);
  }
  .clock {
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
