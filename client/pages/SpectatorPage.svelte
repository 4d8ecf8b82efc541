<script lang="ts">
  import type { RoomView } from '../../shared/wire/room-view.ts';
  import Board from '../board/Board.svelte';
  import { m } from '../i18n/generated/messages.js';
  import { sidesOf } from '../board/layout.ts';
  import LeaveButton from '../room/LeaveButton.svelte';
  import type { RoomModel } from '../play/room-model.svelte.ts';
  import SeatBoard from '../room/SeatBoard.svelte';
  import WatcherList from '../room/WatcherList.svelte';

  /** The spectator's view. It shows only that a game is running, and who plays. */
  let { model, view }: { model: RoomModel; view: RoomView } = $props();
</script>

<div class="spectator page-body">
  <div class="side stack-4">
    <h1 class="heading-6">{m.watch_spectator()}</h1>
    <p class="muted large">{m.watch_spectator_words()}</p>
    <div class="valley"><Board {...sidesOf(view)} /></div>
    {#if view.class === null}<LeaveButton {model} code={view.code} />{/if}
  </div>
  <section class="stack-4" aria-labelledby="players-heading">
    <h2 class="heading-5" id="players-heading">{m.watch_who()}</h2>
    <SeatBoard {model} {view} />
    <WatcherList {model} {view} />
  </section>
</div>

<style>
  .spectator {
    display: grid;
    grid-template-columns: minmax(0, 1fr) minmax(0, 1.2fr);
    gap: var(--s-5) var(--s-6);
    align-items: start;
  }
  .side {
    justify-items: start;
  }
  .valley {
    --valley-height: 14rem;
    justify-self: stretch;
    min-width: 0;
  }
  @media (max-width: 1000px) {
    .spectator {
      grid-template-columns: minmax(0, 1fr);
    }
  }
</style>
