<script lang="ts">
  import type { CampaignView, RoomView } from '../../../shared/wire/room-view.ts';
  import { m } from '../../i18n/generated/messages.js';
  import { castHere } from '../../parts/cast.ts';
  import type { RoomModel } from '../../play/room-model.svelte.ts';
  import { nightBriefing, nightTitle } from '../../words/nights.ts';
  import BestMarch from '../BestMarch.svelte';
  import JumpLink from './JumpLink.svelte';
  import ShareRoad from './ShareRoad.svelte';
  import Company from './Company.svelte';
  import NightTrack from '../NightTrack.svelte';
  import PinnedBar from '../PinnedBar.svelte';
  import PlaceBadge from './PlaceBadge.svelte';
  import ReadyCheck from './ReadyCheck.svelte';
  import { marchSoFar, STARS_A_NIGHT, totalStars } from './score.ts';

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
  const seat = $derived(place === 'red' ? null : place);
  const march = $derived(marchSoFar(campaign.nights));
  const last = $derived(campaign.nights.at(-1));
  let panel = $state<HTMLElement>();
</script>

<section class="card stack-2 no-outline" tabindex="-1" bind:this={panel} aria-label={m.campaign_between()}>
  <PinnedBar>
    {#if seat !== null && cast.job}<JumpLink to={panel} words={m.march_council_jump({ who: cast.label(seat) })} />{/if}
    <ReadyCheck {model} {view} {campaign} {seconds} />
  </PinnedBar>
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
      {#if seat !== null && cast.job}<p class="job">{cast.job(seat)}</p>{/if}
      {#if next === 2 && place !== 'red'}<p class="muted small">{m.campaign_mistakes()}</p>{/if}
    </div>
  </div>
  <div class="stack-2 ruled">
    <h3 class="heading-3">
      {m.campaign_so_far({ stars: totalStars(campaign.nights), most: STARS_A_NIGHT * campaign.nights.length })}
    </h3>
    {#if march !== null && last?.progress}
      {@const [forts, stars] = [last.progress.of - last.progress.taken, STARS_A_NIGHT - totalStars([last])]}
      <p>
        {forts + stars === 0 ? m.march_council_perfect() : m.march_council_cost({ forts, stars })}
        {m.march_council_so_far(march)}
      </p>
    {/if}
    <NightTrack {model} {view} {campaign} />
    <BestMarch best={campaign.best} />
  </div>
  {#if march !== null && view.class === null}<ShareRoad road={march.road} lan={view.lan} />{/if}
</section>

<style>
  section {
    padding: var(--s-3) var(--s-3) var(--s-1);
  }
  .job {
    margin: var(--s-2) 0;
    padding-left: var(--s-3);
    border-left: 4px solid var(--action);
  }
  .next {
    display: flex;
    align-items: start;
    gap: var(--s-3);
    padding: var(--s-3) 0 var(--s-1);
  }
</style>
