<script lang="ts">
  import { m } from '../i18n/generated/messages.js';
  import { castHere } from '../parts/cast.ts';
  import Seal from '../parts/Seal.svelte';
  import Term from '../parts/Term.svelte';
  import { wayWords } from '../words/letters.ts';
  import type { TermId } from '../words/terms.ts';
  import type { LetterProps } from './letter-props.ts';

  /** The paper of an opened letter. The protocol supplies its text. */
  interface Props extends LetterProps {
    words: string;
    /** Explains the letter. */
    means?: string;
    term?: TermId | undefined;
  }
  let { letter, words, means = '', term, arrivals = 1, heading = $bindable() }: Props = $props();

  const cast = castHere();
</script>

<article class="slip">
  <p class="eyebrow capital">
    {wayWords(letter, cast)}{#if term !== undefined}<Term of={term} />{/if}
  </p>
  <h2 class="no-outline" tabindex="-1" bind:this={heading}>{words}</h2>
  {#if means !== ''}<p class="muted">{means}</p>{/if}
  {#if arrivals > 1}<p class="muted">{m.letter_copies({ count: arrivals })}</p>{/if}
  <Seal army={cast.army(letter.from)} />
</article>

<style>
  .slip {
    display: grid;
    grid-template-columns: minmax(0, 1fr) auto;
    gap: 0 var(--s-3);
    padding: var(--s-2) 0.8rem 0.8rem;
    animation: open var(--t-move) var(--ease);
  }
  .slip > :not(:global(.seal)) {
    grid-column: 1;
  }
  /* The fold of the paper. */
  h2 {
    margin-top: 0.45rem;
    padding-top: 0.55rem;
    background: linear-gradient(90deg, transparent, var(--edge) 8%, var(--edge)) 0 0 / 100% 1px no-repeat;
    font: 700 1.625rem / 1.2 var(--font-display);
    font-variant-numeric: lining-nums tabular-nums;
    overflow-wrap: anywhere;
  }
  h2:lang(zh) {
    font-size: 1.4375rem;
  }
  h2 + p {
    margin-top: 0.2rem;
  }
  .slip > :global(.seal) {
    grid-area: 1 / 2 / span 3 / 3;
    align-self: center;
    width: 3.1rem;
    height: 3.1rem;
  }
  @keyframes open {
    from {
      opacity: 0;
      transform: scaleY(0.85);
    }
  }
</style>
