<script lang="ts">
  import { m } from '../i18n/generated/messages.js';
  import type { FormDrafts } from '../letters/form-drafts.svelte.ts';

  /** The player's free-text notes. They are stored in this browser and never sent. */
  let { drafts }: { drafts: FormDrafts } = $props();

  const DRAFT = 'notes';
  const BLANK = { text: '' };

  const uid = $props.id();
</script>

<textarea
  class="hand"
  rows="7"
  maxlength="8000"
  aria-label={m.table_notes()}
  aria-describedby="{uid}-hint"
  bind:value={
    () => drafts.read(DRAFT, BLANK).text,
    (text: string) => {
      drafts.write(DRAFT, { text });
    }
  }></textarea>
<p class="muted" id="{uid}-hint">{m.officer_notes_hint()}</p>

<style>
  textarea {
    width: 100%;
    padding: 0 0.75rem;
    border: 0;
    border-left: 4px double var(--ruling);
    border-radius: var(--r-paper);
    background: repeating-linear-gradient(var(--notebook) 0 2.2rem, var(--ruling) 2.2rem calc(2.2rem + 1px)) local;
    font-size: var(--text-4);
    line-height: calc(2.2rem + 1px);
    resize: vertical;
  }
</style>
