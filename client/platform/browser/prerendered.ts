/** Replaces a prerendered page (tools/first-screen.ts) with the real one, and keeps what the visitor has done on it. */
import { tick } from 'svelte';

/** The real page's control that corresponds to a prerendered one. */
const counterpartOf = ({ dataset }: HTMLElement): HTMLElement | null =>
  document.querySelector(`#app [data-early='${dataset['early'] ?? ''}']`);

/** An input method's unfinished text can't be moved to another field, so the real page stays hidden until it is finished. */
async function endOfComposition(field: HTMLInputElement): Promise<void> {
  const app = document.getElementById('app');
  if (app === null || !('composing' in field.dataset)) return;
  app.hidden = true;
  await new Promise((resolve) => {
    for (const type of ['compositionend', 'blur']) field.addEventListener(type, resolve, { once: true });
  });
  app.hidden = false;
}

/** The focus moves before the old field goes, which keeps a phone's keyboard open. */
function moveText(from: HTMLInputElement): void {
  const to = counterpartOf(from);
  if (!(to instanceof HTMLInputElement)) return;
  to.value = from.value;
  to.dispatchEvent(new Event('input'));
  if (document.activeElement !== from) return;
  to.focus({ preventScroll: true });
  to.setSelectionRange(from.selectionStart, from.selectionEnd);
}

export async function replacePrerendered(): Promise<void> {
  const first = document.getElementById('first');
  if (first === null) return;
  await tick();
  const field = first.querySelector<HTMLInputElement>('input:not([readonly])');
  if (field !== null) {
    await endOfComposition(field);
    moveText(field);
  }
  const tapped = first.querySelector<HTMLElement>('.tapped');
  first.remove();
  const control = tapped && counterpartOf(tapped);
  control?.focus();
  control?.click();
}
