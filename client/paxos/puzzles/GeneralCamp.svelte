<script lang="ts">
  import { samePair, type Pair } from '../../../shared/paxos/letters.ts';
  import { acceptorOf } from '../../../shared/game/seats.ts';
  import { hasPromises } from '../../../shared/paxos/puzzles/plan.ts';
  import { generalIn, opening, type Move, type Position, type Setup } from '../../../shared/paxos/puzzles/position.ts';
  import { m } from '../../i18n/generated/messages.js';
  import Emblem from '../../parts/Emblem.svelte';
  import Term from '../../parts/Term.svelte';
  import { seatLabel } from '../../words/judge.ts';
  import { ballotLabel } from '../words/letters.ts';
  import { proposalLabel } from './words.ts';
  import { capitalised } from '../../words/text.ts';
  import type { Offer } from '../../puzzles/kit.ts';
  import MoveButton from '../../puzzles/MoveButton.svelte';

  let {
    setup,
    positions,
    general,
    offer,
  }: { setup: Setup; positions: readonly Position[]; general: number; offer: Offer<Move> } = $props();

  const { plan } = $derived(setup);
  const position = $derived(positions.at(-1) ?? opening(setup));
  const { promised, accepted, isCut } = $derived(generalIn(position, general));
  const earlier = $derived(
    positions.map((one) => generalIn(one, general).accepted).findLast((vote) => vote && !samePair(vote, accepted)),
  );
  const name = $derived(seatLabel(acceptorOf(general)));
  const raid = $derived(offer({ kind: 'raid', general }));
  const cut = $derived(offer({ kind: 'cut', general }));
</script>

{#snippet vote(pair: Pair, isStruck: boolean)}
  {@const isChosen = position.chosen.some((choice) => samePair(choice, pair))}
  <span class="hidden">{isStruck ? m.puzzle_vote_earlier() : m.puzzle_vote()}</span>
  <span class="vote hand" class:old={isStruck} class:chosen={isChosen}>{proposalLabel(plan, pair)}</span>
  {#if isChosen}<span class="hidden">{m.puzzle_vote_chosen()}</span>{/if}
{/snippet}

<li class:cut={isCut}>
  <div
    class="notebook"
    class:active={position.last?.move.general === general}
    class:unwritten={plan.storage === 'nothing'}
  >
    <p class="name">
      <Emblem army={general} /><b>{capitalised(name)}</b><span class="term"><Term of="acceptor" /></span>
    </p>
    {#if hasPromises(plan)}
      <p>
        <span class="word muted">{m.puzzle_promised()}</span>
        <b class="hand">{promised === 0 ? '–' : ballotLabel(promised)}</b>
      </p>
    {/if}
    <p>
      {#if isCut}<b class="fault-text">{m.puzzle_is_cut()}</b>
      {:else if accepted}{@render vote(accepted, false)}
      {:else}<span class="word quiet">{m.puzzle_no_vote()}</span>{/if}
    </p>
    <p>
      {#if earlier}{@render vote(earlier, true)}{/if}
    </p>
  </div>
  {#if raid?.press}
    <div class="power">
      <MoveButton offered={raid} look="power" label={m.puzzle_raid_label({ who: name })}>{m.puzzle_raid()}</MoveButton>
    </div>
  {:else if cut?.press}
    <div class="power">
      <MoveButton offered={cut} look="power" label={m.puzzle_cut_label({ who: name })}>{m.puzzle_cut()}</MoveButton>
    </div>
  {/if}
</li>

<style>
  li {
    position: relative;
    container-type: inline-size;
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
  .unwritten {
    border: 1px dashed var(--line);
    border-radius: var(--r-sheet);
    background: var(--paper);
    box-shadow: none;
  }
  .active {
    outline: 2px solid var(--action);
  }
  .cut .notebook {
    background: var(--sunk);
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
  .name :global(.emblem) {
    width: 1.4em;
    height: 1.4em;
  }
  .hand {
    font-size: 1.2em;
    line-height: 1.1;
  }
  .vote {
    padding: 0 0.25em;
    border-radius: var(--r-paper);
  }
  .old {
    color: var(--ink-2);
    font-size: 1em;
    text-decoration: line-through;
  }
  .chosen {
    background: var(--chosen-soft);
    box-shadow: 0 0 0 1.5px var(--chosen);
  }
  .power {
    position: absolute;
    top: calc(100% + 4px);
    left: 50%;
    translate: -50%;
  }
  @container (max-width: 12.5rem) {
    .term {
      display: none;
    }
  }
  /* Five camps on a phone. The hidden words are still read aloud. */
  @container (max-width: 8.8em) {
    .name b,
    .word {
      position: absolute;
      clip-path: inset(50%);
      width: 1px;
      overflow: hidden;
    }
    .hand {
      padding: 0;
      font-size: 1em;
    }
  }
  @media (forced-colors: active) {
    .chosen {
      outline: 3px double;
    }
  }
</style>
