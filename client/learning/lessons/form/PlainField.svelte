<script lang="ts">
  import { plainText } from '#shared/engine/room/typed-text.ts';
  import TextField from '#client/ui/parts/TextField.svelte';
  import type { LessonForm } from './form.ts';

  interface Props {
    editing: LessonForm;
    path: string;
    label: string;
    /** If set, the value is stored as a number: the typed number times this unit. */
    unit?: number | null;
    /** Converts typed text to the stored form. Returns null if it can't. */
    parse?: (typed: string) => string | null;
    /** The value stored when the field is empty. */
    otherwise?: null | undefined;
  }
  let { editing, path, label, unit = null, parse = (text) => text, otherwise = undefined }: Props = $props();

  const uid = $props.id();

  const shown = $derived.by(() => {
    const value = editing.at(path);
    if (typeof value === 'number') return String(value / (unit ?? 1));
    return typeof value === 'string' ? value : '';
  });

  /** The text as typed, until the field loses the focus. Reformatting it sooner would break IME composition. */
  let draft = $state<string | null>(null);

  function write(typed: string): void {
    draft = typed;
    // Text that can't be converted is stored as typed, and the fault list reports it.
    editing.set(path, typed.trim() === '' ? otherwise : (convert(typed) ?? typed));
  }

  function convert(typed: string): string | number | null {
    if (unit === null) return parse(typed);
    const n = Number(plainText(typed));
    return Number.isFinite(n) ? Math.round(n * unit) : null;
  }
</script>

<TextField
  id={uid}
  {label}
  data-path={path}
  inputmode={unit === null ? 'text' : 'numeric'}
  autocomplete="off"
  error={editing.faultAt(path)}
  bind:value={() => draft ?? shown, write}
  onblur={() => (draft = null)}
/>
