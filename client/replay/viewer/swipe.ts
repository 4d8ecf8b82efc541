/** Recognises a sideways swipe of one finger. The element needs `touch-action: pan-y`, or the browser takes the gesture. */
import type { Attachment } from 'svelte/attachments';

/** In pixels. */
const SHORTEST = 40;

/** `onswipe` gets 1 for a swipe to the left, which turns to the next page, and -1 for one to the right. */
export function swipe(onswipe: (by: 1 | -1) => void): Attachment<HTMLElement> {
  return (element) => {
    let start: PointerEvent | null = null;
    function begin(event: PointerEvent): void {
      start = event.isPrimary && event.pointerType !== 'mouse' ? event : null;
    }
    function end({ clientX, clientY }: PointerEvent): void {
      if (start === null) return;
      const [across, down] = [clientX - start.clientX, clientY - start.clientY];
      start = null;
      if (Math.abs(across) > Math.max(SHORTEST, 2 * Math.abs(down))) onswipe(across < 0 ? 1 : -1);
    }
    /** Otherwise Chrome would start an invisible fling scroll, and use up the next tap to stop it. */
    function claim(event: TouchEvent): void {
      const [touch] = event.touches;
      if (start === null || touch === undefined || !event.cancelable) return;
      if (Math.abs(touch.clientX - start.clientX) > 2 * Math.abs(touch.clientY - start.clientY)) event.preventDefault();
    }
    const listening = new AbortController();
    element.addEventListener('pointerdown', begin, { signal: listening.signal });
    element.addEventListener('touchmove', claim, { signal: listening.signal, passive: false });
    element.addEventListener('pointerup', end, { signal: listening.signal });
    return () => listening.abort();
  };
}
