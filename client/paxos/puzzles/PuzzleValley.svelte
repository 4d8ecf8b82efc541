<script lang="ts">
  import { acceptorOf, proposerOf } from '../../../shared/game/seats.ts';
  import { officerIn, opening, type Move, type Position, type Setup } from '../../../shared/paxos/puzzles/position.ts';
  import { m } from '../../i18n/generated/messages.js';
  import Emblem from '../../parts/Emblem.svelte';
  import Icon from '../../parts/Icon.svelte';
  import { seatLabel } from '../../words/judge.ts';
  import { ballotLabel, kindWords } from '../words/letters.ts';
  import { proposalLabel, replyLabel } from './words.ts';
  import type { Offer } from '../../puzzles/kit.ts';
  import MoveButton from '../../puzzles/MoveButton.svelte';
  import Valley from '../../puzzles/Valley.svelte';
  import { leastHeight, roadsOf, type Road } from './roads.ts';

  let { setup, positions, offer }: { setup: Setup; positions: readonly Position[]; offer: Offer<Move> } = $props();

  let width = $state(0);
  let height = $state(0);
  const position = $derived(positions.at(-1) ?? opening(setup));
  const roads = $derived(roadsOf(setup.cast, width, height));
  const { last } = $derived(position);
  const used = $derived(
    roads.find(({ officer, general }) => officer === last?.move.officer && general === last.move.general),
  );

  /** Letters travel only when the game has just gone one move forward. */
  let shown = Number.NaN;
  const isMoving = $derived.by(() => {
    const before = shown;
    shown = positions.length;
    return shown === before + 1;
  });

  /** What became of the last letter on a road that is now empty. */
  function traceOn({ officer, general }: Road): 'accepted' | 'answered' | 'refused' | null {
    const { n, held, acceptedBy } = officerIn(position, officer);
    if (n === 0 || held.includes(general)) return null;
    if (acceptedBy.includes(general)) return 'accepted';
    const turn = positions.findLast(
      ({ last }) => last?.move.officer === officer && last.move.general === general,
    )?.last;
    return turn?.reply?.kind === 'reject' ? 'refused' : 'answered';
  }
</script>

<Valley
  roads={roads.map((road) => ({
    path: road.whole,
    isIdle: officerIn(position, road.officer).n === 0,
    isUsed: road === used,
  }))}
  least={leastHeight(setup.cast)}
  bind:width
  bind:height
>
  {#each roads as road (`${road.officer}-${road.general}`)}
    {@const { officer, general } = road}
    {@const { n, value } = officerIn(position, officer)}
    {@const letter = offer({ kind: 'deliver', officer, general })}
    {@const copy = offer({ kind: 'copy', officer, general })}
    {@const trace = traceOn(road)}
    {@const seats = { officer: seatLabel(proposerOf(officer)), general: seatLabel(acceptorOf(general)) }}
    <div
      class="stop"
      style:left="{road.x}px"
      style:top="{road.y}px"
      style:--from-x="{road.tent - road.x}px"
      style:--from-y="{height - road.y}px"
    >
      {#if letter !== null}
        {@const kind = value === null ? 'prepare' : 'accept'}
        {@const text = value === null ? ballotLabel(n) : proposalLabel(setup.plan, { n, value })}
        {#key text}
          <div class:sent={isMoving} class:late={last?.reply !== undefined}>
            <MoveButton
              offered={letter}
              look={value === null ? 'ask' : 'tell'}
              label={m.puzzle_deliver_label({ letter: `${kindWords(kind)} ${text}`, ...seats })}
            >
              <span class="seal"><Emblem army={officer} /></span>
              <span>{kindWords(kind)}</span><b>{text}</b>
            </MoveButton>
          </div>
        {/key}
      {:else if copy?.press}
        <MoveButton offered={copy} look="power" label={m.puzzle_copy_label(seats)}>{m.puzzle_copy()}</MoveButton>
      {:else if trace !== null}
        <span
          class="trace"
          class:chosen={trace === 'accepted' && position.chosen.some((one) => one.n === n && one.value === value)}
        >
          <Icon name={({ accepted: 'check', refused: 'close', answered: 'down' } as const)[trace]} />
        </span>
      {/if}
    </div>
  {/each}

  {#if isMoving && used !== undefined && last?.reply !== undefined}
    {#key position}
      {#if last.request !== undefined}
        <span class="flight out" style:offset-path="path('{used.rest}')" aria-hidden="true"><Icon name="slip" /></span>
      {/if}
      <span class="flight back" style:offset-path="path('{used.whole}')" aria-hidden="true">
        {replyLabel(setup.plan, last.reply)}
      </span>
    {/key}
  {/if}
</Valley>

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
  .trace {
    display: grid;
    padding: 3px;
    border: 1px solid var(--valley-line);
    border-radius: var(--r-round);
    background: var(--valley-deep);
    color: var(--on-valley-2);
  }
  .trace :global(.icon) {
    width: 1.2em;
    height: 1.2em;
  }
  .chosen {
    border-color: transparent;
    background: var(--chosen);
    color: #241d14;
  }
  .flight {
    display: none;
  }
  @media (prefers-reduced-motion: no-preference) {
    .sent {
      animation: sent 280ms var(--ease) backwards;
    }
    .sent.late {
      animation-delay: 520ms;
    }
    @supports (offset-path: path('M0 0')) {
      .flight {
        position: absolute;
        z-index: 2;
        top: 0;
        left: 0;
        display: grid;
        padding: 0.2em 0.4em;
        border-radius: var(--r-paper);
        background: #fffdf7;
        color: #241d14;
        font-weight: 600;
        white-space: nowrap;
        offset-rotate: 0deg;
        visibility: hidden;
        pointer-events: none;
      }
    }
    .out {
      animation: travel 180ms linear;
    }
    .back {
      animation: travel 620ms 180ms ease-in-out reverse;
    }
  }
  @keyframes sent {
    from {
      translate: var(--from-x) var(--from-y);
      scale: 0;
    }
  }
  @keyframes travel {
    from {
      offset-distance: 0%;
      visibility: visible;
    }
    to {
      offset-distance: 100%;
      visibility: visible;
    }
  }
  @media (forced-colors: active) {
    .chosen {
      border: 4px double;
    }
    .flight {
      border: 1px solid;
    }
  }
</style>
