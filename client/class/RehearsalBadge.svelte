<script lang="ts">
  import type { RehearsalStatus } from '../../shared/class/events.ts';
  import { m } from '../i18n/generated/messages.js';

  /** Hangs from the top of the screen, so that it is always in sight and takes no space from a game. */
  let { rehearsal }: { rehearsal: RehearsalStatus | undefined } = $props();
</script>

{#if rehearsal !== undefined}
  <p role="note">{rehearsal === 'on' ? m.rehearsal_label() : m.rehearsal_ended()}</p>
{/if}

<style>
  p {
    position: fixed;
    top: 0;
    left: 50%;
    z-index: 5;
    translate: -50%;
    padding: 0 1em;
    border: 1px solid transparent;
    border-radius: 0 0 0.5em 0.5em;
    background: var(--ink);
    color: var(--raised);
    font-size: 0.75rem;
    font-weight: 700;
    line-height: 1.2;
    white-space: nowrap;
    pointer-events: none;
  }
  :global([data-projector]) p {
    font-size: 3vh;
  }
</style>
