<script lang="ts">
  import { m } from '../../i18n/generated/messages.js';
  import type { Notes } from '../../class/protocol-parts.ts';

  let { notes }: { notes: Notes } = $props();
</script>

<div class="notes stack-2">
  <p><b>{m.notes_goal()}</b> {notes.goal()}</p>
  <p class="say"><b>{m.notes_say()}</b> {notes.say()}</p>
  <p class="muted"><b>{m.notes_tip()}</b> {notes.tip()}</p>
</div>

<style>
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
