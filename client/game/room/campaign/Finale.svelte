<script lang="ts">
  import { untrack, type ComponentProps } from 'svelte';
  import { m } from '#messages';
  import { firstNightOf } from '../../model/room-view.ts';
  import { playableProtocols } from '#client/protocol.ts';
  import PersonName from '../PersonName.svelte';
  import PinnedBar from '../PinnedBar.svelte';
  import Choice from '#client/ui/parts/Choice.svelte';
  import { formatGameTime } from '#client/ui/words/events.ts';
  import { roomSettingsEditor } from '../settings/settings-editor.svelte.ts';
  import BestMarch from '../BestMarch.svelte';
  import ShareRoad from './ShareRoad.svelte';
  import ComingNight from './ComingNight.svelte';
  import Company from './Company.svelte';
  import NightTrack from '../NightTrack.svelte';
  import PlaceBadge from '../lobby/PlaceBadge.svelte';
  import ReadyCheck from './ReadyCheck.svelte';
  import { fetchNightConduct, type NightConduct } from './conduct.ts';
  import { honoursOf } from './honours.ts';
  import { marchTotals, teamRankOf, STARS_A_NIGHT, totalStars } from './score.ts';

  /** The end of a campaign: the team's score and rank, and an honour for each player. */
  let { model, view, campaign, seconds }: ComponentProps<typeof ComingNight> = $props();

  const protocols = playableProtocols();
  const uid = $props.id();

  const stars = $derived(totalStars(campaign.nights));
  const skipped = $derived(firstNightOf(campaign) - 1);
  const most = $derived(STARS_A_NIGHT * (campaign.length - skipped));
  const rank = $derived(teamRankOf(stars, most));
  const isJudged = $derived(campaign.nights.every((night) => night.stars !== null));
  const march = $derived(marchTotals(campaign.nights));
  const isBest = $derived(campaign.nights.some(({ session }) => session === campaign.best?.session));
  const editor = roomSettingsEditor(protocols, () => model);

  /** Null while the records are read. They are read again if a class releases them. */
  let records = $state.raw<readonly (NightConduct | null)[] | null>(null);
  const available = $derived(campaign.nights.map(({ session, open }) => `${session} ${open}`).join());
  $effect(() => {
    void available;
    let current = true;
    void untrack(() =>
      Promise.all(campaign.nights.map((night) => fetchNightConduct(protocols, model, view, night))),
    ).then((read) => {
      if (current) records = read;
    });
    return () => (current = false);
  });
</script>

<section class="card" aria-labelledby={uid}>
  <header>
    <svg class="sunrise" viewBox="-200 -100 400 100" preserveAspectRatio="xMidYMax slice" aria-hidden="true">
      <g class="sun">
        <circle r="112" pathLength="48" />
      </g>
      <path d="M-200 0V-22Q-160 -44 -110 -16T0 -6T110 -18T200 -26V0Z" />
    </svg>
    <h2 class="heading-3" id={uid}>{march === null ? m.campaign_over() : m.march_over()}</h2>
    {#if isJudged}
      <p class="total" role="img" aria-label={m.campaign_total({ stars, most })}>★ {stars}<small>/{most}</small></p>
      <p class="rank heading-5">{rank.title}</p>
      {#if march !== null}
        <p class="heading-4">
          {m.march_total({ ...march, time: formatGameTime(march.length) })}
        </p>
      {/if}
      {#if isBest && campaign.best?.improved}<p class="best heading-4">{m.march_best_new()}</p>{/if}
    {:else}
      <p role="status">{m.judging_short()}</p>
    {/if}
  </header>
  <div class="stack-3 pad-4">
    <NightTrack {model} {view} {campaign} />
    {#if !isBest}<BestMarch best={campaign.best} />{/if}
    {#if isJudged}
      <ul aria-label={m.campaign_honours()} aria-busy={records === null}>
        {#each honoursOf(campaign.nights, records ?? []) as { member, name, place, title, reason }, i (member)}
          <li class="ruled row-2" style:--turn={i + 2}>
            <PlaceBadge {place} />
            <div>
              <p class="heading-3">
                <PersonName {name} />{#if records !== null}&nbsp;· <span>{title}</span>{/if}
              </p>
              <p class="muted small">{records === null ? m.judging_short() : reason}</p>
            </div>
          </li>
        {/each}
      </ul>
      <p class="heading-3">
        {rank.next === null ? m.campaign_again_perfect() : m.campaign_again({ count: rank.next - stars })}
      </p>
    {/if}
    {#if march !== null && view.class === null}
      {const { road } = $derived(campaign)}
      <ShareRoad road={march.road} lan={view.lan} />
      {#if view.you.host}
        <Choice
          legend={m.march_road_choice()}
          options={[
            [undefined, m.march_road_new()],
            [march.road, m.march_road_again()],
          ]}
          value={road}
          onchange={(next: string | undefined) => editor.changeCampaign({ road: next })}
        />
      {:else}
        <p role="status">{road === undefined ? m.march_road_next_new() : m.march_road_next({ road })}</p>
      {/if}
    {/if}
    {#if skipped > 0}
      <ComingNight {model} {view} {campaign} {seconds} />
    {:else}
      <PinnedBar>
        <ReadyCheck {model} {view} {campaign} {seconds} />
      </PinnedBar>
    {/if}
    <Company {model} {view} {campaign} />
  </div>
</section>

<style>
  header {
    position: relative;
    display: grid;
    justify-items: center;
    padding: var(--s-3) var(--s-3) var(--s-6);
    overflow: hidden;
    background: linear-gradient(var(--valley-deep), var(--valley) 55%, #5b4a58);
    color: var(--on-valley);
    text-align: center;
  }
  header > :not(svg) {
    position: relative;
  }
  .sunrise {
    position: absolute;
    inset: 0 0 -1px;
    width: 100%;
    height: calc(100% + 1px);
    fill: var(--raised);
  }
  .sun {
    animation: spread calc(3 * var(--t-mark)) var(--ease);
  }
  /* The rays are drawn as the dashes of a very wide stroke. */
  circle {
    fill: none;
    stroke: var(--lantern);
    stroke-width: 224;
    stroke-dasharray: 1;
    opacity: 0.1;
  }
  @keyframes spread {
    from {
      transform: rotate(-40deg) scale(0.1);
    }
  }
  .total {
    color: var(--lantern);
    font: 600 calc(2 * var(--text-6)) / 1.1 var(--font-display);
    animation: stamp var(--t-mark) var(--ease);
  }
  small {
    font-size: var(--text-5);
  }
  .rank {
    animation: stamp var(--t-mark) var(--ease) var(--t-mark) backwards;
  }
  .best {
    margin-top: var(--s-2);
    padding: 0 var(--s-3);
    border: 3px double;
    color: var(--lantern);
    transform: rotate(-4deg);
    animation: stamp var(--t-mark) var(--ease) calc(2 * var(--t-mark)) backwards;
  }
  li {
    animation: appear var(--t-seal) var(--ease) calc(var(--turn) * var(--t-seal)) backwards;
  }
</style>
