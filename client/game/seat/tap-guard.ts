/**
 * Stops a tap from landing on a button that has just taken another's place. After each change to the page, such a button
 * is dimmed and ignores taps for a moment. It goes by position, so it covers every desk, drawer, notice and question.
 */

/** How long a finger may still be on its way to a button that has gone. */
export const REST_MS = 700;
/** Buttons that overlap by no more than this many pixels only touch. */
const EDGE = 2;

/** A button, and where it was. */
interface Spot {
  readonly button: HTMLElement;
  readonly meaning: string | null;
  readonly left: number;
  readonly top: number;
  readonly width: number;
  readonly height: number;
}

/** Uses offsets, because a bounding box also moves with every animation and scroll. */
function spotOf(button: HTMLElement): Spot {
  let left = 0;
  let top = 0;
  for (let part: Element | null = button; part instanceof HTMLElement; part = part.offsetParent) {
    left += part.offsetLeft;
    top += part.offsetTop;
  }
  const meaning = button.dataset['move'] ?? button.getAttribute('aria-label') ?? button.textContent;
  return { button, meaning, left, top, width: button.offsetWidth, height: button.offsetHeight };
}

function visibleSpots(): readonly Spot[] {
  return [...document.querySelectorAll<HTMLElement>('button, a.button')]
    .filter((button) => button.offsetWidth > 0 && getComputedStyle(button).visibility === 'visible')
    .map(spotOf);
}

const isUnmoved = (a: Spot, b: Spot): boolean =>
  a.button === b.button && a.left === b.left && a.top === b.top && a.width === b.width && a.height === b.height;

function replaces(a: Spot, b: Spot): boolean {
  const across = Math.min(a.left + a.width, b.left + b.width) - Math.max(a.left, b.left);
  const down = Math.min(a.top + a.height, b.top + b.height) - Math.max(a.top, b.top);
  return across > EDGE && down > EDGE && a.button !== b.button && a.meaning !== b.meaning;
}

/**
 * Guards the page until the returned function is called. Players expect what their own tap changes, so that is exempt for
 * as long as its move `isPending`. The desk has a shorter guard against double taps.
 */
export function guardTaps(isPending: () => boolean): () => void {
  let spots: readonly Spot[] = [];
  let vacated: readonly { readonly spot: Spot; readonly at: number }[] = [];
  let isExpected = false;
  let frame: number | null = null;

  function check(): void {
    if (frame === null) return;
    cancelAnimationFrame(frame);
    frame = null;
    const before = spots;
    spots = visibleSpots();
    if (isExpected) isExpected = isPending();
    else restNewcomers(before);
  }

  function restNewcomers(before: readonly Spot[]): void {
    const now = performance.now();
    const recent = vacated.filter(({ at }) => now - at < REST_MS);
    const targets = [...before, ...recent.map(({ spot }) => spot)];
    for (const spot of spots) {
      if (before.some((old) => isUnmoved(old, spot)) || !targets.some((old) => replaces(spot, old))) continue;
      spot.button.animate({ opacity: [0.55, 0.55], pointerEvents: ['none', 'none'] }, REST_MS);
    }
    const gone = before.filter((old) => !spots.some((spot) => isUnmoved(old, spot)));
    vacated = [...recent, ...gone.map((spot) => ({ spot, at: now }))];
  }

  // Measuring just before the frame is drawn forces no extra layout.
  function checkSoon(): void {
    frame ??= requestAnimationFrame(check);
  }

  function expectChange(): void {
    isExpected = true;
    checkSoon();
  }

  // A press may come between a change and its frame.
  const listeners = Object.entries({ pointerdown: check, keydown: check, click: expectChange, resize: expectChange });
  for (const [type, listener] of listeners) addEventListener(type, listener, true);
  const observer = new MutationObserver(checkSoon);
  observer.observe(document.body, { subtree: true, childList: true, characterData: true, attributes: true });
  checkSoon();

  return () => {
    for (const [type, listener] of listeners) removeEventListener(type, listener, true);
    observer.disconnect();
    if (frame !== null) cancelAnimationFrame(frame);
  };
}
