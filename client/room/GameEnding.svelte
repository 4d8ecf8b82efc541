<script lang="ts">
  import { untrack, type Snippet } from 'svelte';
  import { prefersReducedMotion } from 'svelte/motion';
  import type { Verdict } from '../../shared/game/verdict.ts';
  import type { RoomView } from '../../shared/wire/room-view.ts';
  import { measureTop } from '../browser/page-top.ts';
  import { castHere } from '../parts/cast.ts';
  import { loadedPart } from '../protocols.ts';
  import type { ReplayedGame } from '../replay/game.svelte.ts';
  import GameBoard from '../replay/GameBoard.svelte';
  import { stampsOf } from '../replay/open-session.ts';
  import Player from '../replay/Player.svelte';
  import { Playhead } from '../replay/playhead.svelte.ts';
  import type { Headline } from '../words/protocol-words.ts';
  import ResultHeader from './ResultHeader.svelte';

  /** The end of a game: the reader's result, the game on the board, what to do next, and what decided it. */
  interface Props {
    view: RoomView;
    headline: Headline;
    verdict: Verdict;
    /** Null if the reader may not have the record, and sees only the battle. Undefined while it loads. */
    game: ReplayedGame | null | undefined;
    facts: readonly string[];
    /** What to do next. */
    lead: Snippet;
    children?: Snippet | undefined;
  }
  let { view, headline, verdict, game, facts, lead, children }: Props = $props();

  /** The game plays by itself, and pauses at this many of the moments that decided it. */
  const HIGHLIGHTS = 3;

  const cast = castHere();
  const head = $derived(game && new Playhead(stampsOf(game.session)));

  $effect(() => {
    if (!game || !head) return;
    const decisive = game.stops('all').flatMap(({ seq, icon }) => (icon === undefined ? [] : [seq]));
    untrack(() => (prefersReducedMotion.current ? head.seek(head.last) : head.play(decisive.slice(0, HIGHLIGHTS))));
  });
</script>

{#snippet next()}<div class="stack-3">{@render lead()}</div>{/snippet}

<div class="ending">
  <ResultHeader {headline} />
  <!-- The countdown to the next mission must not be out of sight. -->
  {#if view.mission?.finished === true}{@render next()}{/if}
  <div class="screen screen-only" class:short={game === null} {@attach measureTop}>
    {#if game && head}<Player {game} {head} />
    {:else if game === null && view.game !== null}
      {@const battle = loadedPart(verdict, 'replay')?.battle(verdict, null)}
      {#if battle}<GameBoard setting={view.game.header} {battle} />{/if}
    {/if}
  </div>
  {#if view.mission?.finished !== true}{@render next()}{/if}
  <div class="stack-4">
    <div class="stack-1">
      {#each facts as words (words)}<p class="large breaks">{cast.sentence(words)}</p>{/each}
    </div>
    {@render children?.()}
  </div>
</div>

<style>
  .ending {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: var(--s-3) var(--s-6);
    align-items: start;
  }
  /* It stops short of the screen's edge, so that what follows can be seen. */
  .screen {
    height: clamp(28rem, 100svh - var(--top, 0px) - 3.75rem, 36rem);
    border: 1px solid var(--edge);
  }
  .screen.short {
    height: 18rem;
  }
  @media (max-height: 500px) and (min-width: 38rem) {
    .screen {
      height: 100svh;
    }
  }
  @media (max-width: 900px) {
    /* From edge to edge. */
    .screen {
      margin: 0 calc(-1 * var(--s-4));
      border-width: 1px 0;
    }
  }
  @media screen and (min-width: 901px) {
    .ending {
      grid-template-rows: auto auto 1fr;
      grid-template-columns: minmax(0, 1fr) min(50%, 36rem);
    }
    .screen {
      grid-row: 1 / span 3;
      grid-column: 2;
    }
  }
</style>
