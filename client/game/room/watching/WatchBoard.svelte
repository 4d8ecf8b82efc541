<script lang="ts">
  import { flushSync, type Snippet } from 'svelte';
  import type { Seat } from '#shared/engine/game/seats.ts';
  import type { RoomView } from '#shared/wire/room-view.ts';
  import { m } from '#messages';
  import { measureTop } from '#client/platform/browser/page-top.ts';
  import Note from '#client/ui/board/Note.svelte';
  import Stamp from '#client/ui/board/Stamp.svelte';
  import { useCast } from '#client/ui/parts/cast.ts';
  import { sentences } from '#client/ui/words/text.ts';
  import type { RoomModel } from '../../model/room-model.svelte.ts';
  import LiveBoard from '../../red-army/LiveBoard.svelte';
  import { messengerWords, type MessengerInFlight, type Traffic } from '../../red-army/messenger.ts';
  import { commandFor, ORDERS, stampOf, type Order } from '../../red-army/orders.ts';

  /** The board of a host who is watching. A tap on a letter only selects it, and a stamp then acts on it. */
  interface Props {
    model: Pick<RoomModel, 'rule'>;
    view: RoomView;
    traffic: Traffic;
    /** How a messenger's walk is going: "arrives in 3 s". */
    stateOf: (key: string) => string;
    pinned: Snippet<[Seat]>;
    /** The stamps and the raids start folded away, for an instructor who has only come to look. */
    folds: boolean;
  }
  let { model, view, traffic, stateOf, pinned, folds }: Props = $props();

  const cast = useCast();

  let key = $state<string>();
  let isUnfolded = $state(false);
  let section = $state<HTMLElement>();

  const playing = $derived(view.phase === 'playing');
  const commands = $derived(playing && (isUnfolded || !folds));
  /** In a lesson, raids come only from its script. */
  const canRaid = $derived(commands && view.lesson === null);
  const picked = $derived(traffic.messengers.find((one) => one.key === key));

  function pick(one: MessengerInFlight, { detail }: MouseEvent): void {
    key = one.key;
    isUnfolded = true;
    // For keyboard users, focus the stamps directly. Tabbing past the other messengers would take until this one had arrived.
    if (detail !== 0) return;
    flushSync();
    section?.querySelector<HTMLElement>('.stamp')?.focus();
  }

  function unfold(): void {
    isUnfolded = true;
    section?.focus({ preventScroll: true });
  }

  function carryOut(order: Order): void {
    if (picked !== undefined) void model.rule(commandFor(order, picked, 'none'));
  }

  // When the selected letter has gone, the focus goes back from the stamps to the letters.
  $effect(() => {
    if (key === undefined || picked !== undefined) return;
    key = undefined;
    if (!document.activeElement?.matches('.stamp')) return;
    section?.querySelector<HTMLElement>('.messengers')?.focus({ preventScroll: true });
  });
</script>

<section class="no-outline" aria-label={m.watch_valley()} tabindex="-1" bind:this={section} {@attach measureTop}>
  <LiveBoard
    {view}
    {traffic}
    {pinned}
    picked={key}
    onpick={pick}
    onraid={canRaid ? (command) => void model.rule(command) : undefined}
  >
    {#snippet empty()}<Note>{m.watch_valley_empty()}</Note>{/snippet}
  </LiveBoard>
  <div class="desk stack-2">
    <p class="picked small" id="picked-messenger">
      {#if picked !== undefined}
        <b>{messengerWords(picked, cast)}</b> · {stateOf(picked.key)}
      {:else if commands}
        {sentences([m.red_tap(), canRaid && m.red_tap_camp()])}
      {/if}
    </p>
    {#if commands}
      <div class="line-1">
        {#each ORDERS.none as order (order)}
          <Stamp
            {...order === 'hold' && picked?.held ? { title: m.watch_release() } : stampOf(order, 'none')}
            onpress={() => carryOut(order)}
            aria-disabled={picked === undefined}
            aria-describedby="picked-messenger"
          />
        {/each}
      </div>
    {:else if playing}
      <button class="button" aria-expanded="false" onclick={unfold}>{m.red_powers()}</button>
    {/if}
  </div>
</section>

<style>
  /* It fills the rest of the screen, which begins at `--origin` on a page that has scrolled to it. */
  section {
    --valley-height: 12rem;
    display: grid;
    grid-template: minmax(0, 1fr) auto / minmax(0, 1fr);
    min-height: min(48rem, 100svh - var(--top, 0px) + var(--origin, 0px) - var(--foot, 0px));
  }
  .desk {
    padding: var(--s-2);
    border-top: 1px solid var(--edge);
  }
  /* Two lines are kept free, so that the valley doesn't move when a messenger is picked. */
  .picked {
    height: 2.5em;
    overflow-y: auto;
    line-height: 1.25;
  }
</style>
