<script lang="ts">
  import type { MatchView, RoomView } from '#shared/wire/room-view.ts';
  import { m } from '#messages';
  import Icon from '../../ui/parts/Icon.svelte';
  import { hasWinner, nameIn, timeWords } from '../model/match-words.ts';

  /** The commanders' times as bars that run towards the deadline, and below them those who are still to command. */
  let { view, match }: { view: RoomView; match: MatchView } = $props();

  const deadline = $derived((view.game?.header.redLimits?.ends ?? 0) / 1000);
  const isAway = (member: string): boolean =>
    [...view.seats, view.red].some((one) => one?.member === member && !one.here);
  const isTieBroken = (seconds: number, movesLeft: number): boolean =>
    match.ladder.some((other) => other.seconds === seconds && other.movesLeft !== movesLeft);
</script>

{#snippet name(member: string)}
  <span class="name one-line" data-cuts><bdi>{nameIn(view, member)}</bdi></span>
{/snippet}

<ol aria-label={m.match_ladder()}>
  {#each match.ladder as { member, place: rank, seconds, movesLeft, below } (member)}
    <li class={{ own: member === view.you.member, first: rank === 1 }} style:--held={seconds / deadline}>
      {#if hasWinner(match) && rank === 1}
        <span><Icon name="host" /><span class="hidden">{rank}</span></span>
      {:else}
        <span class="place">{rank}</span>
      {/if}
      {@render name(member)}
      <span class="note small one-line" data-cuts>
        {#if below !== undefined}
          {m.match_below({ name: nameIn(view, below) })}
        {:else if isTieBroken(seconds, movesLeft)}
          {m.match_moves_left({ count: movesLeft })}
        {/if}
      </span>
      <b class="time">{timeWords(seconds)}</b>
    </li>
  {/each}
  {#each match.waiting as member (member)}
    <li class={['waiting', { own: member === view.you.member }]}>
      <span class="place"></span>
      {@render name(member)}
      <span class="note small">
        {#if isAway(member)}
          {m.lobby_away()}
        {:else if member === view.versus?.next}
          {m.match_next()}
        {/if}
      </span>
      <span class="time" aria-hidden="true">–:––</span>
    </li>
  {/each}
</ol>

<style>
  ol {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    align-content: center;
    gap: var(--s-1);
    padding: var(--s-2) var(--s-3);
    border-radius: var(--r-control);
    background: var(--valley);
    color: var(--on-valley);
  }
  li {
    display: grid;
    grid-template: auto 0.375rem / 1.25rem minmax(3rem, 1fr) fit-content(45%) auto;
    align-items: baseline;
    column-gap: var(--s-2);
    font: var(--text-3) / 1.35 var(--font-display);
  }
  /* The red bar is the time held, and the track behind it the whole clock. */
  li::after {
    --end: calc(100% * min(1, var(--held, 0)));
    content: '';
    grid-column: 2 / -1;
    align-self: stretch;
    border-radius: var(--r-round);
    background: linear-gradient(to right, var(--red-on-valley) var(--end), var(--valley-deep) var(--end));
    forced-color-adjust: none;
  }
  .own .name {
    text-decoration: underline;
    text-underline-offset: 3px;
  }
  .first {
    font-weight: 700;
    font-size: var(--text-4);
  }
  .place,
  .note,
  .waiting {
    color: var(--on-valley-2);
  }
  .note {
    font-family: var(--font-body);
    font-weight: 400;
  }
  .time {
    font-variant-numeric: tabular-nums;
  }
  @media (min-width: 62rem) {
    ol {
      gap: var(--s-4);
      padding: var(--s-5);
    }
    li {
      grid-template: auto 0.875rem / 2rem minmax(3rem, 1fr) fit-content(45%) auto;
      font-size: var(--text-5);
    }
    .first {
      font-size: var(--text-6);
    }
  }
</style>
