<script lang="ts">
  import { countStars } from '../../shared/game/verdict.ts';
  import type { CampaignView, RoomView } from '../../shared/wire/room-view.ts';
  import { m } from '../i18n/generated/messages.js';
  import type { RoomModel } from '../play/room-model.svelte.ts';
  import { nightName } from '../words/missions.ts';

  /** A campaign's nights in a row. A finished night shows its stars, and opens its replay. */
  let { view, campaign }: { model: RoomModel; view: RoomView; campaign: CampaignView } = $props();

  const numbers = $derived(Array.from({ length: campaign.length }, (_, i) => i + 1));
  /** The night that is on, or comes next. */
  const current = $derived(campaign.night + (view.mission?.finished === true ? 1 : 0));
</script>

<ol aria-label={m.campaign_nights()}>
  {#each numbers as number (number)}
    {@const night = campaign.nights.find((one) => one.number === number)}
    <li aria-current={number === current ? 'step' : null}>
      <span class="stop">
        {#if night?.stars}<span class="stars">{'★'.repeat(countStars(night.stars))}</span>
        {:else}<span class="number">{number}</span>{/if}
      </span>
      <span class="name small">{nightName(view, number)}</span>
    </li>
  {/each}
</ol>

<style>
  ol {
    display: grid;
    grid-auto-columns: minmax(min-content, 1fr);
    grid-auto-flow: column;
  }
  li {
    position: relative;
    display: grid;
    align-content: start;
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
  /* The road from one night to the next. */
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
