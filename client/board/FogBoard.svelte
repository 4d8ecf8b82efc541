<script lang="ts" module>
  import type { ComponentProps } from 'svelte';
  import Card from './Card.svelte';

  export type Pin = ComponentProps<typeof Card> & { readonly key: string };
</script>

<script lang="ts">
  import type { Snippet } from 'svelte';
  import type { Letter } from '../../shared/game/message-log.ts';
  import type { Seat } from '../../shared/game/seats.ts';
  import { m } from '../i18n/generated/messages.js';
  import { castHere } from '../parts/cast.ts';
  import Board from './Board.svelte';
  import Messenger from './Messenger.svelte';

  /** The board as one seat sees it. Under each name is what that player's letters have said, and nothing else. */
  interface Props {
    seat: Seat;
    far: readonly Seat[];
    /** A seat's letters, newest first. The newest is under the name, and the others hang in the fog below it. */
    pins: (from: Seat) => readonly Pin[];
    /** Letters that have been sent and not answered. Their messengers walk into the fog, where their fate can't be seen. */
    leaving?: readonly Letter[];
    /** Seats that the viewer is told have fallen. */
    down?: readonly Seat[];
    /** The pins are only some of the seat's letters, so a name without any is not marked "no word". */
    partial?: boolean;
    children?: Snippet;
  }
  let { seat, far, pins, leaving = [], down = [], partial = false, children }: Props = $props();

  const cast = castHere();

  const letters = $derived(leaving.map(({ id, to }) => ({ key: id, from: seat, to, progress: 0.6 })));
</script>

{#snippet cards(some: readonly Pin[])}
  {#each some as { key, ...card } (key)}<Card {...card} />{/each}
{/snippet}

<Board {far} near={[seat]} fog {down} {letters}>
  {#snippet camp(from)}
    {@const [newest = { key: '', title: m.board_no_word(), look: 'blank' } as const] = pins(from)}
    {#if !partial || newest.look !== 'blank'}{@render cards([newest])}{/if}
  {/snippet}
  {#snippet gate(from)}{@render cards(pins(from).slice(1))}{/snippet}
  {#snippet letter()}
    <svg viewBox="-24 -24 48 48" aria-hidden="true"><Messenger army={cast.army(seat)} x={0} y={0} /></svg>
  {/snippet}
  {@render children?.()}
</Board>

<style>
  svg {
    display: block;
    width: 3rem;
    opacity: 0.35;
  }
  @media (prefers-reduced-motion: no-preference) {
    svg {
      animation: leave 2.5s linear;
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
