<script lang="ts">
  import type { Snippet } from 'svelte';
  import type { Seat } from '#shared/engine/game/seats.ts';
  import Note from '#client/learning/puzzles/Note.svelte';
  import { focusScreenHeading } from '#client/platform/browser/keep-focus.ts';
  import { m } from '#messages';
  import RoundTable from '../boards/RoundTable.svelte';
  import { GENERALS } from './drill.ts';
  import type { PlayedOut } from './played-out.ts';

  /** Lifts the fog from a drill, to show a game that a move could lose. `top` is the one above the desk. */
  let { game, seat, top, onclose }: { game: PlayedOut; seat: Seat; top: Snippet; onclose: () => void } = $props();
</script>

<div class="screen">
  <div>{@render top()}</div>
  <section>
    <h2 class="heading-4 no-outline" tabindex="-1" {@attach focusScreenHeading}>{game.heading()}</h2>
    <div class="picture"><RoundTable table={game.table} generals={GENERALS} you={seat} headed /></div>
    <Note tone={game.isMistake ? 'bad' : 'plain'}>{game.reason()}</Note>
    <!-- The handler ignores the second half of a double tap on the stamp that lay here. -->
    <button class="button primary main-button" data-move="return" onclick={({ detail }) => detail < 2 && onclose()}>
      {game.isMistake ? m.drill_rewind() : m.puzzle_continue()}
    </button>
  </section>
</div>

<style>
  .screen {
    display: grid;
    grid-template: auto 1fr / minmax(0, 1fr);
    min-height: calc(100dvh - var(--above-seat, 3.25rem));
  }
  section {
    display: grid;
    grid-template: auto auto 1fr auto / minmax(0, 1fr);
    align-items: start;
    gap: var(--s-2);
    width: 100%;
    max-width: 36rem;
    margin: 0 auto;
    padding: var(--s-2) var(--s-3);
    line-height: 1.35;
  }
  @media (min-width: 62rem) {
    section {
      grid-template: auto auto 1fr / minmax(0, 6fr) minmax(0, 5fr);
      gap: var(--s-5) var(--s-6);
      max-width: 66rem;
      padding-block: var(--s-6);
    }
    h2 {
      grid-column: 1 / -1;
      font-size: var(--text-6);
    }
    .picture {
      grid-row: 2 / 4;
    }
  }
</style>
