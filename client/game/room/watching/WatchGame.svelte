<script lang="ts">
  import type { Snippet } from 'svelte';
  import { isWaitingItsTurn, progressAt } from '#shared/engine/diagram/messenger-progress.ts';
  import type { Seat } from '#shared/engine/game/seats.ts';
  import { messengerKey } from '#shared/engine/game/state.ts';
  import { messengersStopped } from '#shared/learning/lessons/goals.ts';
  import Board from '#client/ui/board/Board.svelte';
  import { sidesOf } from '#client/ui/board/layout.ts';
  import { m } from '#messages';
  import Dialog from '#client/ui/parts/Dialog.svelte';
  import Icon from '#client/ui/parts/Icon.svelte';
  import { pageProtocol } from '#client/protocol.ts';
  import type { MessengerInFlight, Traffic } from '../../red-army/messenger.ts';
  import { redGoalOf } from '../../red-army/red-goal.ts';
  import RedScreen from '../../red-army/RedScreen.svelte';
  import SeatStanding from '#client/replay/viewer/SeatStanding.svelte';
  import { LiveDiagram } from '#client/ui/diagram/drawing.ts';
  import ScrollingDiagram from '#client/ui/diagram/ScrollingDiagram.svelte';
  import Soon from '#client/ui/parts/Soon.svelte';
  import EventList from './EventList.svelte';
  import WatchBoard from './WatchBoard.svelte';
  import HostControls from '../HostControls.svelte';
  import type { RoomProps } from '../../model/room-model.svelte.ts';
  import { PolledValue } from '#client/ui/parts/ticking.svelte.ts';
  import type { HostView } from '../../model/host-view.svelte.ts';
  import { seatNamesOf } from '#client/ui/words/named-cast.ts';
  import { provideCast, useCast } from '#client/ui/parts/cast.ts';

  interface Props extends RoomProps {
    watch: HostView;
    /** True if embedded in a page that has its own heading. */
    within?: boolean;
    /** Goes beside the board, above the host's controls. */
    aside?: Snippet | undefined;
  }
  let { model, view, watch, within = false, aside }: Props = $props();

  // Once the game is over, other people may take its seats.
  provideCast(
    () => watch.header,
    () => (view.phase === 'playing' ? seatNamesOf(view) : new Map()),
  );
  const protocol = pageProtocol();
  const { words, state: statePart } = protocol;
  const drawing = new LiveDiagram(protocol);
  const cast = useCast();
  const clock = new PolledValue(() => model.now());

  let showsDetails = $state(false);

  const over = $derived(view.phase !== 'playing');
  /** With a goal, the host commands the red army, and everything but the board is in a dialog. */
  const goal = $derived(redGoalOf(model.lesson, view));

  const session = $derived(view.game?.session ?? null);
  const index = $derived.by(() => {
    const { header } = watch;
    const { seen } = watch.game;
    return { header, seen, drawing: drawing.upTo(session ?? '', header, seen) };
  });
  const events = $derived(watch.game.seen.map(({ event }) => event));
  const raided = $derived(
    new Map(
      [...watch.game.referee.messages.down].map((seat) => [
        seat,
        events.findLast((event) => event.type === 'crashed' && event.seat === seat)?.at ?? 0,
      ]),
    ),
  );

  function stateOf(key: string): string {
    const walker = watch.game.walkers.get(key);
    if (walker === undefined) return '';
    const { due, fate } = walker.messenger;
    if (over) return m.watch_was_on_way();
    if (isWaitingItsTurn(walker, view.settings ?? {})) return m.watch_is_waiting();
    if (due === null) return m.watch_is_held();
    const seconds = Math.max(0, Math.ceil((due - clock.now) / 1000));
    return fate === 'capture' ? m.watch_is_doomed({ seconds }) : m.watch_arrives({ seconds });
  }

  const messengers = (): readonly MessengerInFlight[] =>
    [...watch.game.walkers].map(([key, walker]) => {
      const { id, from, to } = walker.letter;
      const { copy, due, fate } = walker.messenger;
      return {
        key,
        letter: id,
        copy,
        from,
        to,
        held: due === null,
        slowed: due !== null && walker.gone > 0,
        doomed: !over && fate === 'capture',
        progress: progressAt(walker, clock.now),
        face: words.face(walker.letter),
      };
    });

  const wasCaptured = (key: string): boolean =>
    events.some((event) => event.type === 'captured' && messengerKey(event) === key);
  const traffic: Traffic = $derived({ messengers: messengers(), isOpen: true, wasCaptured, raided, now: clock.now });
</script>

{#snippet pinned(seat: Seat)}
  <SeatStanding standing={statePart?.standing(watch.game.referee, seat) ?? null} />
  {const one = $derived(view.seats.find((place) => place.seat === seat))}
  {#if one !== undefined && one.member !== null && !over}
    {#if one.program && one.name !== null}<p class="presence small" data-cuts>{one.name}</p>{/if}
    {#if one.bot || !one.here}
      <p class="presence small soft-away">
        {one.bot ? m.lobby_bot_keeps() : m.lobby_away()}
      </p>
    {/if}
  {/if}
{/snippet}
{#snippet panels()}
  <div class="panels stack-4">
    {@render aside?.()}
    {#if !over}
      <div class="card pad-4"><HostControls {model} {view} /></div>
    {/if}
    {#if statePart !== undefined}<statePart.StatePanel referee={() => watch.game.referee} />{/if}
  </div>
{/snippet}
{#snippet history()}
  {#if session !== null}
    <div class="card diagram">
      <Soon>
        {#key session}<ScrollingDiagram {index} />{/key}
      </Soon>
    </div>
  {/if}
  <EventList {watch} {words} />
{/snippet}

{#if !within}<h1 class="hidden">{goal === null ? m.watch_heading() : m.red_heading()}</h1>{/if}
{#if goal === null}
  <div class={['watch page-body', { within }]}>
    <div class="stack-4 one-column">
      {#if statePart?.Table}<statePart.Table {watch} {pinned} />{/if}
      <WatchBoard {model} {view} {traffic} {stateOf} {pinned} folds={within} />
    </div>
    {@render panels()}
    <div class="stack-4">{@render history()}</div>
  </div>
{:else}
  <RedScreen {model} {view} {traffic} stopped={(before) => messengersStopped(events, before)}>
    <button
      class="button plain square"
      aria-label={m.red_more()}
      title={m.red_more()}
      onclick={() => (showsDetails = true)}
    >
      <Icon name="notes" />
    </button>
  </RedScreen>
  {#if showsDetails}
    <Dialog title={m.red_more()} onclose={() => (showsDetails = false)}>
      <div class="stack-1"><Board {...sidesOf(cast.outline, watch.header.armies)} camp={pinned} /></div>
      {@render history()}{@render panels()}
    </Dialog>
  {/if}
{/if}

<style>
  .watch {
    display: grid;
    grid-template: auto 1fr / minmax(0, 2.4fr) minmax(0, 1fr);
    gap: var(--s-4) var(--s-5);
    align-items: start;
    padding: var(--s-2) var(--s-5) var(--s-4);
  }
  .within {
    max-width: none;
    padding-inline: 0;
  }
  .watch > .panels {
    grid-row: span 2;
  }
  .presence {
    overflow: hidden;
    text-align: center;
  }
  .diagram {
    min-width: 0;
    height: min(34rem, 70svh);
    overflow: hidden;
  }
  @media not all and (min-width: 62rem) {
    .watch {
      grid-template: none / minmax(0, 1fr);
      padding: 0 0 var(--s-3);
    }
  }
</style>
