<script lang="ts">
  import type { Snippet } from 'svelte';
  import type { Seat } from '#shared/engine/game/seats.ts';
  import { m } from '#messages';
  import Badge from '../parts/Badge.svelte';
  import { useCast } from '../parts/cast.ts';

  /** The letter that lies open on a desk. `words` are what it says, and `kind` names it as the protocol does. */
  interface Props {
    from: Seat;
    kind: string;
    words: string;
    /** The writer, if it isn't the seat's player. */
    sender?: string | undefined;
    children?: Snippet;
  }
  let { from, kind, words, sender, children }: Props = $props();

  const cast = useCast();
</script>

<article
  class="slip a{sender === undefined ? cast.army(from) : 0}"
  aria-label={m.board_letter_from({ who: sender ?? cast.label(from), letter: kind })}
>
  <p class="sender" data-cuts>
    {#if sender === undefined}<Badge seat={from} size="calc(1.5rem + var(--grow))" />{/if}<b
      class={['one-line', { capital: sender !== undefined || cast.player(from) === null }]}
    >
      {sender ?? cast.label(from)}
    </b>
    <span class="kind muted one-line">{kind}</span>
  </p>
  <p class="words">{words}</p>
  {@render children?.()}
</article>

<style>
  article {
    display: flex;
    flex-direction: column;
    gap: var(--s-1);
    min-width: 0;
    padding: calc(var(--s-1) + 0.25 * var(--grow)) calc(var(--s-2) + 0.75 * var(--grow))
      calc(var(--s-2) + 0.25 * var(--grow));
    border-top: calc(3px + 0.25 * var(--grow)) solid;
    animation: arrive var(--t-move) var(--ease);
  }
  article > :global(*) {
    color: var(--ink);
  }
  .sender {
    display: flex;
    align-items: center;
    gap: var(--s-1);
    font-size: var(--text-1);
  }
  .kind {
    flex: 0 1000 auto;
    margin-left: auto;
  }
  .words {
    flex: 1;
    font: 600 var(--text-3) / 1.2 var(--font-display);
  }
  @media (min-width: 62rem) {
    .words {
      font-size: var(--text-4);
    }
  }
  @keyframes arrive {
    from {
      opacity: 0;
      transform: translateY(-2rem) rotate(-3deg);
    }
  }
</style>
