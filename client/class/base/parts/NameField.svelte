<script lang="ts">
  import { LONGEST_TOPIC } from '#shared/class/meetings/meeting.ts';
  import { m } from '#messages';
  import LimitedField from '#client/ui/parts/LimitedField.svelte';

  /** A class's name or a meeting's topic, saved on Enter or on leaving the field. `onsave` resolves to a refusal or null. */
  interface Props {
    label: string;
    value: string | null;
    onsave: (text: string | null, seen: string | null) => Promise<object | null>;
  }
  let { label, value, onsave }: Props = $props();

  /** `seen`: the value when the typing began. */
  let draft = $state.raw<{ readonly text: string; readonly seen: string | null } | null>(null);
  let isSaving = $state(false);
  let isSaved = $state(false);

  const isOvertaken = $derived(draft !== null && !isSaving && !isSaved && draft.seen !== value);

  // Keep the draft until the updated view arrives, which is after the server's reply.
  $effect(() => {
    if (isSaved && draft?.seen !== value) draft = null;
  });

  function type(text: string): void {
    draft = { text, seen: draft === null || isSaved ? value : draft.seen };
    isSaved = false;
  }

  async function save(event: Event): Promise<void> {
    event.preventDefault();
    const sent = draft;
    if (sent === null || isSaving || isSaved || sent.text.length > LONGEST_TOPIC) return;
    if (isOvertaken && event.type !== 'submit') return;
    const text = sent.text.trim() || null;
    isSaving = true;
    const isStored = (await onsave(text, value)) === null;
    isSaving = false;
    if (draft === sent) isSaved = isStored;
    else if (isStored && draft !== null) draft = { ...draft, seen: text };
  }
</script>

<form onsubmit={(event) => void save(event)} onfocusout={(event) => void save(event)}>
  <LimitedField
    {label}
    most={LONGEST_TOPIC}
    value={draft?.text ?? value ?? ''}
    fault={isOvertaken ? m.meetings_renamed({ text: value ?? '' }) : null}
    oninput={type}
  />
  <span class="small muted" role="status">{isSaved ? m.meetings_saved() : ''}</span>
</form>

<style>
  form {
    position: relative;
    max-width: 32rem;
  }
  span {
    position: absolute;
    inset: 0 0 auto auto;
  }
</style>
