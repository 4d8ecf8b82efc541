<script lang="ts">
  import { PAXOS } from '../../../shared/paxos/puzzles/plan.ts';
  import { movesNamed, positionsOf, type Setup } from '../../../shared/paxos/puzzles/position.ts';
  import { m } from '../../i18n/generated/messages.js';
  import SlideBoard from '../../puzzles/SlideBoard.svelte';
  import { sceneOf } from '../puzzles/scene.ts';
  import { turnWords } from '../puzzles/words.ts';

  /** Plays one part of a game of Paxos on the board, and tells each move as it happens. */
  let { part }: { part: keyof typeof PARTS } = $props();

  const SETUP: Setup = { plan: PAXOS, cast: { generals: 3, officers: 2 } };
  /** Officer 1 never reaches general 3, and officer 2 never reaches general 1. */
  const GAME = positionsOf(SETUP, movesNamed(SETUP, 's10 d11 d12 d11 d12 s20 d23 d22'.split(' ')));
  /** The first and last position of each part. */
  const PARTS = { 'phase-1': [0, 3], 'phase-2': [3, 5], failure: [5, 8] } as const;
  const RULES = { 'phase-1': m.slide_prepare_rule, 'phase-2': m.slide_accept_rule, failure: m.slide_adopt_rule };

  const [first, last] = $derived(PARTS[part]);
  const games = $derived(GAME.map((_, i) => GAME.slice(0, i + 1)).slice(first, last + 1));
</script>

<SlideBoard scenes={games.map((game) => sceneOf(SETUP, game))}>
  {#snippet children(at)}
    <div>
      <p class="card">{RULES[part]()}</p>
      <ol>
        {#each games.slice(1, at + 1) as game, i (i)}<li class:muted={i + 1 < at}>{turnWords(SETUP, game)}</li>{/each}
      </ol>
    </div>
  {/snippet}
</SlideBoard>

<style>
  ol {
    display: grid;
    gap: 14px;
    font-size: 25px;
  }
  p {
    margin-bottom: 20px;
    padding: 14px 20px;
    font: 700 27px / 1.25 var(--font-display);
  }
</style>
