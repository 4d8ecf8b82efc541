<script lang="ts">
  import { onMount, type ComponentProps } from 'svelte';
  import { PREDICTION_DELAY_MS } from '../../shared/class/quiz.ts';
  import { m } from '../i18n/generated/messages.js';
  import Dialog from '../parts/Dialog.svelte';
  import Quiz from './Quiz.svelte';

  /** A question for a student who has to wait. It stays open on the server while a letter takes its place. */
  let { quiz, send }: Omit<ComponentProps<typeof Quiz>, 'children'> = $props();

  let isOpen = $state(false);
  let isDue = $state(false);

  onMount(() => {
    const timer = setTimeout(() => (isDue = true), PREDICTION_DELAY_MS);
    return () => clearTimeout(timer);
  });
</script>

{#if isDue}
  <button class="button" type="button" onclick={() => (isOpen = true)}>{m.quiz_prediction()}</button>
{/if}
{#if isOpen}
  <Dialog title={m.quiz_prediction()} close={m.lesson_close()} onclose={() => (isOpen = false)} low>
    <p class="muted small">{m.quiz_prediction_words()}</p>
    <Quiz {quiz} {send} />
  </Dialog>
{/if}
