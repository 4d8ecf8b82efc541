<script lang="ts">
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
  import BoardFrame from '../../puzzles/BoardFrame.svelte';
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

  const position = $derived(positions.at(-1) ?? opening(setup));
</script>

<BoardFrame
  legal={legalMoves(setup, position)}
  {moveId}
  {onmove}
  {hinted}
  focusAfter={({ officer }: Move) => [`d${officer ?? ''}`, 's']}
>
  {#snippet generals(offer)}
    {#each armiesOf(setup.cast.generals) as general (general)}
      <GeneralCamp {setup} {positions} {general} {offer} />
    {/each}
  {/snippet}
  {#snippet valley(offer)}<PuzzleValley {setup} {positions} {offer} />{/snippet}
  {#snippet officers(offer)}
    {#each armiesOf(setup.cast.officers) as officer (officer)}
      <OfficerCamp {setup} {position} {officer} {offer} />
    {/each}
  {/snippet}
</BoardFrame>
