<script lang="ts">
  import type { Snippet } from 'svelte';
  import Screen from '#client/learning/puzzles/Screen.svelte';

  /** A page that is played on Raft's board. Its one line of text shows the task, until a move produces something to report. */
  interface Props {
    heading: string;
    line: string;
    children: Snippet;
    actions: Snippet;
  }
  let { heading, line, children, actions }: Props = $props();
</script>

<div>
  <Screen {heading} moment={[heading, line]} reveals headingAs="page" picture={children} {actions}>
    <p role="status">{line}</p>
  </Screen>
</div>

<style>
  /* A course page's header is a little higher than a puzzle's. */
  div {
    --above: 0.25rem;
  }
</style>
