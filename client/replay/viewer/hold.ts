/** Repeats a button's action while a finger or the mouse holds it down, as a held key does. */
import type { Attachment } from 'svelte/attachments';

/** The wait before the first repeat, and between repeats, in milliseconds. */
const DELAY = 450;
const INTERVAL = 150;

export function repeatWhileHeld(act: () => void): Attachment<HTMLElement> {
  return (button) => {
    let timer: ReturnType<typeof setTimeout> | undefined;
    let hasRepeated = false;

    function repeat(): void {
      hasRepeated = true;
      timer = setTimeout(repeat, INTERVAL);
      act();
    }

    function stop(): void {
      clearTimeout(timer);
    }

    function begin(event: PointerEvent): void {
      stop();
      hasRepeated = false;
      if (event.button === 0) timer = setTimeout(repeat, DELAY);
    }

    /** The click that ends a hold would go one step too far. A click from the keyboard has no `detail`. */
    function dropLastClick(event: MouseEvent): void {
      if (hasRepeated && event.detail > 0) event.stopPropagation();
    }

    const listening = new AbortController();
    const { signal } = listening;
    button.addEventListener('pointerdown', begin, { signal });
    button.addEventListener('click', dropLastClick, { signal, capture: true });
    // A long touch would otherwise open the browser's menu.
    button.addEventListener('contextmenu', (event) => event.preventDefault(), { signal });
    for (const type of ['pointerup', 'pointercancel', 'pointerleave']) button.addEventListener(type, stop, { signal });
    return () => {
      stop();
      listening.abort();
    };
  };
}
