/** Copies a text. If the browser refuses, the text is selected for manual copying. */
import { tick } from 'svelte';

/** Whether to offer a phone's share sheet. Browsers have none on plain HTTP. */
export const canShare = (): boolean => 'share' in navigator && matchMedia('(pointer: coarse)').matches;

export class CopyToClipboard {
  /** Whether copying succeeded. Null until it is tried. */
  done = $state<'yes' | 'no' | null>(null);

  /** Opens the share sheet, or else copies the link. */
  async share(url: string, field: () => HTMLInputElement | undefined): Promise<void> {
    // Closing the sheet rejects the promise.
    if (canShare()) await navigator.share({ url }).catch(() => undefined);
    else await this.copy(url, field);
  }

  /** `field`: returns the input that holds the text. It is called after `done` is set. */
  async copy(text: string, field: () => HTMLInputElement | undefined): Promise<void> {
    this.done = (await writeToClipboard(text)) ? 'yes' : 'no';
    if (this.done === 'yes') return;
    await tick();
    field()?.select();
  }
}

/** Call it during a press. Returns whether the text was copied. */
async function writeToClipboard(text: string): Promise<boolean> {
  try {
    await navigator.clipboard.writeText(text);
    return true;
  } catch {
    return copyFromField(text);
  }
}

/** Plain HTTP has no `navigator.clipboard`, but the older command works there. It copies only what is selected. */
function copyFromField(text: string): boolean {
  const focused = document.activeElement;
  const field = Object.assign(document.createElement('textarea'), { value: text, readOnly: true, className: 'hidden' });
  // Nothing outside a modal dialog can be selected.
  (focused?.closest('dialog') ?? [...document.querySelectorAll('dialog[open]')].at(-1) ?? document.body).append(field);
  try {
    field.focus({ preventScroll: true });
    field.setSelectionRange(0, text.length);
    // oxlint-disable-next-line typescript/no-deprecated -- Nothing else copies over plain HTTP.
    return document.execCommand('copy');
  } catch {
    return false;
  } finally {
    if (focused instanceof HTMLElement) focused.focus({ preventScroll: true });
    field.remove();
  }
}
