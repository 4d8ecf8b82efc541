<script lang="ts">
  import { untrack } from 'svelte';
  import type { Snippet } from 'svelte';
  import { protocolIn } from '#shared/engine/game/protocol-id.ts';
  import { isAcceptor, type Seat } from '#shared/engine/game/seats.ts';
  import type { PlayedGame } from '#shared/wire/class-view.ts';
  import { takeIdleFocus } from '#client/platform/browser/keep-focus.ts';
  import { m } from '#messages';
  import { provideCast } from '#client/ui/parts/cast.ts';
  import Icon from '#client/ui/parts/Icon.svelte';
  import { offeredProtocols } from '#client/protocol.ts';
  import { seatNamesOf } from '#client/ui/words/named-cast.ts';
  import { nightTitle } from '#client/ui/words/nights.ts';
  import { capitalised } from '#client/ui/words/text.ts';
  import { hidden } from '../../base/hidden.svelte.ts';
  import { providedReplays } from '../../base/replays.ts';
  import CardSeat from './CardSeat.svelte';
  import CardValley from './CardValley.svelte';
  import EarlierGames from './EarlierGames.svelte';
  import GoalMark from './GoalMark.svelte';
  import type { RoomProgress } from './campaign-progress.ts';
  import OutcomeChip from './OutcomeChip.svelte';
  import { helpNeedOf, type PersonInRoom } from './people.ts';
  import type { CardSize, RoomCardModel } from './room-card-model.svelte.ts';
  import RoomStars from './RoomStars.svelte';
  import { formatGameTime } from '#client/ui/words/events.ts';

  interface Props {
    card: RoomCardModel;
    size: CardSize;
    /** True if the cards fit in one row, which leaves room for their tables of rounds. */
    isTall: boolean;
    people: readonly PersonInRoom[];
    /** The room's finished games in this sitting. */
    finished: readonly PlayedGame[];
    /** Undefined outside a campaign. */
    progress: RoomProgress | undefined;
    /** Given if the room starts its next game by itself. */
    next: Snippet<[RoomCardModel]> | undefined;
    isHeld: boolean;
    onopen: () => void;
    onpick: (student: string) => void;
  }
  let { card, size, isTall, people, finished, progress, next, isHeld, onopen, onpick }: Props = $props();

  const uid = $props.id();
  const protocols = offeredProtocols();
  const replays = providedReplays();

  const { number, summary, review, view } = $derived(card);
  // Once the game is over, other people may take its seats.
  provideCast(
    () => summary ?? {},
    () => (view?.phase === 'playing' ? seatNamesOf(view) : new Map()),
  );

  let failure = $state<string | null>(null);
  let tableHeight = $state(0);

  const isCompact = $derived(size === 'compact');
  const { picture: Picture, rounds, lineWords } = $derived(card.protocol.dashboard.rooms);
  const showsTable = $derived(isTall && !hidden.outcomes && summary?.phase !== 'lobby');
  const table = $derived(showsTable ? card.table : null);
  const seats = $derived(view?.seats ?? []);
  const far = $derived(seats.map(({ seat }) => seat).filter(isAcceptor));
  const near = $derived(seats.map(({ seat }) => seat).filter((seat) => !isAcceptor(seat)));
  const troubled = $derived(people.filter((one) => ![null, 'weak', 'hinted'].includes(helpNeedOf(one))).length);
  /** The red army may hold a dozen letters at once, so they are only counted. */
  const held = $derived(summary?.phase === 'playing' ? card.letters.filter(({ isHeld }) => isHeld).length : 0);
  const isOver = $derived(summary?.phase === 'over');
  const earlier = $derived(hidden.outcomes ? [] : finished.filter(({ session }) => session !== summary?.session));
  const replay = $derived(isOver && review !== null && summary?.session ? replays(summary.session) : null);
  const line = $derived.by(() => {
    if (!summary?.outcome || view === null || isOver || hidden.outcomes) return '';
    return card.breachWords ?? lineWords(summary, view.armies, card.now);
  });
  const waits = $derived(next !== undefined && (isHeld ? summary?.phase !== 'paused' : card.nextIn !== null));

  function takeFocusBack(button: HTMLElement): void {
    untrack(() => {
      if (card.wasOpen) takeIdleFocus(button);
      card.wasOpen = false;
    });
  }
</script>

