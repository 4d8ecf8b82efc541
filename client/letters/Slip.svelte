<script lang="ts">
  import { armyOf } from '../../shared/game/seats.ts';
  import type { Letter } from '../../shared/paxos/letters.ts';
  import { m } from '../i18n/generated/messages.js';
  import Term from '../parts/Term.svelte';
  import { letterWords, wayWords } from '../paxos/words/letters.ts';
  import Seal from '../parts/Seal.svelte';

  interface Props {
    letter: Letter;
    /** The number of messengers that delivered this letter. */
    arrivals?: number;
    /** The heading that gets the focus when the letter is opened. */
    heading?: HTMLElement | undefined;
  }
  let { letter, arrivals = 1, heading = $bindable() }: Props = $props();
</script>

<article class="slip">
  <p class="eyebrow capital">
    {wayWords(letter)}{#if letter.kind !== 'reject' && letter.kind !== 'announce'}<Term of={letter.kind} />{/if}
  </p>
  <h2 class="no-outline" tabindex="-1" bind:this={heading}>{letterWords(letter)}</h2>
  {#if letter.kind === 'prepare'}<p class="muted">{m.letter_prepare_means()}</p>{/if}
  {#if letter.kind === 'accept'}<p class="muted">{m.letter_accept_means()}</p>{/if}
  {#if arrivals > 1}<p class="muted">{m.letter_copies({ count: arrivals })}</p>{/if}
  <Seal army={armyOf(letter.from)} />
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
