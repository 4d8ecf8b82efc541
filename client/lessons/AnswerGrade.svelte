<script lang="ts">
  import type { PlayerView } from '../../shared/game/view.ts';
  import { gradeAnswer } from '../../shared/lessons/questions.ts';
  import { m } from '../i18n/generated/messages.js';
  import Icon from '../parts/Icon.svelte';
  import { whyWords } from '../words/lessons.ts';
  import type { Answered } from './answers.ts';

  /** Shows at once whether an answer is right, and why. The grade uses only the letters that this player has read. */
  let { view, answered }: { view: PlayerView; answered: Answered } = $props();

  const { ask, right } = $derived(answered);
</script>

<div class="stack-1">
  <p class="grade row-2" class:right>
    <Icon name={right ? 'check' : 'warn'} /><b>{right ? m.lesson_ask_right() : m.lesson_ask_wrong()}</b>
  </p>
  <p>{whyWords(ask, gradeAnswer(view, ask, answered.answer))}</p>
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