{#snippet camps(row: readonly Seat[], side: string)}
  <div class="camps equal-columns {side}">
    {#each seats.filter(({ seat }) => row.includes(seat)) as place (place.seat)}
      {const person = $derived(people.find(({ seat, plays }) => plays && seat === place.seat))}
      <CardSeat {card} {place} {person} {size} {onpick} />
    {/each}
  </div>
{/snippet}
{#snippet history()}
  {#if earlier.length > 0}
    <EarlierGames games={earlier} {size} onreplay={(words: string | null) => (failure = words)} />
  {/if}
{/snippet}
{#snippet standstill()}
  {#if summary?.phase === 'paused'}
    <p class="row-2"><Icon name="pause" />{capitalised(m.board_paused())}</p>
  {:else if review !== null && !hidden.outcomes}
    {#if card.outcomeWords !== card.briefWords}<p class="bold">{card.outcomeWords}</p>{/if}
    {#if summary?.slips.length}<p>{m.verdict_mistakes({ count: summary.slips.length })}</p>{/if}
  {:else if isOver}
    {capitalised(m.board_over())}
  {/if}
{/snippet}

<li
  class={[size, { tall: isTall, tabled: table !== null, many: far.length > 3, marches: Picture !== undefined }]}
  aria-labelledby="{uid}-name"
>
  <header>
    <h3>
      <button
        class="opener bare-button"
        aria-label={
          hidden.outcomes ? m.people_open_room({ number }) : m.board_open_room({ number, outcome: card.outcomeWords })
        }
        onclick={onopen}
        {@attach takeFocusBack}
      >
        <span id="{uid}-name">{m.board_room({ number })}</span>
      </button>
    </h3>
    {#if isCompact}
      {#if isHeld}
        <span class="countdown" role="img" aria-label={m.board_room_held()}><Icon name="pause" /></span>
      {:else if card.nextIn !== null}
        <span class="countdown small" role="timer" aria-label={m.board_next_in({ seconds: card.nextIn })}>
          {formatGameTime(card.nextIn * 1000)}
        </span>
      {/if}
      {#if troubled > 0}
        <span class="chip troubled" role="img" aria-label={m.people_in_trouble({ count: troubled })}>
          <Icon name="bell" />{troubled}
        </span>
      {/if}
    {:else}
      {#if view?.series}<span class="battle muted">{m.board_battle(view.series)}</span>{/if}
      {#if size === 'large'}{@render history()}{/if}
      {#if !hidden.outcomes}<OutcomeChip {card} />{/if}
    {/if}
  </header>
  {#if size !== 'large'}{@render history()}{/if}
  {#if progress !== undefined && !isCompact}
    <p class="night spread small">
      {nightTitle(protocolIn(protocols, progress).cast, progress.nightNumber)}<RoomStars nights={progress.nights} />
    </p>
  {/if}
  {@render camps(far, 'far')}
  {#if isCompact}
    <div class="strip">
      {#if !hidden.outcomes}<OutcomeChip {card} />{/if}
    </div>
  {:else if Picture !== undefined && summary?.outcome && !hidden.outcomes}
    <div class="road small"><Picture reading={summary} />{@render standstill()}</div>
  {:else if rounds !== undefined && view !== null && table !== null && table.length > 0}
    <div class="table">
      <div class="rows" bind:clientHeight={tableHeight}>
        <rounds.Table {table} armies={view.armies} room={tableHeight || Infinity} />
      </div>
      <div class="standstill small">{@render standstill()}</div>
    </div>
  {:else}
    <CardValley
      {card}
      {far}
      {near}
      isLarge={size === 'large'}
      showsLetters={!hidden.outcomes && summary?.phase === 'playing'}
    >
      {@render standstill()}
    </CardValley>
  {/if}
  {@render camps(near, 'near')}
  {#if !isCompact && (waits || !hidden.outcomes)}
    <footer class="small muted">
      {#if waits}{@render next?.(card)}{/if}
      <p class="one-line" title={failure ?? line} data-cuts role={failure === null ? undefined : 'alert'}>
        {failure ?? line}
      </p>
      {#if !hidden.outcomes}
        {#if held > 0}<span class="fault-text">{m.board_held({ count: held })}</span>{/if}
        <GoalMark isMet={card.isGoalMet} />
      {/if}
      {#if replay !== null && !hidden.outcomes}
        <button
          class="replay bare-button text-button bold"
          aria-label={m.board_replay_room({ number })}
          onclick={async () => (failure = await replay(card.isWon ? 0 : (review?.from.seq ?? 0)))}
        >
          {m.board_replay()}
        </button>
      {/if}
    </footer>
  {/if}
</li>

<style>
  li {
    --card-text: var(--text-1);
    --card-inset: var(--s-2);
    --seat-height: 3.45rem;
    --valley-height: 5.5rem;
    position: relative;
    display: flex;
    flex-direction: column;
    min-width: 0;
    border: 1px solid var(--edge);
    border-radius: var(--r-control);
    background: var(--raised);
  }
  li:hover {
    border-color: var(--line);
  }
  .large {
    --card-text: var(--text-2);
    --card-inset: var(--s-3);
    --seat-height: 3.65rem;
    --valley-height: 4.4rem;
  }
  .tall {
    --seat-height: 4rem;
    --valley-height: 8rem;
    --seat-padding: var(--s-2);
  }
  .tabled {
    --gutter: 4.5rem;
    --valley-height: clamp(14rem, 100dvh - 31rem, 30rem);
  }
  /* Seats are shorter in a march, because the road already shows what they hold. */
  .marches {
    --seat-height: 2.4em;
  }
  .compact {
    --card-inset: var(--s-1);
    --seat-height: 1.5rem;
    padding-bottom: 2px;
  }
  header,
  footer {
    display: flex;
    align-items: center;
    gap: calc(0.4 * var(--card-text));
    min-height: 2.1rem;
    padding: 0 var(--card-inset);
    white-space: nowrap;
  }
  .large header {
    flex-wrap: wrap;
    row-gap: 0;
  }
  .compact header {
    min-height: 1.5rem;
  }
  header > :global(.chip) {
    margin-left: auto;
  }
  .opener {
    padding: 0;
    font: 700 calc(1.4 * var(--card-text)) / 1.5rem var(--font-display);
  }
  .compact .opener {
    font-size: var(--text-2);
  }
  .opener:hover {
    text-decoration: underline;
  }
  /* A click anywhere on the card opens the room, except on a student. */
  .opener::after {
    content: '';
    position: absolute;
    inset: 0;
    z-index: 1;
  }
  .battle {
    font-size: var(--card-text);
  }
  .countdown {
    margin-left: auto;
  }
  .countdown :global(.icon) {
    display: block;
    width: 1em;
    height: 1em;
  }
  .countdown + .troubled {
    margin-left: 0;
  }
  .troubled {
    gap: 2px;
    min-height: 1.2rem;
    padding: 0 0.4rem;
    background: var(--focus);
    color: var(--raised);
  }
  .night {
    padding: 0 var(--s-2) var(--s-1);
  }
  .camps {
    gap: 2px;
    padding: 0 var(--s-1);
  }
  .far {
    --gate: calc(100% - 2px) 0 auto;
  }
  .near {
    --gate: auto 0 calc(100% - 2px);
  }
  .strip {
    display: flex;
    justify-content: center;
    height: 1.25rem;
    margin: 1px 0;
    background: var(--valley);
  }
  /* The padding leaves room for the seats' chips. */
  .table {
    display: grid;
    grid-template: minmax(0, 1fr) auto / minmax(0, 1fr);
    height: var(--valley-height);
    padding: 1.1rem 0;
    background: var(--valley);
    color: var(--on-valley);
    text-align: center;
  }
  .standstill {
    display: grid;
    justify-items: center;
    padding: 0 var(--s-2);
  }
  /* Each general stands above their own column. More than three need the card's whole width. */
  .tabled:not(.many) .far {
    padding-left: var(--gutter);
  }
  @media (max-width: 36rem) {
    .tabled .camps {
      --card-text: var(--text-1);
    }
  }
  .road {
    margin: 1.1rem 0;
    padding: 0 var(--s-2);
  }
  .tall .road {
    margin: var(--s-6) 0;
  }
  .tall :is(header, footer) {
    min-height: var(--touch);
  }
  footer {
    min-height: 1.75rem;
    margin-top: auto;
  }
  footer p {
    flex: 1;
  }
  .replay {
    z-index: 2;
    align-self: stretch;
    color: var(--ink);
  }
  .compact :global(.outcome) {
    min-height: 0;
    padding: 0;
    border-radius: 0;
    font-weight: 400;
    flex: 1;
    justify-content: center;
  }
  .compact :global(.outcome.undecided) {
    background: none;
    color: var(--on-valley-2);
  }
</style>
