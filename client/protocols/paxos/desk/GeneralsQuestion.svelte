<script lang="ts">
  import type { Offer } from '#client/game/seat/offer.ts';
  import { m } from '#messages';
  import type { DeskModel } from './desk-model.svelte.ts';

  /**
   * What a general is asked apart from their letters: the quiz, and then, in a game with friends, one secret guess. It has
   * a place of its own, so that it can wait for its answer while letters come and go.
   */
  let { model }: { model: DeskModel } = $props();

  const FIRST_KEY = 7;
  const uid = $props.id();

  const { questions } = $derived(model);
</script>

{#snippet asking(words: string, answers: readonly Offer[], note?: string)}
  <div class="question" role="group" aria-labelledby={uid}>
    <p id={uid}>
      {#if note}<span class={['small', { muted: words !== '' }]}>{note}</span>{/if}
      {#if words !== ''}<b>{words}</b>{/if}
    </p>
    {#each answers as { key, title, onpress }, i (key)}
      <button class="button" type="button" aria-keyshortcuts={`${FIRST_KEY + i}`} onclick={onpress}>{title}</button>
    {/each}
  </div>
{/snippet}

<div aria-live="polite">
  {#if questions.quiz !== null}
    {@render asking(m.desk_quiz(questions.quiz), questions.answers)}
  {:else if questions.comment !== null}
    {@render asking('', [questions.dismissal], questions.comment)}
  {:else if questions.guessable !== null}
    {@render asking(m.guess_question({ value: questions.guessable }), questions.guesses, m.guess_secret())}
  {/if}
</div>

<style>
  /* A new letter makes the desk ignore taps for a moment, but it doesn't change what these buttons mean. */
  .question {
    position: relative;
    z-index: 1;
    display: flex;
    align-items: center;
    gap: calc(var(--s-1) + 0.25 * var(--grow));
    margin-top: var(--s-1);
    padding: 2px 2px 2px calc(var(--s-2) + 0.25 * var(--grow));
    border-radius: var(--r-control);
    background: var(--sunk);
  }
  p {
    display: grid;
    flex: 1;
    line-height: 1.15;
  }
  b {
    font-family: var(--font-display);
    font-size: calc(1em + 0.1875 * var(--grow));
  }
  button {
    min-width: var(--touch);
    padding-inline: calc(var(--s-2) + var(--grow));
    border: 1px solid var(--line);
    line-height: 1.1;
    animation: ignore-taps 0s var(--t-settle) backwards;
  }
</style>
