<script lang="ts">
  import type { PlayerView } from '../../../shared/protocols/paxos/play/view.ts';
  import { keyOf } from '../../../shared/compat/lessons/questions.ts';
  import { m } from '../../platform/i18n/generated/messages.js';
  import Icon from '../../ui/parts/Icon.svelte';
  import { reasonWords } from '../../protocols/paxos/questions/words.ts';
  import { capitalised } from '../../ui/words/text.ts';
  import type { Answered } from './answers.ts';

  /** Shows at once whether an answer is right, and why. The grade uses only the letters that this player has read. */
  let { view, answered }: { view: PlayerView; answered: Answered } = $props();

  const { ask, right } = $derived(answered);
  const key = $derived(keyOf(view, ask));
  const result = $derived.by(() => {
    if (right) return m.question_right();
    if (ask === 'known') return key.answer === true ? m.lesson_ask_add_yourself() : m.lesson_ask_omit_yourself();
    const answer = key.answer === null ? m.question_unknown() : key.answer ? m.class_yes() : m.class_no();
    return m.question_wrong({ answer: capitalised(answer) });
  });
</script>

<div class="stack-1">
  <p class="grade row-2" class:right>
    <Icon name={right ? 'check' : 'warn'} /><b>{result}</b>
  </p>
  <p>{reasonWords(key.reason, view.header.armies)}</p>
  {#if ask === 'known'}<p>{m.lesson_why_known()}</p>{/if}
</div>

<style>
  .grade {
    font: 700 var(--text-4) / 1.3 var(--font-display);
  }
  .grade :global(.icon) {
    color: var(--violation);
  }
  .grade.right :global(.icon) {
    color: inherit;
  }
</style>
