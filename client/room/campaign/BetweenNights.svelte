<script lang="ts">
  import type { CampaignView, RoomView } from '../../../shared/wire/room-view.ts';
  import { m } from '../../i18n/generated/messages.js';
  import { castHere } from '../../parts/cast.ts';
  import type { RoomModel } from '../../play/room-model.svelte.ts';
  import { nightBriefing, nightTitle } from '../../words/nights.ts';
  import Company from './Company.svelte';
  import NightTrack from '../NightTrack.svelte';
  import PinnedBar from '../PinnedBar.svelte';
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
</script>

<section class="card stack-2" aria-label={m.campaign_between()}>
  <PinnedBar><ReadyCheck {model} {view} {campaign} {seconds} /></PinnedBar>
  <Company {model} {view} {campaign} />
  <div class="next ruled">
    {#if place !== null}<PlaceBadge {place} />{/if}
    <div>
      <h2 class="heading-4">{nightTitle(cast, next)}</h2>
      <p>
        {place === 'red' ? m.red_night_briefing({ goal: cast.redGoal() }) : nightBriefing(cast, next)}
        {#if place !== null}
          <b>{m.mission_next_seat({ who: place === 'red' ? m.lobby_red_seat() : cast.label(place) })}</b>
        {/if}
      </p>
      {#if next === 2 && place !== 'red'}<p class="muted small">{m.campaign_mistakes()}</p>{/if}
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
</style>
