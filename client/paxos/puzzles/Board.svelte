<script lang="ts">
  import { tick } from 'svelte';
  import { armiesOf } from '../../../shared/game/seats.ts';
  import {
    legalMoves,
    moveId,
    opening,
    type Move,
    type Position,
    type Setup,
  } from '../../../shared/paxos/puzzles/position.ts';
  import GeneralCamp from './GeneralCamp.svelte';
  import type { Offer } from '../../puzzles/MoveButton.svelte';
  import OfficerCamp from './OfficerCamp.svelte';
  import PuzzleValley from './PuzzleValley.svelte';

  interface Props {
    setup: Setup;
    /** The game so far. The board shows the last position. */
    positions: readonly Position[];
    /** Left out while the student only watches. */
    onmove?: ((move: Move) => void) | undefined;
    hinted?: Move | undefined;
  }
  let { setup, positions, onmove, hinted }: Props = $props();

  let board = $state<HTMLElement>();
  const position = $derived(positions.at(-1) ?? opening(setup));
  const legal = $derived(new Set(legalMoves(setup, position).map(moveId)));

  const offer: Offer = (move) =>
    legal.has(moveId(move))
      ? {
          move,
          isHinted: hinted !== undefined && moveId(hinted) === moveId(move),
          press: onmove && (() => void press(move)),
        }
      : null;

  /** The pressed control usually disappears, so the focus goes to the same officer's next letter, or else to any move. */
  async function press(move: Move): Promise<void> {
    onmove?.(move);
    await tick();
    if (document.activeElement !== document.body) return;
    const next = [`[data-move^="d${move.officer ?? ''}"]`, '[data-move^="s"]', '[data-move]'];
    next
      .map((selector) => board?.querySelector<HTMLElement>(`button${selector}`))
      .find(Boolean)
      ?.focus({ preventScroll: true });
  }
</script>

<div class="board" bind:this={board}>
  <ul class="camps">
    {#each armiesOf(setup.cast.generals) as general (general)}
      <GeneralCamp {setup} {positions} {general} {offer} />
    {/each}
  </ul>
  <PuzzleValley {setup} {positions} {offer} />
  <ul class="camps">
    {#each armiesOf(setup.cast.officers) as officer (officer)}
      <OfficerCamp {setup} {position} {officer} {offer} />
    {/each}
  </ul>
</div>

<style>
  .board,
  .board :global(:lang(zh)) {
    line-height: 1.35;
  }
  .board {
    display: grid;
    grid-template: auto 1fr auto / minmax(0, 1fr);
    font-size: var(--board-size);
  }
  .camps {
    position: relative;
    z-index: 1;
    display: grid;
    grid-auto-columns: minmax(0, 1fr);
    grid-auto-flow: column;
  }
</style>
