<script lang="ts" generics="L extends Letter">
  import type { Snippet } from 'svelte';
  import type { Letter } from '../../shared/game/message-log.ts';
  import type { Seat } from '../../shared/game/seats.ts';
  import { m } from '../i18n/generated/messages.js';
  import { castHere } from '../parts/cast.ts';
  import Emblem from '../parts/Emblem.svelte';
  import Seal from '../parts/Seal.svelte';

  /** Lays replies side by side, with a dashed slot for the seats that have sent none. */
  interface Props {
    replies: readonly { readonly letter: L; readonly arrivals: number }[];
    /** Groups of seats without a reply, each with the reason. */
    without: readonly { readonly seats: readonly Seat[]; readonly words: string }[];
    /** The id of the element that names the list. */
    labelledby: string;
    /** The replies may need more than one row. */
    many: boolean;
    /** A reply as screen readers get it. */
    spoken: Snippet<[L]>;
    /** What a reply shows, in `b` and `small` elements. */
    says: Snippet<[L]>;
  }
  let { replies, without, labelledby, many, spoken, says }: Props = $props();

  const cast = castHere();
</script>

<ul class="round" aria-labelledby={labelledby} class:many>
  {#each replies as { letter, arrivals } (letter.from)}
    <li class="laid" class:copied={arrivals > 1}>
      {@render spoken(letter)}
      <span class="says" aria-hidden="true"><Seal army={cast.army(letter.from)} />{@render says(letter)}</span>
      {#if arrivals > 1}<small class="copies">{m.general_copies({ count: arrivals })}</small>{/if}
    </li>
  {/each}
  {#each without.filter(({ seats }) => seats.length > 0) as { seats, words } (words)}
    <li class="empty muted">
      {#each seats as seat (seat)}<span class="hidden">{cast.label(seat)}</span><Emblem army={cast.army(seat)} />{/each}
      <span>{words}</span>
    </li>
  {/each}
</ul>

<style>
  .round {
    display: flex;
    gap: 0.5rem;
  }
  .many {
    flex-wrap: wrap;
  }
  .laid {
    flex: 1 1 5.5rem;
    min-width: 0;
    margin-top: 0.6rem;
    padding: 0 0.15rem 0.45rem;
    border-radius: var(--r-paper);
    background: var(--slip);
    box-shadow: var(--lift-2);
    text-align: center;
    animation: open var(--t-move) var(--ease);
  }
  .says {
    display: grid;
    justify-items: center;
  }
  .says > :global(.seal) {
    width: 1.9rem;
    height: 1.9rem;
    margin-top: -0.8rem;
  }
  .empty {
    display: flex;
    flex: 1 1 4rem;
    flex-flow: row wrap;
    place-content: center;
    align-items: center;
    gap: 0.3rem;
    min-width: 4rem;
    padding: 0.3rem 0.4rem;
    border: 1.5px dashed var(--line);
    border-radius: var(--r-paper);
    font-size: 0.875rem;
    line-height: 1.2;
    text-align: center;
  }
  .laid ~ .empty {
    margin-top: 0.6rem;
  }
  .laid :global(b) {
    font: 700 1.0625rem / 1.3 var(--font-display);
    font-variant-numeric: lining-nums tabular-nums;
  }
  .laid :global(small) {
    color: var(--ink-2);
    font-size: 0.875rem;
    line-height: 1.25;
  }
  /* A second sheet shows behind a letter that arrived more than once. */
  .copied {
    box-shadow:
      0 0 0 1px var(--line),
      4px 4px 0 0 var(--slip),
      4px 4px 0 1px var(--line);
  }
  .copies {
    display: block;
    font-style: italic;
  }
  @keyframes open {
    from {
      opacity: 0;
      transform: scaleY(0.8);
    }
  }
  @media (forced-colors: active) {
    .laid {
      outline: 1px solid;
    }
    .copied {
      outline: 4px double;
    }
  }
</style>
