<script lang="ts">
  import { linesAt } from '../words/plan-steps.ts';
  import { PAXOS } from '../../../shared/paxos/puzzles/plan.ts';
  import type { SessionIndex } from '../../../shared/paxos/replay/session-index.ts';
  import Pseudocode from '../Pseudocode.svelte';

  /** The lines of pseudocode that the event at the playhead carries out, or breaks. */
  let { index, seq }: { index: SessionIndex; seq: number } = $props();
</script>

<div><Pseudocode plan={PAXOS} {...linesAt(index, seq)} /></div>

<style>
  /* The lines run to the edges of the card around them. */
  div {
    margin: 0 calc(-1 * var(--s-4)) calc(-1 * var(--s-4));
  }
</style>
