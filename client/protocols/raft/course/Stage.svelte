<script lang="ts">
  import type { Snippet } from 'svelte';
  import Screen from '../../../learning/puzzles/Screen.svelte';

  /** A page that is played on Raft's board. It has one line: the task, until a move brings news. */
  interface Props {
    heading: string;
    line: string;
    /** The board, and any controls under it. */
    children: Snippet;
    actions: Snippet;
  }
  let { heading, line, children, actions }: Props = $props();

  let screen = $state<ReturnType<typeof Screen>>();
  let text = $state<HTMLElement>();

  // The control that was pressed may have gone, and on a short screen the buttons may cover the line.
  $effect(() => {
    void [heading, line];
    screen?.focus();
    if (text) void screen?.reveal(text);
  });
</script>

<div>
  <Screen bind:this={screen} {heading} headingAs="page" picture={children} {actions}>
    <p role="status" bind:this={text}>{line}</p>
  </Screen>
</div>

<style>
  /* A course page's header is a little higher than a puzzle's. */
  div {
    --above: 0.25rem;
  }
</style>
