<script lang="ts">
  import type { CampaignView, RoomView } from '../../../shared/wire/room-view.ts';
  import { m } from '../../i18n/generated/messages.js';
  import { castHere } from '../../parts/cast.ts';
  import type { RoomModel } from '../../play/room-model.svelte.ts';
  import { nightBriefing, nightTitle } from '../../words/nights.ts';
  import Company from './Company.svelte';
  import NightTrack from '../NightTrack.svelte';
  import PlaceBadge from './PlaceBadge.svelte';
  import ReadyCheck from './ReadyCheck.svelte';
  import { STARS_A_NIGHT, totalStars } from './score.ts';

  interface Props {
    model: RoomModel;
    view: RoomView;
    campaign: CampaignView;
    seconds: number | null;
    /** The number of the next mission. */
    next: number;
  }
  let { model, view, campaign, seconds, next }: Props = $props();

  const cast = castHere();

  const place = $derived(campaign.next);

  let barHeight = $state(0);
  $effect(() => {
    const { style } = document.documentElement;
    style.setProperty('--ready-bar', `${barHeight}px`);
    return () => style.removeProperty('--ready-bar');
  });
</script>

<section class="card stack-2" aria-label={m.campaign_between()}>
  <div class="ready-bar" bind:offsetHeight={barHeight}><ReadyCheck {model} {view} {campaign} {seconds} /></div>
  <Company {model} {view} {campaign} />
  <div class="next ruled">
    {#if place !== null}<PlaceBadge {place} />{/if}
    <div>
      <h2 class="heading-4">{nightTitle(cast, next)}</h2>
      <p>
        {nightBriefing(cast, next)}
        {#if place !== null}
          <b>{m.mission_next_seat({ who: place === 'red' ? m.lobby_red_seat() : cast.label(place) })}</b>
        {/if}
      </p>
      {#if next === 2}<p class="muted small">{m.campaign_mistakes()}</p>{/if}
    </div>
  </div>
  <div class="stack-2 ruled">
    <h3 class="heading-3">
      {m.campaign_so_far({ stars: totalStars(campaign.nights), most: STARS_A_NIGHT * campaign.nights.length })}
    </h3>
    <NightTrack {model} {view} {campaign} />
  </div>
</section>

<style>
  section {
    padding: var(--s-3) var(--s-3) var(--s-1);
  }
  .next {
    display: flex;
    align-items: start;
    gap: var(--s-3);
    padding: var(--s-3) 0 var(--s-1);
  }
  @media screen and (min-height: 501px) {
    .ready-bar {
      position: fixed;
      z-index: 5;
      inset: auto 0 0;
      margin: 0;
      padding: var(--s-2) max(var(--s-4), 50% - 17rem);
      border-top: 1px solid var(--line);
      background: var(--raised);
    }
    /* The bar must cover neither the focus nor the end of the page. */
    :global(html:has(.ready-bar)) {
      scroll-padding-bottom: calc(var(--ready-bar) + var(--s-3));
    }
    :global(body:has(.ready-bar)) {
      padding-bottom: var(--ready-bar);
    }
  }
</style>
