<script lang="ts">
  import { takeIdleFocus } from '#client/platform/browser/keep-focus.ts';
  import { pressedKey } from '#client/platform/browser/keyboard.ts';
  import { measureTop } from '#client/platform/browser/page-top.ts';
  import type { DashboardProps } from '../../base/class-model.svelte.ts';
  import { dashboardProtocols } from '../../base/class-protocols.ts';
  import { m } from '#messages';
  import WithProtocol from '#client/ui/parts/WithProtocol.svelte';
  import RecordButtons from '#client/game/room/RecordButtons.svelte';
  import WatchRoom from '#client/game/room/watching/WatchRoom.svelte';
  import { hidden } from '../../base/hidden.svelte.ts';
  import { sortedHelpQueue, studentStatuses, withoutOutcomes } from './people.ts';
  import NextGame from './NextGame.svelte';
  import PeopleList from './PeopleList.svelte';
  import { watchRooms } from './room-card-model.svelte.ts';
  import RoomMistakes from './RoomMistakes.svelte';
  import RunControls from './RunControls.svelte';
  import VisitDialog from './VisitDialog.svelte';
  import Fault from '#client/ui/parts/Fault.svelte';
  import Icon from '#client/ui/parts/Icon.svelte';
  import GoalMark from './GoalMark.svelte';

  interface Props extends DashboardProps {
    /** The room's code. Null closes it. */
    opened: string | null;
    onlead: (session: string) => void;
  }
  let { model, view, opened = $bindable(), onlead }: Props = $props();

  const cardsNow = watchRooms(dashboardProtocols(), () => ({ model, view }));

  let picked = $state<string | null>(null);

  const card = $derived(cardsNow().find(({ code }) => code === opened));
  const people = $derived(
    studentStatuses(view, cardsNow()).flatMap((one) =>
      one.room?.code !== opened ? [] : hidden.outcomes ? withoutOutcomes(one) : one,
    ),
  );
  const visited = $derived(people.find(({ student }) => student === picked));
  $effect(() => {
    if (card !== undefined) for (const one of cardsNow()) one.wasOpen = one === card;
  });

  function step(by: 1 | -1): void {
    opened = view.rooms.at((view.rooms.indexOf(opened ?? '') + by) % view.rooms.length) ?? null;
  }

  /** The room takes the whole screen, and the dashboard's tabs are just above it. */
  function fillScreen(section: HTMLElement): () => void {
    const frame = requestAnimationFrame(() => section.scrollIntoView());
    return () => cancelAnimationFrame(frame);
  }

  function press(event: KeyboardEvent): void {
    if (pressedKey(event) === 'Escape' && !event.defaultPrevented && picked === null) opened = null;
  }
</script>

<svelte:window onkeydown={press} />

{#snippet turn(by: 1 | -1, label: string)}
  <button class="button square" aria-label={label} title={label} onclick={() => step(by)}>{by < 0 ? '←' : '→'}</button>
{/snippet}

{#snippet list()}
  {#if people.length > 0}
    <PeopleList {people} cards={cardsNow()} isRoom onpick={(student: string) => (picked = student)} />
  {/if}
{/snippet}

{#if card !== undefined}
  {const room = $derived(card.model)}
  {const summary = $derived(card.summary)}
  {const slips = $derived(summary?.slips ?? [])}
  {const kind = $derived(summary?.outcome?.kind)}
  <section
    class="stack-1 one-column"
    aria-label={m.board_room({ number: card.number })}
    {@attach measureTop}
    {@attach fillScreen}
  >
    <header class="line-2">
      <button class="button" title={m.board_back_hint()} onclick={() => (opened = null)} {@attach takeIdleFocus}>
        {m.board_back()}
      </button>
      <h2 class="heading-5">{m.board_room({ number: card.number })}</h2>
      {#if view.rooms.length > 1}
        {@render turn(-1, m.board_previous())}
        {@render turn(1, m.board_next())}
      {/if}
      <div class="status row-2">
        <p class="line-1-2 breaks">
          <b class={['row-2', { 'fault-text': kind === 'broken' }]}>
            {#if kind === 'chosen'}
              <svg class="icon" aria-hidden="true"><use href="#lozenge" /></svg>
            {:else if kind === 'broken'}
              <Icon name="warn" />
            {:else if kind === 'stuck'}
              <Icon name="duel" />
            {/if}
            {card.outcomeWords}
          </b>
          <GoalMark isMet={card.isGoalMet} />
          {#if summary?.outcome && room.view !== null && (card.review === null || card.breachWords !== undefined)}
            <span class="small muted">
              {card.protocol.dashboard.rooms.lineWords(summary, room.view.armies, card.now)}
            </span>
          {/if}
        </p>
        {#if view.agenda.games === 'on' && (room.view?.series ?? room.view?.mission)}
          <NextGame {model} {view} {card} />
        {/if}
        {#key card}<RunControls cards={[card]} />{/key}
      </div>
    </header>
    <Fault of={room.refusal} />
    {#if card.view !== null}
      {const view = $derived(card.view)}
      {#if room.watch === null || view.phase === 'lobby'}<div class="readable">{@render list()}</div>{/if}
      {#if view.phase === 'over' && room.verdict !== null}
        <RecordButtons model={room} {view} {onlead} />
      {/if}
      {#if room.watch !== null && view.phase !== 'lobby'}
        {const watch = $derived(room.watch)}
        <div>
          <WithProtocol of={watch.header} full>
            <WatchRoom model={room} {view} {watch} within>
              {#snippet aside()}
                {@render list()}
                {#if slips.length > 0}<RoomMistakes {view} {slips} />{/if}
              {/snippet}
            </WatchRoom>
          </WithProtocol>
        </div>
      {/if}
    {/if}
  </section>
  {#if visited !== undefined}
    <VisitDialog
      {model}
      {view}
      one={visited}
      queue={sortedHelpQueue(people)}
      cards={[card]}
      onpick={(student: string) => (picked = student)}
      onclose={() => (picked = null)}
    />
  {/if}
{/if}

<style>
  section {
    --origin: var(--top);
    align-content: start;
    min-height: 100vh;
    margin-top: calc(-1 * var(--s-2));
    padding-top: var(--s-2);
  }
  .status {
    flex: 1 1 20rem;
    justify-content: space-between;
    min-height: 3rem;
    padding-left: var(--s-2);
  }
  .status > p {
    flex: 1;
  }
</style>
