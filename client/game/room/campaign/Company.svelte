<script lang="ts">
  import { REACTIONS, type Reaction } from '#shared/engine/room/events.ts';
  import type { CampaignView } from '#shared/wire/room-view.ts';
  import { m } from '#messages';
  import Icon from '#client/ui/parts/Icon.svelte';
  import type { RoomProps } from '../../model/room-model.svelte.ts';
  import PersonName from '../PersonName.svelte';
  import { roomMembersOf } from '../../model/people.ts';
  import PlaceBadge from '../lobby/PlaceBadge.svelte';

  let { model, view, campaign }: RoomProps & { campaign: CampaignView } = $props();

  /** Only faces, which even a computer without an emoji font can show. */
  const FACES: Readonly<Record<Reaction, readonly [emoji: string, words: () => string]>> = {
    cheer: ['😎', m.reaction_cheer],
    laugh: ['😂', m.reaction_laugh],
    gasp: ['😱', m.reaction_gasp],
    sorry: ['😅', m.reaction_sorry],
  };

  const people = $derived(roomMembersOf(view));
</script>

{#if people.length > 1}
  <ul class="line-0" aria-label={m.watch_who()}>
    {#each people as { member, name, place, here } (member)}
      {const reaction = $derived(campaign.reactions[member])}
      <li class={{ away: !here }}>
        <PlaceBadge place={campaign.lineup?.[member] ?? place} />
        <span class="small bold one-line" data-cuts><PersonName {name} /></span>
        {#if campaign.ready.includes(member)}
          <span class="tick" role="img" aria-label={m.campaign_ready()}><Icon name="check" /></span>
        {:else if !here}
          <span class="small muted">{m.lobby_away()}</span>
        {/if}
        {#if reaction !== undefined}
          {#key reaction}
            <span class="reaction" role="img" aria-label={FACES[reaction][1]()}>{FACES[reaction][0]}</span>
          {/key}
        {/if}
      </li>
    {/each}
  </ul>
  <div class="reactions wrap-2" role="group" aria-label={m.reaction_group()}>
    {#each REACTIONS as reaction (reaction)}
      <button
        class="button plain square"
        aria-label={FACES[reaction][1]()}
        aria-pressed={campaign.reactions[view.you.member] === reaction}
        onclick={() => void model.arrange({ type: 'react', with: reaction })}
      >
        {FACES[reaction][0]}
      </button>
    {/each}
  </div>
{/if}

<style>
  ul,
  .reactions {
    align-items: stretch;
    justify-content: center;
    row-gap: var(--s-2);
  }
  li {
    position: relative;
    display: grid;
    flex: 1 0 3rem;
    grid-template-columns: minmax(0, 1fr);
    place-items: start center;
    align-content: start;
    max-width: 5.5rem;
    padding-top: var(--s-2);
  }
  .away > :global(.place) {
    opacity: 0.4;
  }
  .tick,
  .reaction {
    position: absolute;
    animation: pop var(--t-mark) var(--ease);
  }
  .tick {
    top: 1.85rem;
    right: calc(50% + 0.35rem);
    display: flex;
    padding: 2px;
    border: 2px solid var(--raised);
    border-radius: var(--r-round);
    background: var(--army-3);
    color: var(--on-army);
  }
  .tick :global(.icon) {
    width: 0.8rem;
    height: 0.8rem;
  }
  .reaction {
    top: -0.3rem;
    left: 50%;
    z-index: 1;
    border-radius: var(--r-round);
    background: var(--raised);
    font-size: var(--text-5);
    line-height: 1;
  }
  @keyframes pop {
    from {
      transform: scale(0);
    }
    35% {
      transform: scale(2) translateY(-0.25rem);
    }
  }
  .button {
    font-size: var(--text-5);
  }
  .button[aria-pressed='true'] {
    border-color: var(--action);
  }
</style>
