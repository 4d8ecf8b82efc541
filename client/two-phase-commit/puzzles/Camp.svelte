<script lang="ts">
  import {
    campIn,
    seatAt,
    type Challenge,
    type Move,
    type Position,
  } from '../../../shared/two-phase-commit/puzzles/position.ts';
  import { m } from '../../i18n/generated/messages.js';
  import Emblem from '../../parts/Emblem.svelte';
  import type { Offer } from '../../puzzles/kit.ts';
  import MoveButton from '../../puzzles/MoveButton.svelte';
  import { capitalised } from '../../words/text.ts';
  import { cast } from '../parts.ts';
  import { stateWords } from '../words.ts';
  import { moveWords } from './words.ts';

  /** A camp's notebook, and what the red army can do to it. Camp 0 is the officer's. */
  let { setup, position, camp, offer }: { setup: Challenge; position: Position; camp: number; offer: Offer<Move> } =
    $props();

  const POWERS = [
    ['time-out', m.tpc_puzzle_time_out],
    ['raid', m.puzzle_raid],
  ] as const;

  const seat = $derived(seatAt(camp));
  const { state: entry, isDown } = $derived(campIn(position, camp));
  /** The camp that the last move happened in. */
  const active = $derived(['vote', 'copy'].includes(position.move?.kind ?? '') ? 0 : position.move?.camp);
</script>

<li>
  <div class="notebook" class:active={active === camp} class:down={isDown}>
    <p><Emblem army={cast.army(seat)} /><b>{capitalised(cast.label(seat))}</b></p>
    <p class="hand">{stateWords(entry)}</p>
    <p class="muted">
      {#if isDown}
        <b class="fault-text">{m.tpc_puzzle_down()}</b>
      {:else if camp > 0}
        {#if setup.ready[camp - 1]}{m.tpc_puzzle_ready()}{:else}<b>{m.tpc_puzzle_unready()}</b>{/if}
      {:else if position.yes.length === 0}
        {m.tpc_puzzle_no_votes()}
      {:else}
        {m.tpc_puzzle_votes()}
        {#each position.yes as army, index (index)}
          <Emblem {army} /><span class="hidden">{cast.label(seatAt(army))}</span>
        {/each}
      {/if}
    </p>
  </div>
  <div class="powers" class:above={camp === 0}>
    {#each POWERS as [kind, name] (kind)}
      {@const offered = offer({ kind, camp })}
      {#if offered?.press}
        <MoveButton {offered} look="power" label={capitalised(moveWords({ kind, camp }, position))}>
          {name()}
        </MoveButton>
      {/if}
    {/each}
  </div>
</li>

<style>
  li {
    position: relative;
    padding: 0 3px;
  }
  .notebook {
    max-width: 13em;
    margin: 0 auto;
    padding: 2px 4px;
    border: 1px solid var(--edge);
    border-radius: var(--r-paper);
    background: var(--notebook);
    box-shadow: var(--lift-1);
    white-space: nowrap;
  }
  .active {
    outline: 2px solid var(--action);
  }
  .down {
    border-style: dashed;
    background: var(--sunk);
    box-shadow: none;
  }
  p {
    display: flex;
    align-items: center;
    justify-content: center;
    gap: 0.35em;
    height: 1.6em;
  }
  p + p {
    border-top: 1px solid var(--ruling);
  }
  p :global(.emblem) {
    width: 1.4em;
    height: 1.4em;
  }
  .hand {
    font-size: 1.2em;
  }
  .powers {
    position: absolute;
    inset: calc(100% + 10px) 0 auto;
    display: flex;
    justify-content: center;
    gap: 3px;
  }
  .above {
    inset: auto 0 calc(100% + 10px);
  }
  /* Two buttons have to fit under a camp on a phone. */
  .powers :global(button.power) {
    min-width: 0;
    padding-inline: 0.4em;
  }
</style>
