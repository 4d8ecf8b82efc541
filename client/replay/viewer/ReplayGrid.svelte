<script lang="ts">
  import type { Snippet } from 'svelte';
  import { measureTop } from '../../platform/browser/page-top.ts';
  import { pseudocode } from '../../platform/browser/pseudocode.svelte.ts';
  import { shortcuts } from '../../platform/browser/shortcuts.ts';
  import { m } from '#messages';
  import type { ReplayLayout } from './layout.svelte.ts';
  import type { ReplayReading } from './reading.svelte.ts';
  import { swipe } from './swipe.ts';

  /** Places the parts of a replay on a screen of any size. A swipe across them steps through the game. */
  interface Props {
    reading: ReplayReading;
    layout: ReplayLayout;
    onkey: (event: KeyboardEvent) => void;
    /** The grid's areas. The `helm` has the controls and the tabs, and the `children` follow it. */
    result: Snippet;
    picture: Snippet;
    comment: Snippet;
    side: Snippet;
    helm: Snippet;
    children: Snippet;
  }
  let { reading, layout, onkey, result, picture, comment, side, helm, children }: Props = $props();

  const { game, analysis, isAsking, facts } = $derived(reading);
  const { view, hasPanel, keepsPicture } = $derived(layout);

  const swiped = swipe((by) => reading.position.step(by));
</script>

<div
  class={[
    'desk no-outline',
    {
      sideline: game.side !== null && !analysis.isEmptyBoard,
      split: hasPanel && keepsPicture,
      replaced: hasPanel && !keepsPicture,
      dense: layout.isSmall,
      questioned: view === 'questions',
      working: hasPanel && (isAsking || (view === 'moves' && facts !== undefined && pseudocode.shown)),
    },
  ]}
  role="group"
  aria-label={m.replay_stage()}
  {@attach measureTop}
  {@attach shortcuts(onkey)}
>
  <div class="result row-2">{@render result()}</div>
  {#if !hasPanel || keepsPicture}
    <div class="picture" {@attach view !== 'diagram' && swiped}>{@render picture()}</div>
  {/if}
  <div class="comment" {@attach swiped}>{@render comment()}</div>
  {#if !layout.isTabbed || hasPanel}<div class="side" {@attach swiped}>{@render side()}</div>{/if}
  <div class="helm">{@render helm()}</div>
  {@render children()}
</div>

<style>
  .result {
    grid-area: result;
    padding: var(--s-1) var(--s-3);
    border-bottom: 1px solid var(--edge);
  }
  .result > :global(.button) {
    flex: none;
  }
  .sideline .result {
    background: var(--sunk);
    box-shadow: inset 4px 0 var(--action);
  }
  .picture {
    grid-area: picture;
    background: var(--raised);
  }
  .comment {
    grid-area: comment;
    border-top: 1px solid var(--edge);
  }
  .side {
    grid-area: side;
    background: var(--raised);
  }
  .helm {
    grid-area: helm;
    background: var(--paper);
  }
  @media screen {
    /* Most captions fit the minimum height, so the picture seldom changes its size. */
    .desk {
      --screen: calc(100svh - var(--top, 0px) - var(--foot, 0px));
      display: grid;
      grid-template:
        'result' minmax(3rem, auto) 'picture' minmax(12rem, 1fr) 'comment' minmax(4.75rem, auto)
        'helm' auto / minmax(0, 1fr);
      min-height: var(--screen);
    }
    /* The picture keeps its height, so that the list doesn't shift under a finger. A short phone shrinks it for a long caption. */
    .split {
      --picture: calc(0.5 * var(--screen));
      grid-template:
        'result' max-content 'picture' minmax(8.5rem, var(--picture)) 'comment' max-content
        'side' minmax(clamp(1.5rem, 0.6 * var(--screen) - 14.5rem, 5.5rem), 1fr)
        'helm' auto / minmax(0, 1fr);
      height: max(27rem, var(--screen));
    }
    .split .result {
      min-height: 3rem;
    }
    .split .comment {
      display: grid;
      min-height: 4.5rem;
    }
    .split.dense {
      --picture: max(14.75rem, 0.39 * var(--screen));
    }
    /* On a short phone, the questions matter more than the table's older rows. */
    .split.dense.questioned {
      --picture: min(max(14.75rem, 0.39 * var(--screen)), var(--screen) - 23rem);
    }
    .split.dense.working {
      --picture: max(10rem, 0.28 * var(--screen));
    }
    .split .side {
      border-block: 1px solid var(--edge);
    }
    .replaced .side {
      grid-area: picture;
    }
    .picture,
    .side {
      /* A change inside one part doesn't lay out the whole grid again. */
      contain: strict;
    }
    .side {
      display: flex;
      flex-direction: column-reverse;
      height: 100%;
    }
  }
  @media not all and (min-width: 62rem) {
    .result {
      gap: var(--s-1);
      padding: 1px var(--s-1) 1px var(--s-3);
    }
    .result > :global(.button) {
      gap: 0;
      width: var(--touch);
      padding: 0;
      font-size: 0;
    }
  }
  @media screen and (max-height: 500px) {
    @media not all and (max-width: 36rem) {
      .desk {
        grid-template: 'picture result' auto 'picture comment' 1fr 'picture helm' auto / minmax(0, 1fr) 21.5rem;
      }
      .split {
        grid-template:
          'picture result' auto 'picture side' minmax(5.5rem, 1fr) 'comment helm' minmax(5.5rem, auto) / minmax(0, 1fr)
          21.5rem;
        height: auto;
      }
      .helm {
        align-self: end;
      }
    }
  }
  @media screen and (min-width: 62rem) {
    .desk {
      grid-template:
        'result result' minmax(3.75rem, auto) 'picture side' minmax(0, 1fr) 'comment side' minmax(7.5rem, auto)
        'helm helm' auto / minmax(0, 1fr) clamp(20rem, 30%, 32rem);
      /* Below the minimum height, the board doesn't fit and the page scrolls. */
      height: max(38rem, var(--screen));
    }
    .side {
      border-left: 1px solid var(--edge);
    }
    .helm {
      position: sticky;
      z-index: 2;
      bottom: var(--foot, 0);
      border-top: 1px solid var(--edge);
    }
  }
  @media (min-width: 62rem) and (pointer: fine) {
    .desk {
      --touch: 2.5rem;
    }
  }
</style>
