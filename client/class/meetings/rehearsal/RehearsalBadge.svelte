<script lang="ts">
  import type { RehearsalStatus } from '#shared/class/people/types.ts';
  import { m } from '#messages';

  /** Sits on the edge of the screen, so that it is always in sight and takes no space from a game. */
  let { rehearsal }: { rehearsal: RehearsalStatus | undefined } = $props();
</script>

{#if rehearsal !== undefined}
  <p role="note">{rehearsal === 'on' ? m.rehearsal_label() : m.rehearsal_ended()}</p>
{/if}

<style>
  p {
    position: fixed;
    top: 35%;
    left: 0;
    z-index: 5;
    padding-inline: 0.75em;
    border: 1px solid;
    writing-mode: vertical-rl;
    background: var(--ink);
    color: var(--raised);
    font: 700 var(--text-1) / 1.35 var(--font-body);
    white-space: nowrap;
    pointer-events: none;
  }
  :global([data-projector]) p {
    top: 0;
    font-size: 3vh;
    writing-mode: horizontal-tb;
  }
</style>
