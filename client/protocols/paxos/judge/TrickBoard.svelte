<script lang="ts">
  import { acceptorsOf, armyOf, isAcceptor, proposersOf, type Seat } from '#shared/engine/game/seats.ts';
  import type { Strike } from '#shared/protocols/paxos/account/strike.ts';
  import type { Letter } from '#shared/protocols/paxos/letters.ts';
  import Board from '#client/ui/board/Board.svelte';
  import type { BoardFlight } from '#client/ui/board/layout.ts';
  import Messenger from '#client/ui/board/Messenger.svelte';
  import Troops from '#client/ui/board/Troops.svelte';
  import { redMoveWords } from '../boards/table-words.ts';

  /** A battle's trick: red soldiers stop the messengers that it hit, or stand at the camps that it raided. */
  let { strike, armies, you }: { strike: Strike; armies: number; you: Seat | null } = $props();

  /** How far along its road a messenger is stopped, from the officer's end. That is past the red camp, in the general's lane. */
  const STOPPED_AT = 0.72;

  const { blow, officer, generals } = $derived(strike);
  const raided = $derived<readonly Seat[]>(blow === 'raid' ? [officer, ...generals] : []);
  const isCopied = $derived(blow === 'copied-promise' || blow === 'copied-proposal');
  const isCaptured = $derived(blow === 'lost-prepare' || blow === 'lost-acceptance');
  const letters = $derived(strike.letters.map(flightOf));

  function flightOf({ id, from, to }: Letter): BoardFlight {
    return { key: id, from, to, progress: isAcceptor(from) ? 1 - STOPPED_AT : STOPPED_AT };
  }
</script>

<div class="trick" style:--armies={armies}>
  <Board
    far={acceptorsOf(armies)}
    near={proposersOf(armies)}
    down={raided}
    {you}
    {letters}
    redAt={Math.ceil(armies / 2) / armies}
  >
    {#snippet letter({ from })}
      <figure>
        <svg viewBox="-36 -28 72 56" aria-hidden="true">
          <g class="ambush"><Troops army={null} /></g>
          <g transform="translate(0 8)">
            {#if isCopied}
              <g class="copy"><Messenger army={armyOf(from)} x={7} y={7} /></g>
            {/if}
            <g class="messenger"><Messenger army={armyOf(from)} x={0} y={0} /></g>
            {#if isCaptured}<path class="cross" d="M-12 -12l24 24m0 -24l-24 24" />{/if}
          </g>
        </svg>
        <figcaption class="small">{redMoveWords(blow)}</figcaption>
      </figure>
    {/snippet}
    {#snippet gate(seat)}
      {#if raided.includes(seat)}
        <figure class={{ near: seat === officer }}>
          <svg viewBox="-36 -24 72 44" aria-hidden="true">
            <g class="ambush"><Troops army={null} /></g>
          </svg>
          <figcaption class="small">{redMoveWords(blow)}</figcaption>
        </figure>
      {/if}
    {/snippet}
  </Board>
</div>

<style>
  .trick {
    height: 100%;
    container-type: inline-size;
  }
  figure {
    display: grid;
    justify-items: center;
    justify-self: center;
    width: min(5.5rem, 80vw / var(--armies));
    margin: 0;
  }
  @supports (width: 1cqi) {
    figure {
      width: min(3.5rem + 8cqw, 80cqw / var(--armies));
    }
  }
  /* Leaves the officer's flag in view. */
  .near {
    margin-bottom: calc(1.3 * var(--ridge));
  }
  svg {
    width: 100%;
    overflow: visible;
  }
  figcaption {
    padding: 1px 3px;
    border-radius: var(--r-paper);
    background: var(--red-on-valley);
    color: var(--valley-deep);
    font-weight: 600;
    line-height: 1.15;
    text-align: center;
  }
  .cross {
    stroke: #a3101b;
    stroke-width: 4;
    stroke-linecap: round;
  }
  /* The messenger walks first, and the red army then springs on it. */
  @media (prefers-reduced-motion: no-preference) {
    .messenger {
      animation: walk var(--t-mark) ease-out;
    }
    .ambush,
    .copy,
    .cross,
    figcaption {
      animation: appear var(--t-seal) var(--t-mark) backwards;
    }
  }
  @keyframes walk {
    from {
      transform: translate(calc(var(--from-x) / 2), calc(var(--from-y) / 2));
    }
  }
</style>
