/** Recognises a sideways swipe of one finger, unless the browser needs the gesture to pan. */
import type { Attachment } from 'svelte/attachments';

/** In pixels. */
const SHORTEST = 40;

/** Whether a sideways drag pans something here: the page, if it is zoomed in, or a part that is wider than its box. */
function pans(target: EventTarget | null): boolean {
  if ((window.visualViewport?.scale ?? 1) > 1.01) return true;
  for (let part = target instanceof Element ? target : null; part !== null; part = part.parentElement) {
    if (part.scrollWidth > part.clientWidth + 1 && /auto|scroll/.test(getComputedStyle(part).overflowX)) return true;
  }
  return false;
}

const isSideways = (from: Touch, to: Touch): boolean =>
  Math.abs(to.clientX - from.clientX) > 2 * Math.abs(to.clientY - from.clientY);

/** `onswipe` gets 1 for a swipe to the left, which turns to the next page, and -1 for one to the right. */
export function swipe(onswipe: (by: 1 | -1) => void): Attachment<HTMLElement> {
  return (element) => {
    let start: Touch | undefined;

    function begin({ touches, target }: TouchEvent): void {
      start = touches.length === 1 && !pans(target) ? touches[0] : undefined;
    }

    /** Otherwise Chrome would start an invisible fling scroll, and use up the next tap to stop it. */
    function claim(event: TouchEvent): void {
      const [touch, second] = event.touches;
      if (second !== undefined) start = undefined;
      if (start && touch && event.cancelable && isSideways(start, touch)) event.preventDefault();
    }

    function end({ changedTouches: [touch] }: TouchEvent): void {
      if (!start || !touch || !isSideways(start, touch)) return;
      const across = touch.clientX - start.clientX;
      if (Math.abs(across) > SHORTEST) onswipe(across < 0 ? 1 : -1);
    }

    const listening = new AbortController();
    const { signal } = listening;
    element.addEventListener('touchstart', begin, { signal, passive: true });
    element.addEventListener('touchmove', claim, { signal, passive: false });
    element.addEventListener('touchend', end, { signal });
    return () => listening.abort();
  };
}
