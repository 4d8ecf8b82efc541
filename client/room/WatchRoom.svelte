<script lang="ts">
  import { seatsOf } from '../../shared/paxos/seats.ts';
  import { firstKnownAt } from '../../shared/paxos/knowledge.ts';
  import { knowledgeOf } from '../../shared/paxos/referee.ts';
  import type { RoomView } from '../../shared/wire/room-view.ts';
  import { m } from '../i18n/generated/messages.js';
  import WayMap from '../map/WayMap.svelte';
  import { waysOf } from '../map/messengers.ts';
  import Icon from '../parts/Icon.svelte';
  import SeatName from '../parts/SeatName.svelte';
  import Diagram from '../diagram/Diagram.svelte';
  import EventList from './EventList.svelte';
  import { gaugeNow, notebooksNow } from './game-boards.ts';
  import GaugeCard from './GaugeCard.svelte';
  import HostControls from './HostControls.svelte';
  import MessengerList from './MessengerList.svelte';
  import NotebookBoard from './NotebookBoard.svelte';
  import type { RoomModel } from '../play/room-model.svelte.ts';
  import SeatStrip from './SeatStrip.svelte';
  import { Ticking } from '../parts/ticking.svelte.ts';
  import type { HostView } from '../play/host-view.svelte.ts';

  /** The view of a host without a seat. It shows the whole game. */
  interface Props {
    model: RoomModel;
    view: RoomView;
    watch: HostView;
    /** True if embedded in a page that has its own heading. */
    within?: boolean;
  }
  let { model, view, watch, within = false }: Props = $props();

  const clock = new Ticking(() => model.now());

  const over = $derived(view.phase !== 'playing');
  /** A lesson's player without a seat commands the red army. The messengers are then shown first. */
  const commanding = $derived(view.lesson !== null && view.class === null);

  const walkers = $derived([...watch.game.walkers.values()]);
  const ways = $derived(waysOf(walkers, clock.now));
  const knowing = $derived(
    seatsOf(view.armies).flatMap((seat) => {
      const known = firstKnownAt(knowledgeOf(watch.game.referee, seat).known);
      return known === null ? [] : [{ seat, value: known.value }];
    }),
  );
</script>

<div class="watch" class:commanding>
  {#if !within}<h1 class="hidden">{m.watch_heading()}</h1>{/if}
  {#if view.game !== null}
    <div class="card diagram">
      <Diagram armies={view.armies} session={view.game.session} seen={watch.game.seen} now={clock.now} />
    </div>
  {/if}
  <div class="column stack-4">
    <WayMap armies={view.armies} {ways} label={m.watch_map({ count: ways.length })} />
    <MessengerList {model} {walkers} now={clock.now} {over} />
  </div>
  <div class="column stack-4">
    <section class="card facts stack-1" aria-label={m.watch_facts()}>
      <p class="line-1-2">
        {#each watch.game.referee.chosen as { n, value, seq } (seq)}
          <b class="chip chosen">
            <svg class="icon" aria-hidden="true"><use href="#lozenge" /></svg>{m.watch_chosen_pair({ n, value })}
          </b>
        {:else}<span class="chip">{m.watch_undecided()}</span>{/each}
      </p>
      {#each knowing as { seat, value } (seat)}
        <p class="knows line-1-2"><Icon name="eye" /><SeatName who={seat} /><span>{m.watch_knows({ value })}</span></p>
      {/each}
    </section>
    <GaugeCard reading={gaugeNow(watch.game.referee)} chosen={[...watch.game.referee.chosenValues]} />
    <NotebookBoard rows={notebooksNow(watch.game.referee)} />
    <EventList {watch} />
  </div>
  <div class="column stack-4">
    {#if !over}<div class="card pad-4"><HostControls {model} {view} /></div>{/if}
    <SeatStrip {view} />
  </div>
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
  .facts {
    padding: var(--s-3) var(--s-4);
  }
  .chosen {
    background: var(--chosen-soft);
  }
  .knows {
    color: var(--known);
  }
  @media (max-width: 1100px) {
    .watch {
      grid-template-columns: minmax(0, 1fr) minmax(0, 1fr);
    }
    .column:last-child {
      grid-row: 1;
      grid-column: 1 / -1;
    }
  }
  .commanding .diagram {
    order: 1;
  }
  @media (max-width: 1100px) {
    .commanding .column:last-child {
      grid-row: auto;
      order: 1;
    }
  }
  @media (max-width: 760px) {
    .watch {
      grid-template-columns: minmax(0, 1fr);
      padding: var(--s-3) var(--s-4);
    }
    /* The valley fills the first screen, even without messengers. */
    .commanding .diagram + .column {
      align-content: start;
      min-height: calc(100dvh - 10rem);
    }
  }
</style>
