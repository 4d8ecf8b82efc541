<script lang="ts">
  import { AGENDA_LIMITS } from '#shared/class/meetings/agenda/agenda.ts';
  import { m } from '#messages';
  import LimitedField from '#client/ui/parts/LimitedField.svelte';
  import SureButton from '#client/ui/parts/SureButton.svelte';
  import { builtInNotesText, type StepNotes } from '../steps/step-notes.ts';

  let { notes, value, oninput }: { notes: StepNotes; value: string; oninput: (text: string) => void } = $props();

  const original = $derived(builtInNotesText(notes.builtIn));
</script>

<LimitedField label={m.notes_for({ name: notes.heading })} rows={3} most={AGENDA_LIMITS.notes} {value} {oninput} />
{#if original !== '' && value !== original}
  <p><SureButton sure={m.notes_restore_sure()} onsure={() => oninput(original)}>{m.notes_restore()}</SureButton></p>
{/if}
