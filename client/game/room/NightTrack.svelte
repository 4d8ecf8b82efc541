<script lang="ts">
  import type { CampaignView, NightView } from '#shared/wire/room-view.ts';
  import { m } from '#messages';
  import NightStars from '../../replay/library/NightStars.svelte';
  import { useCast } from '../../ui/parts/cast.ts';
  import Icon from '../../ui/parts/Icon.svelte';
  import type { RoomProps } from '../model/room-model.svelte.ts';
  import { firstNightOf } from '../model/room-view.ts';
  import { openNight } from './open-replay.ts';
  import { isOldMarchNight, nightName } from '../../ui/words/nights.ts';

  /** A campaign's nights in a row. A finished night shows its stars and forts, and opens its replay. */
  let { model, view, campaign }: RoomProps & { campaign: CampaignView } = $props();

  const cast = useCast();

  const numbers = $derived(Array.from({ length: campaign.length }, (_, i) => i + 1).slice(firstNightOf(campaign) - 1));
  /** The night that is on, or comes next. */
  const current = $derived(campaign.night + (view.mission?.finished === true && campaign.again !== 'chosen' ? 1 : 0));

  let error = $state<string | null>(null);

  async function replay(night: NightView): Promise<void> {
    error = await openNight(model, night);
  }
</script>

<ol aria-label={m.campaign_nights()}>
  {#each numbers as number (number)}
    {const night = $derived(campaign.nights.find((one) => one.number === number))}
    <li aria-current={number === current ? 'step' : null}>
      <span class="stop">
        {#if night?.stars}
          <NightStars stars={night.stars} />
        {:else}
          <span class="number">{number}</span>
        {/if}
      </span>
      <span class="name small">{nightName(cast, number, isOldMarchNight(night))}</span>
      {#if night?.progress}
        <b role="img" aria-label={m.fort_progress(night.progress)}>{night.progress.taken}/{night.progress.of}</b>
      {/if}
      {#if night?.open}
        <span class="replay chip" aria-hidden="true"><Icon name="play" /></span>
        <button
          class="bare-button cover-button"
          aria-label={m.campaign_replay({ number })}
          onclick={() => void replay(night)}
        ></button>
      {/if}
    </li>
  {/each}
</ol>
{#each campaign.replaced ?? [] as night (night.session)}
  {#if night.open && night.progress}
    <button class="button plain" onclick={() => void replay(night)}>
      <Icon name="play" />{m.campaign_replay_replaced({ ...night.progress, number: night.number })}
    </button>
  {/if}
{/each}
{#if error !== null}<p class="fault-text" role="alert">{error}</p>{/if}

<style>
  ol {
    display: grid;
    grid-auto-columns: minmax(min-content, 1fr);
    grid-auto-flow: column;
  }
  li {
    position: relative;
    display: grid;
    grid-template-rows: auto 1fr auto;
    gap: 2px;
    color: var(--ink-2);
    text-align: center;
  }
  .stop {
    display: flex;
    align-items: center;
    height: 1.6rem;
    line-height: 1;
    white-space: nowrap;
  }
  .stop::before,
  .stop::after {
    content: '';
    flex: 1;
    border-top: 2px dotted var(--line);
  }
  li:first-child .stop::before,
  li:last-child .stop::after {
    visibility: hidden;
  }
  .number {
    display: grid;
    place-items: center;
    width: 1.6rem;
    height: 1.6rem;
    border: 1px solid var(--line);
    border-radius: var(--r-round);
    font-weight: 700;
    line-height: 1;
  }
  .name {
    padding: 0 2px;
    line-height: 1.15;
    text-wrap: balance;
  }
  .replay {
    justify-self: center;
  }
  [aria-current] {
    color: var(--ink);
  }
  [aria-current] .number {
    border-color: var(--action);
    background: var(--action);
    color: var(--on-action);
  }
</style>
