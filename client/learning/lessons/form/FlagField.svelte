<script lang="ts">
  import type { LessonForm } from './form.ts';

  /** Edits an optional field of a lesson that has only one possible value. */
  interface Props {
    editing: LessonForm;
    path: string;
    label: string;
    value?: string | true;
  }
  let { editing, path, label, value = true }: Props = $props();

  const fault = $derived(editing.faultAt(path));
</script>

<label class="option">
  <input
    class="tick-box"
    type="checkbox"
    data-path={path}
    checked={editing.at(path) === value}
    onchange={(event) => editing.set(path, event.currentTarget.checked ? value : undefined)}
  />{label}
</label>
{#if fault !== null}<p class="fault-text">{fault}</p>{/if}
