<script lang="ts">
  import { m } from '../../i18n/generated/messages.js';
  import type { TermId } from '../../words/terms.ts';
  import Field from './Field.svelte';
  import { isBlank, numberIn } from '../../letters/field-text.ts';

  interface Props {
    value: string;
    label: string;
    placeholder?: string;
    term?: TermId;
    /** The smallest valid number. 0 means that nothing is promised. */
    least?: 0 | 1;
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
    least = 1,
    tried = false,
    missing = false,
    disabled = false,
  }: Props = $props();

  /** The field has lost focus. Errors wait for this, so that they do not interrupt typing. */
  let left = $state(false);
  const bad = $derived(!isBlank(value) && numberIn(value, least) === null);
  const wrong = $derived.by(() => {
    if (bad && (left || tried || missing)) return least === 0 ? m.field_number_zero_bad() : m.field_number_bad();
    return missing && isBlank(value) ? m.field_missing() : null;
  });

  function leave(): void {
    left = true;
    const n = numberIn(value, least);
    if (n !== null && String(n) !== value) value = String(n);
  }
</script>

<Field
  bind:value
  {label}
  {term}
  prefix="#"
  placeholder={placeholder ?? m.field_number()}
  {wrong}
  {disabled}
  onblur={leave}
/>
