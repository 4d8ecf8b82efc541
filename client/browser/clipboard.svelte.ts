/** Copies a text. Pages on plain http cannot use the clipboard, so there the text is selected for manual copying. */
import { tick } from 'svelte';

export class Copying {
  /** Null until it is tried. */
  done = $state<'yes' | 'no' | null>(null);

  /** `field`: returns the input that holds the text. It is called after `done` is set. */
  async copy(text: string, field: () => HTMLInputElement | undefined): Promise<void> {
    try {
      await navigator.clipboard.writeText(text);
      this.done = 'yes';
    } catch {
      this.done = 'no';
      await tick();
      field()?.select();
    }
  }
}
