<script lang="ts">
  import { countStars } from '#shared/engine/game/verdict.ts';
  import type { CampaignView } from '#shared/wire/room-view.ts';
  import { m } from '#messages';
  import type { RoomModel } from '../model/room-model.svelte.ts';
  import Countdown from './Countdown.svelte';

  /** The night, the team's stars so far, and the time until last orders and then until dawn. */
  interface Props {
    model: Pick<RoomModel, 'now' | 'ends'>;
    campaign: CampaignView;
    /** The game time at which last orders are called. Undefined if the night has no clock. */
    lastOrders: number | undefined;
  }
  let { model, campaign, lastOrders }: Props = $props();

  const until = $derived(model.ends ?? lastOrders);
  const isLast = $derived(model.ends !== null);
  const stars = $derived(campaign.nights.reduce((sum, night) => sum + (night.stars ? countStars(night.stars) : 0), 0));
</script>

<p class="score small">
  <span>{m.clock_night({ night: campaign.night, length: campaign.length })}</span>
  <b role="img" aria-label={m.clock_stars({ count: stars })}>★ {stars}</b>
</p>
{#if until !== undefined}
  <Countdown now={model.now} {until} label={isLast ? m.clock_dawn() : m.clock_last_orders()} {isLast} />
{/if}

<style>
  p {
    display: grid;
    flex: none;
    justify-items: end;
    margin-left: auto;
    line-height: 1.15;
    white-space: nowrap;
  }
  b {
    font-size: var(--text-2);
  }
</style>
