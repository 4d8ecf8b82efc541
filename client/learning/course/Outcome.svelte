<script lang="ts">
  import { m } from '#messages';
  import Note from '../puzzles/Note.svelte';

  interface Props {
    /** Empty until there is something to say. */
    text: string;
    right?: boolean;
    onnext?: (() => void) | undefined;
  }
  let { text, right = false, onnext }: Props = $props();

  let box = $state<HTMLElement>();
  let button = $state<HTMLElement>();

  $effect(() => {
    if (text !== '') (button ?? box)?.scrollIntoView({ block: 'nearest' });
  });
  // The control that had the focus has usually gone by now.
  $effect(() => button?.focus({ preventScroll: true }));
</script>

<div class="no-gap" role="status" bind:this={box}>
  {#if text !== ''}<Note tone={right ? 'good' : 'plain'}>{text}</Note>{/if}
</div>
{#if onnext !== undefined}
  <button class="button primary" bind:this={button} onclick={onnext}>{m.puzzle_continue()}</button>
{/if}

<style>
  div,
  button {
    scroll-margin-bottom: var(--s-3);
  }
</style>
