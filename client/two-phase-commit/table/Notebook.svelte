<script lang="ts">
  import type { Snippet } from 'svelte';
  import { m } from '../../i18n/generated/messages.js';
  import NotebookPaper from '../../table/NotebookPaper.svelte';
  import { stateWords } from '../words.ts';
  import type { PlayerGame } from './player-game.ts';

  /** The notebook's one line. An entry that was changed is struck out, never removed. */
  interface Props {
    play: PlayerGame;
    prompt?: string | undefined;
    /** The controls for a new entry. */
    children?: Snippet;
  }
  let { play, prompt, children }: Props = $props();

  /** How many struck-out entries there is room for. */
  const SHOWN = 2;

  const entries = $derived(play.notebooks.map(({ state }) => state).filter((state, i, all) => state !== all[i - 1]));
  const struck = $derived(entries.slice(0, -1).slice(-SHOWN).map(stateWords));
</script>

<NotebookPaper {prompt}>
  <p class="hand wrap-0-3">
    {#each struck as entry, i (i)}
      <s class="struck">
        <span class="hidden">{m.general_struck({ entry })}</span><span aria-hidden="true">{entry}</span>
      </s>
    {/each}
    <span>{stateWords(play.view.notebook.state)}</span>
  </p>
  {@render children?.()}
</NotebookPaper>

<style>
  p {
    padding: 0.35rem 0;
    border-top: 1px solid var(--ruling);
    font-size: var(--text-5);
    line-height: 1.2;
  }
</style>
