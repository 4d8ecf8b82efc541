<script lang="ts">
  import { untrack, type Snippet } from 'svelte';
  import { grouped } from '#shared/class/base/collections.ts';
  import { FEWEST_IN_NEW_ROOM } from '#shared/class/meetings/rooms/seating.ts';
  import { m } from '#messages';
  import Icon from '#client/ui/parts/Icon.svelte';
  import type { DashboardProps } from '../../base/class-model.svelte.ts';
  import { dashboardProtocols } from '../../base/class-protocols.ts';
  import { hidden } from '../../base/hidden.svelte.ts';
  import type { RoomProgress } from './campaign-progress.ts';
  import NextGame from './NextGame.svelte';
  import NamesSwitch from '../../base/parts/NamesSwitch.svelte';
  import { studentStatuses, withoutOutcomes } from './people.ts';
  import { shownName } from '../../people/student-names.ts';
  import { watchRooms, type CardSize, type RoomCardModel } from './room-card-model.svelte.ts';
  import RoomCard from './RoomCard.svelte';
  import RunControls from './RunControls.svelte';
  import { waitingStudents } from './seat-options.ts';
  import StepLayout from './StepLayout.svelte';
  import OutcomesSwitch from './OutcomesSwitch.svelte';
  import { isHeldBack } from '#shared/class/meetings/agenda/agenda.ts';

  interface Props extends DashboardProps {
    heading?: string | undefined;
    /** Given during a campaign, whose nights end by themselves. */
    progress?: readonly RoomProgress[];
    /** True if each room starts its next game automatically, and seats latecomers then. */
    goesOn?: boolean;
    onroom: (code: string) => void;
    /** The line above the cards, while this step's games are on. */
    children?: Snippet;
    /** Shown until there is a room. */
    empty?: Snippet;
  }
  let { model, view, heading, progress, goesOn = progress !== undefined, onroom, children, empty }: Props = $props();

  /** The most rooms that get large cards, and medium ones. */
  const MOST = { large: 4, medium: 12 };

  const cardsNow = watchRooms(dashboardProtocols(), () => ({ model, view }));

  let picked = $state<string | null>(null);

  const cards = $derived(cardsNow());
  const size: CardSize = $derived(
    cards.length <= MOST.large ? 'large' : cards.length <= MOST.medium ? 'medium' : 'compact',
  );
  const people = $derived(studentStatuses(view, cards));
  const byRoom = $derived(
    grouped(hidden.outcomes ? people.map(withoutOutcomes) : people, ({ room }) => (room === null ? [] : [room.code])),
  );
  const finished = $derived(grouped(view.played, ({ room, result }) => (result === undefined ? [] : [room])));
  /** In battles, offline students don't count as waiting, because they are seated as soon as they connect. */
  const waiting = $derived(
    waitingStudents(view).filter(({ is }) => is === 'here' || !goesOn || progress !== undefined),
  );
  const { at, games, elapsed } = $derived(view.agenda);
  const nights = $derived(
    goesOn
      ? { held: view.agenda.nightsHeld, hold: (on: boolean) => void model.teach({ type: 'hold-nights', on }) }
      : undefined,
  );
  /** An agenda may open with this step, and then nobody has started it yet. */
  const isOn = $derived(games === 'on' && elapsed !== null);

  const TALLIES = [
    ['won', m.board_count_won],
    ['broken', m.board_count_broken],
    ['playing', m.board_count_playing],
    ['paused', m.board_count_paused],
    ['over', m.board_count_over],
  ] as const;
  function standingOf({ summary, isWon }: RoomCardModel): string | undefined {
    if (hidden.outcomes) return summary?.phase;
    if (summary?.outcome?.kind === 'broken') return 'broken';
    return isWon ? 'won' : summary?.phase;
  }
  const standings = $derived(cards.map(standingOf));

  /** Screen readers announce that a room has decided, broken agreement or got stuck. */
  let news = $state('');
  let before: readonly string[] | null = null;
  $effect(() => {
    const all = cards
      .filter(({ summary }) => (summary?.outcome?.kind ?? 'undecided') !== 'undecided')
      .map(({ number, outcomeWords }) => m.board_news({ number, outcome: outcomeWords }));
    const fresh = all.filter((one) => before?.includes(one) === false);
    before = all;
    if (fresh.length > 0 && !untrack(() => hidden.outcomes)) news = fresh.join(m.list_comma());
  });
</script>

{#snippet nextGame(card: RoomCardModel)}<NextGame {model} {view} {card} />{/snippet}

<StepLayout {model} {view} {onroom} {people} {cards} {heading} bind:picked>
  {#snippet status()}
    {#each TALLIES as [kind, words] (kind)}
      {const count = $derived(standings.filter((one) => one === kind).length)}
      {#if count > 0}
        <span class={['chip', { 'soft-good': kind === 'won', 'soft-bad': kind === 'broken' }]}>
          {#if kind === 'won'}<Icon name="check" />{:else if kind === 'broken'}<Icon name="warn" />{/if}{words({
            count,
          })}
        </span>
      {/if}
    {/each}
  {/snippet}
  {#snippet actions()}
    {#if cards.length > 0}
      <RunControls {cards} {isOn} ends={progress === undefined} {nights}>
        {#snippet menu()}
          <OutcomesSwitch />
          <NamesSwitch />
        {/snippet}
      </RunControls>
    {/if}
  {/snippet}
  {#if isOn}
    {@render children?.()}
  {:else if games === 'paused'}
    <p>{m.now_games_paused()}</p>
  {:else}
    <p class="line-2">
      {#if elapsed !== null}{m.now_games_idle()}{/if}
      <button class="button" onclick={() => void model.teach({ type: 'go', from: at, to: at, preview: true })}>
        {elapsed === null ? m.plan_next_play() : m.now_play_on()}
      </button>
    </p>
  {/if}
  {#if isOn && waiting.length > 0}
    <p class="line-2">
      {m.wall_waits({ names: waiting.map(shownName).join(m.list_comma()) })}
      {#if progress !== undefined && cards.length > 0 && waiting.length < FEWEST_IN_NEW_ROOM}
        <span>{m.now_seat_mission()}</span>
      {:else}
        <button class="button" onclick={() => void model.teach({ type: 'seat', all: false })}>
          {m.now_seat_late()}
        </button>
      {/if}
    </p>
  {/if}
  <p class="hidden" role="status">{news}</p>
  {#if cards.length === 0}
    {#if empty}{@render empty()}{:else}<p class="quiet large">{m.board_none()}</p>{/if}
  {:else}
    <ul class="tiles {size}-cards" aria-label={m.board_title()}>
      {#each cards as card (card.code)}
        <RoomCard
          {card}
          {size}
          isTall={cards.length <= 2}
          people={byRoom.get(card.code) ?? []}
          finished={finished.get(card.code) ?? []}
          progress={progress?.find(({ room }) => room === card.number)}
          next={goesOn && isOn ? nextGame : undefined}
          isHeld={goesOn && isHeldBack(view.agenda, card.code)}
          onopen={() => onroom(card.code)}
          onpick={(student: string) => (picked = student)}
        />
      {/each}
    </ul>
  {/if}
</StepLayout>

<style>
  .large-cards {
    grid-template-columns: repeat(auto-fit, minmax(min(100%, 24rem), 1fr));
    gap: var(--s-3);
  }
  .medium-cards {
    --tile: 17rem;
  }
  .compact-cards {
    --tile: 7.5rem;
    gap: var(--s-1);
  }
</style>
