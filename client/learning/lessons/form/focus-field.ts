/** Moves the focus to the form field for a path in the lesson. Fields carry their path in `data-path`. */
import { tick } from 'svelte';

/** Returns false if the form has no field for the path. */
export async function focusField(path: string): Promise<boolean> {
  await tick();
  const fields = [...document.querySelectorAll<HTMLElement>('[data-path]')];
  // A text or an object is shown by its first field, and an entry of a list of checkboxes by that list.
  const field =
    fields.find(({ dataset }) => `${dataset['path'] ?? ''}.`.startsWith(`${path}.`)) ??
    fields.find(({ dataset }) => dataset['path'] === path.replace(/\.\d+$/, ''));
  field?.closest('details')?.setAttribute('open', '');
  field?.focus();
  return field !== undefined;
}
