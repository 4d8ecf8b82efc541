<script lang="ts">
  import TextField from '../../parts/TextField.svelte';
  import type { EditedLesson } from './edited-lesson.svelte.ts';

  /** Edits a short text or a number in a lesson. */
  interface Props {
    editing: EditedLesson;
    path: string;
    label: string;
    /** If set, the value is stored as a number: the typed number times this unit. */
    unit?: number | null;
    /** The value stored when the field is empty. */
    otherwise?: null | undefined;
  }
  let { editing, path, label, unit = null, otherwise = undefined }: Props = $props();

  const uid = $props.id();

  const shown = $derived.by(() => {
    const value = editing.at(path);
    if (typeof value === 'number') return String(value / (unit ?? 1));
    return typeof value === 'string' ? value : '';
  });

  function write(typed: string): void {
    const text = typed.trim();
    const n = Number(text.normalize('NFKC'));
    // Text that is not a number is stored as typed, and the fault list reports it.
    const value = text === '' ? otherwise : unit === null ? typed : Number.isFinite(n) ? Math.round(n * unit) : typed;
    editing.set(path, value);
  }
</script>

<TextField
  id={uid}
  {label}
  data-path={path}
  inputmode={unit === null ? 'text' : 'numeric'}
  autocomplete="off"
  error={editing.faultAt(path)}
  bind:value={() => shown, write}
/>
