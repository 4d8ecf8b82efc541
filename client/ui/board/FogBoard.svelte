<script lang="ts">
  import type { Snippet } from 'svelte';
  import type { Seat } from '../../../shared/engine/game/seats.ts';
  import { m } from '../../platform/i18n/generated/messages.js';
  import { castHere } from '../parts/cast.ts';
  import Icon from '../parts/Icon.svelte';
  import Board from './Board.svelte';
  import Card from './Card.svelte';
  import Messenger from './Messenger.svelte';
  import type { Pin, Walker } from './pieces.ts';

  /** The board as one seat sees it. Under each name is what that player's letters have said, and nothing else. */
  interface Props {
    seat: Seat;
    far: readonly Seat[];
    /** A seat's letters, newest first. The newest is under the name, and the others hang in the fog below it. */
    pins: (from: Seat) => readonly Pin[];
    walkers?: readonly Walker[];
    queue?: Snippet<[Seat]> | undefined;
    /** Seats that the viewer is told have fallen. */
    down?: readonly Seat[];
    /** The pins are only some of the seat's letters, so a name without any is not marked "no word". */
    partial?: boolean;
    children?: Snippet;
  }
  let { seat, far, pins, walkers = [], queue, down = [], partial = false, children }: Props = $props();

  const cast = castHere();

  /** Errands on one road stand in a line, with the oldest deepest in the fog. */
  const letters = $derived(
    walkers.map((one, i) => {
      const ahead = walkers.slice(0, i).filter((other) => other.seat === one.seat && other.way === 'errand').length;
      return {
        ...one,
        from: seat,
        to: one.seat,
        progress: Math.max(0.1, 0.78 - (one.way === 'errand' ? 0.24 * ahead : 0)),
      };
    }),
  );
</script>

{#snippet cards(some: readonly Pin[])}
  {#each some as { key, ...card } (key)}<Card {...card} />{/each}
{/snippet}

<Board {far} near={[seat]} fog {down} {letters} {queue}>
  {#snippet camp(from)}
    {@const [newest = { key: '', title: m.board_no_word(), look: 'blank' } as const] = pins(from)}
    {#if !partial || newest.look !== 'blank'}{@render cards([newest])}{/if}
  {/snippet}
  {#snippet gate(from)}{@render cards(pins(from).slice(1))}{/snippet}
  {#snippet letter({ way, label, to })}
    <div class={['walker small', way]} aria-hidden="true">
      {#if way === 'horse'}<Icon name="horse" />
      {:else}<svg viewBox="-24 -24 48 48">
          <Messenger army={cast.army(way === 'home' ? to : seat)} x={0} y={0} />
        </svg>{/if}
      {#if label}<span>{label}</span>{/if}
    </div>
  {/snippet}
  {@render children?.()}
</Board>

<style>
  .walker {
    display: grid;
    justify-items: center;
    color: var(--on-valley);
    line-height: 1;
    opacity: 0;
  }
  .walker > :global(svg) {
    width: 2.75rem;
    height: 2.75rem;
  }
  span {
    margin-top: -0.625rem;
  }
  .errand {
    opacity: 0.75;
  }
  @media (prefers-reduced-motion: no-preference) {
    .walker {
      animation: leave 2.5s linear;
    }
    .horse {
      animation-duration: 0.7s;
    }
    .home {
      animation: leave 0.6s ease-in reverse;
    }
  }
  @keyframes leave {
    from {
      opacity: 1;
      transform: translate(var(--from-x), var(--from-y));
    }
    60% {
      opacity: 1;
    }
  }
</style>
