<script lang="ts">
  import type { DeskView } from '../../../shared/wire/class-view.ts';
  import { takeIdleFocus } from '../../browser/keep-focus.ts';
  import { keyOf } from '../../browser/keyboard.ts';
  import type { ClassModel } from '../../class/class-model.svelte.ts';
  import { playedProtocols } from '../../class/class-protocols.ts';
  import { m } from '../../i18n/generated/messages.js';
  import WithProtocol from '../../parts/WithProtocol.svelte';
  import RecordButtons from '../../room/RecordButtons.svelte';
  import WatchRoom from '../../room/WatchRoom.svelte';
  import { namedRules } from '../../words/by-id.ts';
  import { refusalWords } from '../../words/refusals.ts';
  import { watchRooms } from './room-card-model.svelte.ts';
  import RoomStatus from './RoomStatus.svelte';
  import RunControls from './RunControls.svelte';
  import SeatChips from './SeatChips.svelte';

  /** One room in full, with its own controls. */
  interface Props {
    model: ClassModel;
    view: DeskView;
    /** The room's code. Null closes it. */
    opened: string | null;
    /** Starts a debrief of a game with this room. */
    onlead: (session: string) => void;
  }
  let { model, view, opened = $bindable(), onlead }: Props = $props();

  const cardsNow = watchRooms(playedProtocols(), () => ({ model, view }));

  const card = $derived(cardsNow().find(({ code }) => code === opened));
  $effect(() => {
    if (card !== undefined) for (const one of cardsNow()) one.wasOpen = one === card;
  });

  function step(by: 1 | -1): void {
    opened = view.rooms.at((view.rooms.indexOf(opened ?? '') + by) % view.rooms.length) ?? null;
  }

  function press(event: KeyboardEvent): void {
    if (keyOf(event) === 'Escape' && !event.defaultPrevented) opened = null;
  }
</script>

<svelte:window onkeydown={press} />

{#if card !== undefined}
  {@const room = card.model}
  {@const rules = namedRules(card.summary?.slips.map(({ rule }) => rule) ?? [])}
  <section class="stack-3" aria-label={m.board_room({ number: card.number })}>
    <header class="line-3">
      <button class="button" title={m.board_back_hint()} onclick={() => (opened = null)} use:takeIdleFocus>
        {m.board_back()}
      </button>
      <h2 class="heading-5">{m.board_room({ number: card.number })}</h2>
      {#key card}<RunControls cards={[card]} />{/key}
      {#if view.rooms.length > 1}
        <button class="button" onclick={() => step(-1)}>{m.board_previous()}</button>
        <button class="button" onclick={() => step(1)}>{m.board_next()}</button>
      {/if}
    </header>
    <RoomStatus {card} />
    {#if rules !== ''}<p class="fault-text">{m.board_slips({ rules })}</p>{/if}
    {#if room.refusal !== null}<p class="fault-text" role="alert">{refusalWords(room.refusal)}</p>{/if}
    {#if room.view !== null}
      {#if room.view.phase !== 'playing'}<div class="readable"><SeatChips view={room.view} /></div>{/if}
      {#if room.view.phase === 'over' && room.verdict !== null}
        <RecordButtons model={room} view={room.view} {onlead} />
      {/if}
      {#if room.watch !== null && room.view.phase !== 'lobby'}
        {@const { view, watch } = room}
        <WithProtocol of={watch.header} full><WatchRoom model={room} {view} {watch} within /></WithProtocol>
      {/if}
    {/if}
  </section>
{/if}

<style>
  section {
    grid-template-columns: minmax(0, 1fr);
  }
  h2 {
    margin-right: auto;
  }
</style>
