<script lang="ts">
  import type { LessonForm } from './form.ts';
  import SelectField from './SelectField.svelte';

  /** Edits a value in a lesson that has a few options. The option '' removes the value. */
  interface Props {
    editing: LessonForm;
    path: string;
    label: string;
    options: readonly (readonly [value: string, words: string])[];
    /** For a choice that changes more than this value. */
    onchoose?: (value: string) => void;
  }
  let { editing, path, label, options, onchoose }: Props = $props();
</script>

<SelectField
  {label}
  {path}
  {options}
  value={editing.textAt(path)}
  error={editing.faultAt(path)}
  onchoose={onchoose ?? ((one: string) => editing.set(path, one === '' ? undefined : one))}
/>
