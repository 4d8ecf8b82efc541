<script lang="ts">
  import type { Snippet } from 'svelte';
  import type { Seat } from '../../shared/game/seats.ts';
  import { m } from '../i18n/generated/messages.js';
  import Badge from '../parts/Badge.svelte';
  import { castHere } from '../parts/cast.ts';

  /** The letter that lies open on a desk. `kind` names it as the protocol does, and `words` say what it asks. */
  let { from, kind, words, children }: { from: Seat; kind: string; words: string; children?: Snippet } = $props();

  const cast = castHere();
</script>

<article class="slip a{cast.army(from)}" aria-label={m.board_letter_from({ who: cast.label(from), letter: kind })}>
  <p class="row-2" data-cuts>
    <Badge seat={from} /><b class:capital={cast.player(from) === null}>{cast.label(from)}</b>
  </p>
  <p class="words"><b>{kind}:</b> {words}</p>
  {@render children?.()}
</article>

<style>
  article {
    display: flex;
    flex-direction: column;
    gap: var(--s-1);
    min-width: 0;
    padding: var(--s-1) var(--s-2) var(--s-2);
    border-top: 3px solid;
    animation: arrive var(--t-move) var(--ease);
  }
  article > :global(*) {
    color: var(--ink);
  }
  .row-2 b {
    overflow: hidden;
    text-overflow: ellipsis;
    white-space: nowrap;
  }
  .words {
    flex: 1;
    line-height: 1.25;
  }
  .words b {
    font-family: var(--font-display);
  }
  @keyframes arrive {
    from {
      opacity: 0;
      transform: translateY(-2rem) rotate(-3deg);
    }
  }
</style>
