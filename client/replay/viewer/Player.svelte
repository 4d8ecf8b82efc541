<script lang="ts">
  import type { Snippet } from 'svelte';
  import { useCast } from '../../ui/parts/cast.ts';
  import Controls from './Controls.svelte';
  import type { ReplayedGame } from './game.svelte.ts';
  import type { Viewpoint } from './track.ts';
  import Caption from './Caption.svelte';
  import { ReplayPosition } from './position.svelte.ts';
  import PositionBoard from './PositionBoard.svelte';
  import { m } from '#messages';

  /** Shows one moment of a finished game on the board, with a caption and controls. It fills its container. */
  interface Props {
    game: ReplayedGame;
    as?: Viewpoint;
    /** A presenter controls the replay, so nothing may hint at later events. */
    led?: boolean;
    /** False on a screen that is only watched. */
    controls?: boolean;
    /** Shown in place of the board. */
    picture?: Snippet | undefined;
    /** Shown in place of the caption. */
    caption?: Snippet | undefined;
    children?: Snippet;
  }
  let { game, as = 'all', led = false, controls = true, picture, caption, children }: Props = $props();

  const cast = useCast();
  const position = new ReplayPosition(() => ({ game, as, cast }));
</script>

<div class="player" role="group" aria-label={m.replay_stage()}>
  <div class="picture">
    {#if picture}
      {@render picture()}
    {:else}
      <PositionBoard {position} still={!controls} />
    {/if}
  </div>
  <div class="helm">
    <div class="told">
      {#if caption}{@render caption()}{:else}<Caption {position} quiet={led} />{/if}
    </div>
    {#if controls}<Controls {position} veiled={led} {children} />{/if}
  </div>
</div>

<style>
  .player {
    display: grid;
    grid-template: 'picture' minmax(0, 1fr) 'helm' auto / minmax(0, 1fr);
    height: 100%;
    background: var(--raised);
  }

  .picture {
    position: relative;
    grid-area: picture;
    overflow: auto;
  }
  /* The caption and controls stay in view below a picture that is taller than the screen. */
  .helm {
    position: sticky;
    bottom: var(--foot, 0);
    display: grid;
    grid-area: helm;
    grid-template: minmax(0, 1fr) auto / minmax(0, 1fr);
    border-top: 1px solid var(--edge);
    background: var(--raised);
  }
  /* Most captions fit this height, so the board seldom changes its size. */
  .told {
    min-height: var(--caption-height, 5em);
    padding: 0.3em 0.8em 0;
    font-size: var(--caption, var(--text-3));
  }
  @media (max-height: 500px) {
    @media not all and (max-width: 36rem) {
      .player {
        grid-template: 'picture helm' minmax(0, 1fr) / minmax(0, 1fr) 19rem;
      }
      .helm {
        border-top: 0;
      }
    }
  }
  @media print {
    .player {
      grid-template-rows: 24rem auto;
    }
    .helm {
      position: static;
    }
  }
</style>
