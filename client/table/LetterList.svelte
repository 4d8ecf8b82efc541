<script lang="ts" generics="L extends Letter">
  import { m } from '../i18n/generated/messages.js';
  import Emblem from '../parts/Emblem.svelte';
  import { stateWords, type InLetter } from './inbox.ts';
  import type { Words } from '../words/protocol-words.ts';
  import type { Letter } from '../../shared/game/message-log.ts';

  /** Lists received letters for rereading. */
  interface Props {
    letters: readonly InLetter<L>[];
    words: Words;
    /** Whether a letter calls for an answer. */
    isDue: (letter: L) => boolean;
    /** What the player has said, listed after the letters. */
    said: readonly string[];
    onopen: (id: string) => void;
  }
  let { letters, words, isDue, said, onopen }: Props = $props();

  const { cast } = $derived(words);
</script>

<ul>
  {#each letters as entry (entry.letter.id)}
    {@const { letter, opened, arrivals } = entry}
    {@const who = cast.label(letter.from)}
    <li>
      <button class="bare-button row-2" type="button" onclick={() => onopen(letter.id)}>
        <Emblem army={cast.army(letter.from)} />
        <b>{opened ? m.general_read_again({ letter: words.letter(letter), who }) : m.general_open({ who })}</b>
        <span class="muted">
          {stateWords(entry, isDue(letter), words)}{#if arrivals > 1}, {m.general_copies({ count: arrivals })}{/if}
        </span>
      </button>
    </li>
  {/each}
  {#each said as line, i (i)}<li class="said">{line}</li>{/each}
</ul>

<style>
  li {
    border-top: 1px solid var(--edge);
  }
  button {
    flex-wrap: wrap;
    gap: 0 0.6rem;
    width: 100%;
    min-height: 3rem;
    padding: 0.2rem 0;
    text-align: start;
  }
  b {
    font: 600 var(--text-3) / 1.25 var(--font-display);
  }
  span {
    margin-left: auto;
  }
  .said {
    padding: 0.6rem 0;
  }
</style>
