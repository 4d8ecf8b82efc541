<script lang="ts">
  import { m } from '#messages';
  import type { TeachingNotes } from '../../base/protocol-parts.ts';
  import { sentenceGap } from '#client/ui/words/text.ts';

  /** `own`: the instructor's text, which replaces the built-in notes. */
  let { notes, own }: { notes: TeachingNotes | null; own?: string | undefined } = $props();
</script>

{#if own !== undefined}
  <p class="own breaks">{own}</p>
{:else if notes !== null}
  <div class="notes stack-2">
    <p><b>{m.notes_goal()}</b>{sentenceGap()}{notes.goal()}</p>
    <p class="say"><b>{m.notes_say()}</b>{sentenceGap()}{notes.say()}</p>
    <p class="muted"><b>{m.notes_tip()}</b>{sentenceGap()}{notes.tip()}</p>
  </div>
{/if}

<style>
  .own {
    white-space: pre-wrap;
  }
  .say {
    padding-left: 0.6em;
    border-left: 3px solid var(--line);
  }
  @media print {
    .notes {
      gap: 0.4mm;
    }
    p {
      line-height: 1.25;
    }
  }
</style>
