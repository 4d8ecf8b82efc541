<script lang="ts">
  import type { Snippet } from 'svelte';
  import { m } from '../../platform/i18n/generated/messages.js';

  /** Explains what the student has just done, and offers the way forward. */
  interface Props {
    /** Empty until there is something to say. */
    text: string;
    right?: boolean;
    /** Shows a Continue button. */
    onnext?: (() => void) | undefined;
    /** Follows the text. */
    children?: Snippet | undefined;
  }
  let { text, right = false, onnext, children }: Props = $props();

  let box = $state<HTMLElement>();
  let button = $state<HTMLElement>();

  $effect(() => {
    if (text !== '') (button ?? box)?.scrollIntoView({ block: 'nearest' });
  });
  // The control that had the focus has usually gone by now.
  $effect(() => button?.focus({ preventScroll: true }));
</script>

<div class="no-gap" role="status" bind:this={box}>
  {#if text !== ''}<p class:right>{text} {@render children?.()}</p>{/if}
</div>
{#if onnext !== undefined}
  <button class="button primary" bind:this={button} onclick={onnext}>{m.finale_continue()}</button>
{/if}

<style>
  div,
  button {
    scroll-margin-bottom: var(--s-3);
  }
  p {
    padding: var(--s-2) var(--s-3);
    border-inline-start: 3px solid var(--ink-2);
    border-radius: var(--r-paper);
    background: var(--sunk);
  }
  .right {
    border-color: var(--army-3);
    background: var(--army-3-soft);
  }
  p :global(a) {
    color: inherit;
    font-weight: 600;
  }
</style>
