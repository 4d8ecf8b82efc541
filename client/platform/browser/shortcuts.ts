/**
 * Keyboard shortcuts that belong to one part of a page. A character acts only while that part has the focus (WCAG 2.1.4),
 * so that dictation or a stray press elsewhere makes no move. Other keys, such as a clicker's, act from anywhere.
 */
import type { Attachment } from 'svelte/attachments';
import { on } from 'svelte/events';
import { pressedKey } from './keyboard.ts';

/** An attachment that passes key presses to `press`. Its element takes the focus when it appears, and when it is clicked. */
export function shortcuts(
  press: (event: KeyboardEvent) => void,
  options?: EventListenerOptions,
): Attachment<HTMLElement> {
  return (part) => {
    let lastFocused = document.activeElement;
    const takeFocus = (): void => part.focus({ preventScroll: true });

    function route(event: KeyboardEvent): void {
      if (pressedKey(event).length !== 1) return press(event);
      if (hasDroppedFocus(lastFocused)) takeFocus();
      if (part.contains(document.activeElement)) press(event);
    }

    part.tabIndex = -1;
    part.dataset['shortcuts'] = '';
    if (isAwaited(part)) takeFocus();
    const stops = [
      on(document, 'focusin', () => (lastFocused = document.activeElement)),
      on(window, 'keydown', route, options),
    ];
    return () => {
      for (const stop of stops) stop();
    };
  };
}

/** Whether the focus is still at the start of the page. A frame leaves it to the page around it. */
function isAwaited(part: HTMLElement): boolean {
  const { activeElement } = document;
  return window.top === window && (activeElement?.contains(part) !== false || activeElement.matches('h1'));
}

/** Whether the focus is nowhere because its control has gone, and not because the user took it away. */
function hasDroppedFocus(control: Element | null): boolean {
  if (control === null || document.activeElement !== document.body) return false;
  return !control.isConnected || control.matches(':disabled') || control.getClientRects().length === 0;
}
