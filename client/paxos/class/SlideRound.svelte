<script lang="ts">
  import { prefersReducedMotion } from 'svelte/motion';
  import { PAXOS } from '../../../shared/paxos/puzzles/plan.ts';
  import { movesNamed, positionsOf, type Setup } from '../../../shared/paxos/puzzles/position.ts';
  import { m } from '../../i18n/generated/messages.js';
  import Board from '../puzzles/Board.svelte';
  import { turnWords } from '../puzzles/words.ts';

  /** Plays one part of a game of Paxos on the puzzle board, and tells each move as it happens. */
  let { part }: { part: keyof typeof PARTS } = $props();

  const MOVE_MS = 2500;
  const SETUP: Setup = { plan: PAXOS, cast: { generals: 3, officers: 2 } };
  /** Officer 1 never reaches general 3, and officer 2 never reaches general 1. */
  const GAME = positionsOf(SETUP, movesNamed(SETUP, 's10 d11 d12 d11 d12 s20 d23 d22'.split(' ')));
  /** The first and last position of each part. */
  const PARTS = { 'phase-1': [0, 3], 'phase-2': [3, 5], failure: [5, 8] } as const;
  const RULES = { 'phase-1': m.slide_prepare_rule, 'phase-2': m.slide_accept_rule, failure: m.slide_adopt_rule };

  const [first, last] = $derived(PARTS[part]);
  let at: number = $derived(prefersReducedMotion.current ? last : first);
  const positions = $derived(GAME.slice(0, at + 1));

  $effect(() => {
    if (at === last) return undefined;
    const timer = setTimeout(() => (at += 1), MOVE_MS);
    return () => clearTimeout(timer);
  });
</script>

<div class="stage"><Board setup={SETUP} {positions} /></div>
<div>
  <p class="card">{RULES[part]()}</p>
  <ol>
    {#each positions.keys() as i (i)}
      {#if i > first}<li class:muted={i < at}>{turnWords(SETUP, GAME.slice(0, i + 1))}</li>{/if}
    {/each}
  </ol>
</div>

<style>
  .stage {
    --board-size: 19px;
    display: grid;
  }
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
