<script lang="ts">
  import type { Snippet } from 'svelte';
  import Note from '../board/Note.svelte';
  import { m } from '../i18n/generated/messages.js';
  import { hintWords } from '../words/hints.ts';
  import type { Hint } from './submission.svelte.ts';

  /** The referee's objection to a move, with the rule in words. `blocks`: this level of help forbids the move. */
  let { hint, blocks = false, children }: { hint: Hint; blocks?: boolean; children?: Snippet } = $props();

  const { rule } = $derived(hint);
  let explains = $state(false);
</script>

<Note tone="warning">
  <p class="small bold">
    {(blocks ? m.letter_referee_blocks : m.letter_referee_warns)({ name: m[`rule_${rule}_name` as const]() })}
  </p>
  <div class="spread">
    <p>{explains ? `${m[`rule_${rule}_right` as const]()} ${m[`rule_${rule}_why` as const]()}` : hintWords(hint)}</p>
    <button class="button plain" type="button" aria-expanded={explains} onclick={() => (explains = !explains)}>
      {m.letter_why()}
    </button>
    {@render children?.()}
  </div>
</Note>

<style>
  .spread > p {
    flex: 1 1 14rem;
  }
  .plain {
    padding: 0 var(--s-2);
    text-decoration: underline;
  }
</style>
