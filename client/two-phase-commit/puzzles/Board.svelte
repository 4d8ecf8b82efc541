<script lang="ts">
  import type { Types } from '../../../shared/two-phase-commit/puzzles/model.ts';
  import { campIn, GAME, generalsIn, seatAt, type Move } from '../../../shared/two-phase-commit/puzzles/position.ts';
  import Emblem from '../../parts/Emblem.svelte';
  import BoardFrame from '../../puzzles/BoardFrame.svelte';
  import type { BoardProps, Offer } from '../../puzzles/kit.ts';
  import MoveButton from '../../puzzles/MoveButton.svelte';
  import Valley from '../../puzzles/Valley.svelte';
  import { m } from '../../i18n/generated/messages.js';
  import { capitalised } from '../../words/text.ts';
  import { cast } from '../parts.ts';
  import Camp from './Camp.svelte';
  import { moveWords } from './words.ts';

  let { setup, positions, onmove, hinted }: BoardProps<Types> = $props();

  /** Room for the generals' buttons, a row of votes, a row of the officer's letters, and the officer's buttons. */
  const LEAST_HEIGHT = 232;
  const RIM = 44;

  let width = $state(0);
  let height = $state(0);
  const position = $derived(positions.at(-1) ?? GAME.opening(setup));
  const armies = $derived(generalsIn(position));

  const across = (general: number): number => (width * (general - 0.5)) / armies.length;
  /** A vote waits near its general, and the officer's letter near the officer. */
  const down = (kind: Move['kind']): number => RIM + (height - 2 * RIM) * (kind === 'deliver' ? 0.72 : 0.28);

  const roads = $derived(
    armies.map((general) => {
      const [x, y] = [across(general), down('deliver')];
      return {
        path: `M${width / 2} ${height}C${width / 2} ${y + RIM / 2} ${x} ${y + 1.5 * RIM} ${x} ${y}V0`,
        isIdle: campIn(position, general).isDown || campIn(position, 0).isDown,
        isUsed: position.move?.camp === general && ['deliver', 'vote', 'copy'].includes(position.move.kind),
      };
    }),
  );
</script>

{#snippet stop(offer: Offer<Move>, move: Move, letter: string | undefined)}
  {@const offered = offer(move)}
  {#if offered !== null && (letter !== undefined || offered.press)}
    {@const label = capitalised(moveWords(move, position))}
    <div class="stop" style:left="{across(move.camp)}px" style:top="{down(move.kind)}px">
      {#if letter === undefined}
        <MoveButton {offered} look="power" {label}>{m.tpc_puzzle_copy()}</MoveButton>
      {:else}
        <MoveButton {offered} look={letter === 'commit' || letter === 'abort' ? 'tell' : 'ask'} {label}>
          <span class="seal"><Emblem army={cast.army(seatAt(move.kind === 'vote' ? move.camp : 0))} /></span>
          <span aria-hidden="true">{move.kind === 'vote' ? '↓' : '↑'}</span><b>{letter}</b>
        </MoveButton>
      {/if}
    </div>
  {/if}
{/snippet}

<BoardFrame
  legal={GAME.legalMoves(setup, position)}
  moveId={GAME.moveId}
  {onmove}
  {hinted}
  focusAfter={() => ['v', 'd']}
>
  {#snippet generals(offer)}
    {#each armies as camp (camp)}<Camp {setup} {position} {camp} {offer} />{/each}
  {/snippet}
  {#snippet valley(offer)}
    <Valley {roads} least={LEAST_HEIGHT} bind:width bind:height>
      {#each armies as camp (camp)}
        {@const { letter, vote } = campIn(position, camp)}
        {@render stop(offer, { kind: 'vote', camp }, vote?.kind)}
        {@render stop(offer, { kind: 'copy', camp }, undefined)}
        {@render stop(offer, { kind: 'deliver', camp }, letter?.kind)}
      {/each}
    </Valley>
  {/snippet}
  {#snippet officers(offer)}<Camp {setup} {position} camp={0} {offer} />{/snippet}
</BoardFrame>

<style>
  .stop {
    position: absolute;
    translate: -50% -50%;
  }
  .seal {
    position: absolute;
    top: -0.7em;
    left: -0.55em;
    display: grid;
    padding: 1px;
    border-radius: var(--r-round);
    background: var(--raised);
  }
  .seal :global(.emblem) {
    width: 1.3em;
    height: 1.3em;
  }
</style>
