<script lang="ts">
  import { m } from '../../i18n/generated/messages.js';
  import type { TermId } from '../../words/terms.ts';
  import Field from './Field.svelte';
  import { isBlank, timeIn } from '../../letters/field-text.ts';

  interface Props {
    value: string;
    label: string;
    placeholder?: string;
    term?: TermId;
    /** The player has tried to submit the form. */
    tried?: boolean;
    /** The field is required, and the player has tried to submit the form. */
    missing?: boolean;
    disabled?: boolean;
  }
  let {
    value = $bindable(),
    label,
    placeholder,
    term,
    tried = false,
    missing = false,
    disabled = false,
  }: Props = $props();

  /** The field has lost focus. Errors wait for this, so that they do not interrupt typing. */
  let left = $state(false);
  const wrong = $derived.by(() => {
    if (!isBlank(value)) return (left || tried || missing) && timeIn(value) === null ? m.field_time_bad() : null;
    return missing ? m.field_missing() : null;
  });

  function leave(): void {
    left = true;
    const time = timeIn(value);
    if (time !== null && time !== value) value = time;
  }
</script>

<Field bind:value {label} {term} placeholder={placeholder ?? m.field_time()} {wrong} wide {disabled} onblur={leave} />
