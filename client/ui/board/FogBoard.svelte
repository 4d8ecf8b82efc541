<script lang="ts">
  import type { Snippet } from 'svelte';
  import type { Seat } from '#shared/engine/game/seats.ts';
  import { m } from '#messages';
  import { useCast } from '../parts/cast.ts';
  import Icon from '../parts/Icon.svelte';
  import Board from './Board.svelte';
  import Card from './Card.svelte';
  import Messenger from './Messenger.svelte';
  import Pickets from './Pickets.svelte';
  import type { PinnedCard, Walker } from './pieces.ts';

  /** The board as one seat sees it. Under each name is what that player's letters have said, and nothing else. */
  interface Props {
    seat: Seat;
    far: readonly Seat[];
    /** A seat's letters, newest first. The newest is under the name, and the others hang in the fog below it. */
    pins?: ((from: Seat) => readonly PinnedCard[]) | undefined;
    /** A table that is shown instead of `pins`. */
    table?: Snippet<[room: number, slack: number]> | undefined;
    walkers?: readonly Walker[];
    queue?: Snippet<[Seat]> | undefined;
    /** Seats that the viewer is told have fallen. */
    down?: readonly Seat[];
    /** The pins are only some of the seat's letters, so a name without any is not marked "no word". */
    partial?: boolean;
    /** Drawn large, for a laptop. */
    grand?: boolean;
    /** The red army reads and delays letters in this game. */
    cunning?: boolean;
    children?: Snippet;
  }
  let {
    seat,
    far,
    pins = () => [],
    table,
    walkers = [],
    queue,
    down = [],
    partial = false,
    grand = false,
    cunning = false,
    children,
  }: Props = $props();

  const cast = useCast();

  /** On a large board, the red camp stands between two roads, clear of the letters and messengers on them. */
  const redAt = $derived(grand && !table && far.length % 2 === 1 ? 0.5 + 0.5 / Math.max(3, far.length) : 0.5);

  /** A general who heads a column of the table is drawn only there, so the near edge has no camp. */
  const near = $derived(far.includes(seat) ? [] : [seat]);

  /** Messengers that await a reply on the same road are queued, with the oldest deepest in the fog. */
  const letters = $derived(
    (near.length === 0 ? [] : walkers).map((one, i) => {
      const ahead = walkers.slice(0, i).filter((other) => other.seat === one.seat && other.way === 'errand').length;
      // Large letters hang over the far end of the road, and would hide what a messenger carries.
      const reach = grand && !partial && !table && one.carries !== undefined ? 0.52 : 0.78;
      return {
        ...one,
        from: seat,
        to: one.seat,
        progress: Math.max(0.1, reach - (one.way === 'errand' ? 0.24 * ahead : 0)),
      };
    }),
  );
</script>

{#snippet cards(some: readonly PinnedCard[])}
  {#each some as { key, ...card } (key)}<Card {...card} />{/each}
{/snippet}

<Board {far} {near} you={seat} fog {down} {letters} {queue} {table} {grand} {redAt}>
  {#snippet ground(layout)}
    {#if cunning}<Pickets {layout} {redAt} />{/if}
  {/snippet}
  {#snippet camp(from)}
    {const [newest = { key: '', title: m.board_no_word(), look: 'blank' } as const] = $derived(pins(from))}
    {#if !table && (!partial || newest.look !== 'blank')}{@render cards([newest])}{/if}
  {/snippet}
  {#snippet gate(from)}{@render cards(pins(from).slice(1))}{/snippet}
  {#snippet letter({ way, label, carries, to })}
    <div class={['walker small', way, { grand }]} aria-hidden="true">
      {#if way === 'horse'}
        <Icon name="horse" />
      {:else}
        <svg viewBox="-24 -24 48 48">
          <Messenger army={cast.army(way === 'home' ? to : seat)} x={0} y={0} />
        </svg>
      {/if}
      {#if label}<span>{label}</span>{:else if grand && carries}<span>{carries}</span>{/if}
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
    width: calc(2.75rem + 2.25 * var(--grow));
    height: calc(2.75rem + 2.25 * var(--grow));
  }
  span {
    margin-top: -0.625rem;
  }
  .grand span {
    margin-top: calc(-0.5rem - 0.75 * var(--grow));
    padding: 3px var(--s-2);
    border: 1px solid var(--valley-line);
    border-radius: var(--r-paper);
    background: var(--valley-deep);
    font-family: var(--font-display);
  }
  .errand {
    opacity: 1;
  }
  @media (prefers-reduced-motion: no-preference) {
    .walker {
      animation: leave 1s ease-out;
    }
    .horse {
      animation-duration: 0.4s;
    }
    .home {
      animation: leave 0.45s ease-in reverse;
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
