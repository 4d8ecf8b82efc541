/** Copies a text. Pages on plain http cannot use the clipboard, so there the text is selected for manual copying. */
import { tick } from 'svelte';

/** A phone has a share sheet. Browsers have none on plain http. */
export const canShare = (): boolean => 'share' in navigator && matchMedia('(pointer: coarse)').matches;

export class Copying {
  /** Null until it is tried. */
  done = $state<'yes' | 'no' | null>(null);

  /** Opens the share sheet, or else copies the link. */
  async share(url: string, field: () => HTMLInputElement | undefined): Promise<void> {
    // Closing the sheet rejects the promise.
    if (canShare()) await navigator.share({ url }).catch(() => undefined);
    else await this.copy(url, field);
  }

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
