<script lang="ts">
  import { stoppedBefore } from '../../shared/lessons/goals.ts';
  import type { RoomView } from '../../shared/wire/room-view.ts';
  import { m } from '../i18n/generated/messages.js';
  import WayMap from '../map/WayMap.svelte';
  import { waysOf } from '../map/messengers.ts';
  import { lessonAt } from '../lessons/lesson-at.ts';
  import Fold from '../parts/Fold.svelte';
  import { redGoalOf } from '../red/red-goal.ts';
  import RedBar from '../red/RedBar.svelte';
  import Diagram from '../diagram/Diagram.svelte';
  import EventList from './EventList.svelte';
  import HostControls from './HostControls.svelte';
  import MessengerList from './MessengerList.svelte';
  import type { RoomModel } from '../play/room-model.svelte.ts';
  import SeatStrip from './SeatStrip.svelte';
  import { Ticking } from '../parts/ticking.svelte.ts';
  import type { HostView } from '../play/host-view.svelte.ts';
  import Part from '../parts/Part.svelte';
  import Raids from '../red/Raids.svelte';
  import { provideCast } from '../parts/cast.ts';

  /** The view of a host without a seat. It shows the whole game. */
  interface Props {
    model: RoomModel;
    view: RoomView;
    watch: HostView;
    /** True if embedded in a page that has its own heading. */
    within?: boolean;
  }
  let { model, view, watch, within = false }: Props = $props();

  provideCast(() => watch.header);
  const clock = new Ticking(() => model.now());

  const over = $derived(view.phase !== 'playing');
  /** With a goal, the host commands the red army, and everything but the messengers is folded away. */
  const goal = $derived(redGoalOf(view.lesson === null ? null : lessonAt(view.lesson), view));

  const events = $derived(watch.game.seen.map(({ event }) => event));
  const walkers = $derived([...watch.game.walkers.values()]);
  const raided = $derived(
    new Map(
      [...watch.game.referee.messages.down].map((seat) => [
        seat,
        events.findLast((event) => event.type === 'crashed' && event.seat === seat)?.at ?? 0,
      ]),
    ),
  );
  const ways = $derived(waysOf(walkers, clock.now));
</script>

{#snippet diagram()}
  {#if view.game !== null}
    {@const { session } = view.game}
    <div class="card diagram">
      <Part of={watch.header} name="diagram">
        <Diagram setting={watch.header} {session} seen={watch.game.seen} now={clock.now} />
      </Part>
    </div>
  {/if}
{/snippet}
{#snippet map()}<WayMap
    red={goal !== null}
    armies={watch.header.armies}
    down={[...raided.keys()]}
    {ways}
    label={m.watch_map({ count: ways.length })}
  />{/snippet}
{#snippet messengers()}
  <Part of={watch.header} name="words">
    {#snippet children(words)}<MessengerList {model} {walkers} {words} now={clock.now} {over} />{/snippet}
  </Part>
{/snippet}
{#snippet raids()}<Raids {model} {view} {raided} now={clock.now} />{/snippet}
{#snippet boards()}
  <Part of={watch.header} name="state">
    {#snippet children(State)}<State referee={() => watch.game.referee} />{/snippet}
  </Part>
  <Part of={watch.header} name="words">{#snippet children(words)}<EventList {watch} {words} />{/snippet}</Part>
{/snippet}
{#snippet controls()}
  {#if !over}<div class="card pad-4"><HostControls {model} {view} /></div>{/if}
  <SeatStrip {view} />
{/snippet}

<div class="watch" class:commanding={goal !== null}>
  {#if !within}<h1 class="hidden">{goal === null ? m.watch_heading() : m.red_heading()}</h1>{/if}
  {#if goal === null}
    {@render diagram()}
    <div class="stack-4">
      {@render map()}
      {@render raids()}
      {@render messengers()}
    </div>
    <div class="stack-4">{@render boards()}</div>
    <div class="controls stack-4">{@render controls()}</div>
  {:else}
    <RedBar {model} {view} {goal} now={clock.now} stopped={(before: number) => stoppedBefore(events, before)} />
    {@render map()}
    <div class="stack-2">
      {@render messengers()}
      {#if walkers.length === 0}<p class="quiet">{m.red_waiting()}</p>{/if}
      {@render raids()}
    </div>
    <div class="full-row">
      <Fold heading={m.red_more()}>
        <div class="stack-4">{@render diagram()}{@render boards()}{@render controls()}</div>
      </Fold>
    </div>
  {/if}
</div>

<style>
  .watch {
    display: grid;
    grid-template-columns: minmax(0, 1.1fr) minmax(0, 1.2fr) minmax(0, 0.8fr);
    gap: var(--s-4) var(--s-5);
    align-items: start;
    max-width: 100rem;
    margin: 0 auto;
    padding: var(--s-4) var(--s-5);
  }
  .diagram {
    grid-column: 1 / -1;
    min-width: 0;
    padding: var(--s-3) var(--s-4);
  }
  @media (max-width: 1100px) {
    .watch {
      grid-template-columns: minmax(0, 1fr) minmax(0, 1fr);
    }
    .controls {
      grid-row: 1;
      grid-column: 1 / -1;
    }
  }
  .commanding {
    grid-template-columns: minmax(0, 1.3fr) minmax(0, 1fr);
    max-width: 84rem;
  }
  @media (max-width: 760px) {
    .watch {
      grid-template-columns: minmax(0, 1fr);
      padding: var(--s-3) var(--s-4);
    }
    .commanding {
      gap: var(--s-2);
    }
  }
</style>
