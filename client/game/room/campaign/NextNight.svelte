<script lang="ts">
  import type { CampaignView } from '#shared/wire/room-view.ts';
  import BestMarch from '../BestMarch.svelte';
  import NightTrack from '../NightTrack.svelte';
  import ComingNight from './ComingNight.svelte';
  import Company from './Company.svelte';
  import { STARS_A_NIGHT, totalStars } from './score.ts';
  import Finale from './Finale.svelte';
  import { m } from '#messages';
  import { provideCast } from '#client/ui/parts/cast.ts';
  import { PolledValue } from '#client/ui/parts/ticking.svelte.ts';
  import type { RoomProps } from '../../model/room-model.svelte.ts';

  /** What follows a night's result. */
  let { model, view, campaign }: RoomProps & { campaign: CampaignView } = $props();

  // Name the seats after their current players. The result above provides a cast with last night's players.
  provideCast(() => view);

  const clock = new PolledValue(() => performance.now());
  const seconds = $derived(model.nextAt === null ? null : Math.max(0, Math.round((model.nextAt - clock.now) / 1000)));
</script>

{#if campaign.night === campaign.length}
  <Finale {model} {view} {campaign} {seconds} />
{:else}
  <section class="card stack-2 pad-4" aria-label={m.campaign_between()}>
    <ComingNight {model} {view} {campaign} {seconds} />
    <Company {model} {view} {campaign} />
    <div class="stack-2 ruled">
      <h3 class="heading-3">
        {m.campaign_so_far({ stars: totalStars(campaign.nights), most: STARS_A_NIGHT * campaign.nights.length })}
      </h3>
      <NightTrack {model} {view} {campaign} />
      <BestMarch best={campaign.best} />
    </div>
  </section>
{/if}
