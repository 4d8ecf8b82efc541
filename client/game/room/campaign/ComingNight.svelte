<script lang="ts">
  import type { CampaignView } from '#shared/wire/room-view.ts';
  import { m } from '#messages';
  import { useCast } from '#client/ui/parts/cast.ts';
  import NightCard from '#client/ui/parts/NightCard.svelte';
  import type { RoomProps } from '../../model/room-model.svelte.ts';
  import PinnedBar from '../PinnedBar.svelte';
  import PlaceBadge from '../lobby/PlaceBadge.svelte';
  import ReadyCheck from './ReadyCheck.svelte';
  import { sentenceGap } from '#client/ui/words/text.ts';

  /** Previews the next night. A phone shows its picture lower down, so the main button scrolls there first. */
  interface Props extends RoomProps {
    campaign: CampaignView;
    seconds: number | null;
  }
  let { model, view, campaign, seconds }: Props = $props();

  /** With this many seconds left, the page shows the picture automatically. */
  const LAST_CALL = 10;

  const cast = useCast();

  const isRepeat = $derived(campaign.again === 'chosen');
  const number = $derived(isRepeat ? campaign.night : (campaign.night % campaign.length) + 1);
  const place = $derived(campaign.next);

  let card = $state<HTMLElement>();
  let isSeen = $state(false);
  const isDue = $derived(cast.nightPicture !== undefined && !isSeen && !isRepeat);

  function show(): void {
    isSeen = true;
    card?.scrollIntoView();
  }

  $effect(() => {
    if (!isDue || card === undefined) return undefined;
    const observer = new IntersectionObserver(
      (entries) => (isSeen ||= entries.some(({ intersectionRatio }) => intersectionRatio >= 0.9)),
      // The pinned bar covers the bottom of the screen.
      { threshold: 0.9, rootMargin: '0px 0px -100px' },
    );
    observer.observe(card);
    return () => observer.disconnect();
  });

  $effect(() => {
    if (isDue && seconds !== null && seconds <= LAST_CALL) show();
  });
</script>

<div class="idea" bind:this={card}>
  <NightCard
    {cast}
    nightNumber={number}
    words={place === 'red' ? m.red_night_briefing({ goal: cast.redGoal() }) : undefined}
  />
</div>
{#if place !== null}
  <div class="row-2">
    <PlaceBadge {place} />
    <p>
      <b>
        {m.night_next_seat({ who: place === 'red' ? m.lobby_red_seat() : cast.label(place) })}
      </b>{sentenceGap()}{#if place !== 'red' && campaign.newToNextRole}{cast.job?.(place)}{/if}
    </p>
  </div>
{/if}
<!-- The march omits this note, because it guides each role's first fort, on whichever night that falls. -->
{#if view.mission?.number === 1 && place !== 'red' && cast.outline.campaignOf === undefined}
  <p class="muted small">{m.campaign_mistakes()}</p>
{/if}
<PinnedBar>
  <ReadyCheck {model} {view} {campaign} {seconds} unseen={isDue ? { number, show } : undefined} />
</PinnedBar>

<style>
  .idea {
    scroll-margin-top: var(--s-4);
  }
</style>
