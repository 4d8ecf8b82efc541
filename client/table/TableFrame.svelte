<script lang="ts">
  import { tick, type Snippet } from 'svelte';
  import type { Letter } from '../../shared/game/message-log.ts';
  import type { Seat } from '../../shared/game/seats.ts';
  import Arrivals from '../letters/Arrivals.svelte';
  import { castHere } from '../parts/cast.ts';
  import type { PlayerGame } from '../play/player-game.ts';
  import Parting from './Parting.svelte';
  import TableBar from './TableBar.svelte';
  import TableValley from './TableValley.svelte';

  /** The layout of every protocol's table: the valley, a prompt above one card, and drawers at the bottom. */
  interface Props {
    play: Pick<PlayerGame, 'header' | 'seat' | 'view'>;
    names: ReadonlyMap<Seat, string>;
    past: boolean;
    /** The unopened letters, oldest first. */
    sealed: readonly Letter[];
    /** The card shows the first of them, so it isn't on the slope. */
    held: boolean;
    onopen: (id: string) => void;
    /** The prompt, which names the next step. */
    words: string;
    heading: HTMLElement | undefined;
    /** The heading of the open letter. */
    letterHeading: HTMLElement | undefined;
    /** Identifies the card. */
    shown: string;
    /** The number of sends since the page was opened. */
    parted: number;
    /** Tells screen readers what was sent. */
    said: string;
    /** Comes before the prompt. */
    above: Snippet;
    children: Snippet;
    drawers: Snippet;
  }
  let {
    play,
    names,
    past,
    sealed,
    held,
    onopen,
    words,
    heading = $bindable(),
    letterHeading,
    shown,
    parted,
    said,
    above,
    children,
    drawers,
  }: Props = $props();

  /** From this width in pixels, the player's hill is on the left. */
  const WIDE = 992;
  /** A heading with more characters than this uses a smaller font. */
  const LONG = 60;

  const cast = castHere();
  let width = $state(0);

  // A card can replace another by itself, and take the focused element with it.
  $effect(() => {
    void shown;
    void tick().then(() => {
      if (parted > 0 && document.activeElement === document.body) (letterHeading ?? heading)?.focus();
    });
  });
</script>

<div class="table" class:wide={width >= WIDE} class:past bind:clientWidth={width}>
  <TableValley view={play.view} wide={width >= WIDE} {names} sealed={held ? sealed.slice(1) : sealed} {onopen} />
  <div class="under">
    <!-- Only for a past moment. In a live game, the page shows this bar itself. -->
    {#if past}<header class="row-2"><TableBar {play} /></header>{/if}
    <section class="desk" aria-labelledby={words === '' ? undefined : 'table-voice'}>
      {@render above()}
      <div class="no-gap" role="status">
        {#if words !== ''}
          <h2
            class="voice capital no-outline"
            class:long={words.length > LONG}
            id="table-voice"
            tabindex="-1"
            bind:this={heading}
          >
            {words}
          </h2>
        {/if}
      </div>
      {@render children()}
      {#key parted}{#if parted > 0}<Parting army={cast.army(play.seat)} />{/if}{/key}
    </section>
    {@render drawers()}
  </div>
  {#if !past}<Arrivals {play} unopened={sealed.length} />{/if}
  <p class="hidden" role="status">{said}</p>
</div>

<style>
  .table {
    display: flex;
    flex-direction: column;
    min-height: calc(100dvh - 3.25rem - var(--notices, 0px));
    background: var(--paper);
    font-size: var(--text-3);
    line-height: 1.4;
  }
  .table > :global(.valley) {
    flex: 1 1 0;
  }
  .under {
    display: flex;
    flex: none;
    flex-direction: column;
  }
  header {
    padding: 0.5rem 1rem 0;
  }
  .desk {
    position: relative;
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: 0.7rem;
    padding: 0.5rem 1rem 0.75rem;
  }
  .voice {
    font: 700 var(--text-5) / 1.2 var(--font-display);
    text-wrap: balance;
  }
  .long {
    font-size: var(--text-4);
    line-height: 1.3;
  }
  .past {
    min-height: 0;
  }
  .past > :global(.valley) {
    min-height: 14rem;
  }
  /* A long card pushes the drawers down the page. Whatever scrolls into view leaves room for them. */
  .desk :global(*) {
    scroll-margin-bottom: 4rem;
  }
  .wide {
    flex-direction: row-reverse;
    height: calc(100dvh - 3.25rem - var(--notices, 0px));
  }
  /* The valley extends to the top of the page, unless notices are in between. */
  .wide:not(.past) > :global(.valley) {
    margin-top: min(0px, var(--notices, 0px) * 1000 - 3.25rem);
  }
  .wide.past {
    height: 34rem;
  }
  .wide .under {
    width: 33rem;
    overflow-y: auto;
  }
  .wide .desk {
    flex: 1;
    align-content: center;
    padding: 1rem 1rem 1rem 2.5rem;
  }
  .wide .voice {
    font-size: 1.75rem;
  }
</style>
