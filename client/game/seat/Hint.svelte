<script lang="ts">
  import type { Snippet } from 'svelte';
  import { isMistake } from '../../../shared/engine/game/verdict.ts';
  import Note from '../../ui/board/Note.svelte';
  import { m } from '../../platform/i18n/generated/messages.js';
  import type { Hint } from './submission.svelte.ts';
  import { ruleWords, hintWords } from '../../ui/words/by-id.ts';
  import { sentences } from '../../ui/words/text.ts';

  /** The referee's objection to a move, with the rule in words. `blocks`: this level of help forbids the move. */
  let { hint, blocks = false, children }: { hint: Hint; blocks?: boolean; children?: Snippet } = $props();

  const { rule } = $derived(hint);
  const heading = $derived(
    isMistake(hint) ? (blocks ? m.letter_referee_blocks : m.letter_referee_warns) : m.letter_referee_advises,
  );
  let explains = $state(false);
</script>

<Note tone={isMistake(hint) ? 'warning' : 'plain'}>
  <p class="small bold">
    {heading({ name: ruleWords(rule) })}
  </p>
  <p>
    {#if hint.part}<b>{hint.part}</b> ·{/if}
    {explains ? sentences([ruleWords(rule, 'right'), ruleWords(rule, 'why')]) : hintWords(hint)}
  </p>
  {#if hint.reason && !explains}<p class="small">{hint.reason()}</p>{/if}
  <div class="row-2">
    <button class="button" type="button" aria-expanded={explains} onclick={() => (explains = !explains)}>
      {m.letter_why()}
    </button>
    {@render children?.()}
  </div>
</Note>

<style>
  /* The buttons stay in reach under a long explanation. */
  div {
    position: sticky;
    bottom: 0;
    justify-content: end;
    padding-top: 2px;
    background: inherit;
  }
</style>
