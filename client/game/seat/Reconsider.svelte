<script lang="ts">
  import { keepFocusNear } from '../../platform/browser/keep-focus.ts';
  import { m } from '#messages';
  import type { MoveSubmitter } from './submission.svelte.ts';

  let { submission }: { submission: Pick<MoveSubmitter, 'dismiss' | 'insist'> } = $props();

  function takeBack({ currentTarget }: { currentTarget: HTMLElement }): void {
    keepFocusNear(currentTarget);
    submission.dismiss();
  }
</script>

<div>
  <button class="button primary" type="button" onclick={takeBack}>{m.letter_fix()}</button>
  <button class="button" type="button" onclick={() => submission.insist()}>{m.letter_anyway()}</button>
</div>

<style>
  /* The second half of a double tap must not answer the warning. */
  div {
    display: flex;
    gap: 0.375rem;
    animation: ignore-taps 0s calc(2 * var(--t-settle)) backwards;
  }
  button {
    flex: 1 1 0;
    min-height: 3.25rem;
    font-size: var(--text-3);
  }
</style>
