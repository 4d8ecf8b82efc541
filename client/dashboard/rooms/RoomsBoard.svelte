<script lang="ts">
  import { untrack, type Snippet } from 'svelte';
  import type { RuleBreak } from '../../../shared/class/violations-by-person.ts';
  import type { Seat } from '../../../shared/game/seats.ts';
  import type { DeskView } from '../../../shared/wire/class-view.ts';
  import type { ClassModel } from '../../class/class-model.svelte.ts';
  import PictureKey from '../../diagram/PictureKey.svelte';
  import { m } from '../../i18n/generated/messages.js';
  import Later from '../../parts/Later.svelte';
  import LessonFold from './LessonFold.svelte';
  import Fold from '../../parts/Fold.svelte';
  import { counts, passes, sorted } from './sort-rooms.ts';
  import { BoardView, studentAt } from './board-view.svelte.ts';
  import BoardFilters from './BoardFilters.svelte';
  import { outcomeWords } from './card-words.ts';
  import type { RoomSummary } from './room-summary.ts';
  import ViolationsByRound from './ViolationsByRound.svelte';
  import { JudgedViolations } from './judged-violations.svelte.ts';
  import RoomCard from './RoomCard.svelte';
  import type { RoomCardModel } from './room-card-model.svelte.ts';
  import RunControls from './RunControls.svelte';
  import SharedSettings from './SharedSettings.svelte';

  /** Shows and controls all rooms of a class. On the wall it is read-only. */
  interface Props {
    model: ClassModel;
    view: DeskView;
    look?: BoardView;
    /** The code of the room that is shown in full. */
    opened?: string | null;
    wall?: boolean;
    /** Starts a debrief of a game with the open room. */
    onlead?: (session: string) => void;
    /** Above everything else, while no room is open. */
    top?: Snippet;
  }
  let { model, view, look = new BoardView(), opened = $bindable(null), wall = false, onlead, top }: Props = $props();

  /** The cards' polling interval. Logs may grow much faster. */
  const LOOK_MS = 250;

  let said = $state('');

  $effect.pre(() => {
    const { rooms } = model;
    const now = view;
    untrack(() => {
      look.keep(now, rooms);
      lookAgain();
    });
  });

  $effect(() => {
    const timer = setInterval(lookAgain, LOOK_MS);
    return () => clearInterval(timer);
  });

  function lookAgain(): void {
    const news = look.lookAgain(view).filter(([card, before]) => isNews(before, card.summary));
    if (news.length > 0 && !wall) said = news.map(([card]) => announced(card)).join(m.list_comma());
  }

  /** True if a time was just chosen, agreement broke, or the room got stuck. Screen readers announce it. */
  function isNews(before: RoomSummary | null, now: RoomSummary | null): boolean {
    const kind = now?.outcome?.kind ?? null;
    return before !== null && kind !== null && kind !== 'undecided' && kind !== (before.outcome?.kind ?? null);
  }

  function announced({ number, summary }: RoomCardModel): string {
    return m.board_news({ number, outcome: outcomeWords(summary) });
  }

  /** Violations in running games, as this page sees them. The server reports those of all other games. */
  const live = $derived(
    new Map(
      look.cards.flatMap(({ code, summary }) => {
        if (summary === null || summary.session === null || !['playing', 'paused'].includes(summary.phase)) return [];
        const by = (seats: readonly Seat[]) => seats.map((seat) => studentAt(view, code, seat)?.student ?? null);
        const { session, slips } = summary;
        return [[session, slips.map(({ rule, seats }): RuleBreak => ({ rule, by: by(seats) }))] as const];
      }),
    ),
  );
  /** Attempts at assignments belong to no round. */
  const inRounds = $derived(view.played.filter(({ assignment }) => assignment === undefined));
  const past = untrack(() => new JudgedViolations(model.request));

  const shown = $derived(
    sorted(
      look.cards.filter((one) => passes(one, look.filter)),
      look.sort,
    ),
  );
  const chosen = $derived(look.cards.filter(({ code }) => look.selected.includes(code)));
  const everywhere = $derived(chosen.length === 0);
  const targets = $derived(everywhere ? look.cards : chosen);
  const full = $derived(look.cards.find(({ code }) => code === opened) ?? null);

  function select(code: string, on: boolean): void {
    look.selected = [...look.selected.filter((one) => one !== code), ...(on ? [code] : [])];
  }

  let board = $state<HTMLElement>();

  /** Opening a room moves the focus into it. Closing it moves the focus to that room's card. */
  let before = untrack(() => opened);
  let enters = false;
  function enter(): void {
    if (enters) board?.querySelector<HTMLElement>('[data-back]')?.focus();
  }
  $effect(() => {
    const was = before;
    before = opened;
    enters = was === null && opened !== null;
    if (was !== null && opened === null) board?.querySelector<HTMLElement>(`[data-room="${was}"]`)?.focus();
  });

  function step(by: 1 | -1): void {
    const at = shown.findIndex(({ code }) => code === opened);
    opened = shown[(at + by + shown.length) % shown.length]?.code ?? opened;
  }
</script>

<div class="board" bind:this={board}>
  <h2 class="hidden">{m.board_title()}</h2>
  <p class="hidden" role="status">{said}</p>
  {#if full !== null}
    <Later part={() => import('./RoomFull.svelte')} oncome={enter}>
      {#snippet children(RoomFull)}
        <RoomFull card={full} onclose={() => (opened = null)} onstep={step} {onlead} />
      {/snippet}
    </Later>
  {/if}
  <!-- The board stays mounted while a room is open. -->
  <div class="all stack-3" hidden={full !== null}>
    {#if look.cards.length === 0}
      <p class="quiet">{m.board_none()}</p>
      {#if !wall}<LessonFold {model} {view} {targets} {everywhere} />{/if}
    {:else}
      {#if !wall}
        {@render top?.()}
        <RunControls
          {model}
          {view}
          {targets}
          {everywhere}
          onselect={(all) => (look.selected = all ? shown.map(({ code }) => code) : [])}
        />
        <BoardFilters
          of={view.settings.room}
          counts={counts(look.cards)}
          bind:filter={look.filter}
          bind:sort={look.sort}
        />
      {/if}
      <ul class="rooms">
        {#each shown as card (card.code)}
          <RoomCard
            {card}
            {wall}
            selected={look.selected.includes(card.code)}
            onselect={(on: boolean) => select(card.code, on)}
            onopen={() => (opened = card.code)}
          />
        {:else}
          <li class="quiet">{m.board_none_pass()}</li>
        {/each}
      </ul>
      {#if !wall}
        <PictureKey setting={view.settings.room} />
        <LessonFold {model} {view} {targets} {everywhere} />
        <SharedSettings {model} {view} {targets} {everywhere} />
        <Fold heading={m.board_heat()}><ViolationsByRound {past} {live} played={inRounds} /></Fold>
      {/if}
    {/if}
  </div>
</div>

<style>
  .board {
    min-width: 0;
  }
  .all {
    grid-template-columns: minmax(0, 1fr);
  }
  .all[hidden] {
    display: none;
  }
  .rooms {
    display: grid;
    grid-template-columns: repeat(auto-fill, minmax(min(100%, 14rem), 1fr));
    gap: 0.85rem;
  }
</style>
