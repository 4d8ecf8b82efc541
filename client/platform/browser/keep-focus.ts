/**
 * A browser drops the focus when its element leaves the page, which sends users of a keyboard or a screen reader back to the
 * top. This puts it near where it was, unless a component has already chosen a better place.
 */
import { tick } from 'svelte';
let observer: MutationObserver | undefined;

/** Notes where an element is. The returned function, called after the element may have gone, restores a lost focus. */
export function rememberFocus(element: Element | null): () => void {
  const path: { readonly parent: HTMLElement; readonly neighbours: readonly (Element | null)[] }[] = [];
  for (let node = element; node?.parentElement; node = node.parentElement) {
    const neighbours = node.matches('li, tr') ? [node.nextElementSibling, node.previousElementSibling] : [];
    path.push({ parent: node.parentElement, neighbours });
  }
  function restore(): void {
    if (document.activeElement !== document.body || element === document.body) return;
    // An element that has moved to another list is a new one with the same id.
    if ([element, document.getElementById(element?.id ?? '')].some(focus)) return;
    // Never focus another control, because a repeated Enter would press it.
    for (const { parent, neighbours } of path) {
      if (parent === document.body) break;
      if (parent.textContent.trim() === '') continue;
      if ([...neighbours, parent.querySelector('h1, h2, h3'), parent].some(focus)) return;
    }
    focusContent();
  }
  return () => void setTimeout(restore);
}

/** Restores the focus if this element is removed while it has it. Only the latest element is watched. */
export function keepFocusNear(element: Element): void {
  const restore = rememberFocus(element);
  observer?.disconnect();
  observer = new MutationObserver((changes, self) => {
    const isRemoved = changes.some(({ removedNodes }) => [...removedNodes].some((node) => node.contains(element)));
    if (isRemoved) restore();
    if (isRemoved || document.activeElement !== element) self.disconnect();
  });
  observer.observe(document.body, { childList: true, subtree: true });
}

/** Focuses a part of the page that has just loaded, unless the user is on a control by now. */
export function takeIdleFocus(element: HTMLElement): void {
  if (!(document.activeElement instanceof HTMLElement) || document.activeElement.tabIndex < 0) element.focus();
}

/** Focuses the page's content. If a part of it has shortcuts, such as a seat or a replay, that part takes the focus. */
export function focusContent(): void {
  const content = document.getElementById('content');
  const parts = [...(content?.querySelectorAll<HTMLElement>('[data-shortcuts]') ?? [])];
  (parts.find((part) => part.closest('[hidden]') === null) ?? content)?.focus({ preventScroll: true });
}

/** An attachment for a new screen's heading, so that both sighted users and screen readers start there. */
export function focusScreenHeading(heading: HTMLElement): void {
  heading.focus({ preventScroll: true });
  scrollTo(0, 0);
}

/** Call it when the page shows another screen. Scrolls to the top, and restores a focus that is gone or hidden. */
export async function showNewScreen(): Promise<void> {
  await tick();
  scrollTo({ top: 0 });
  if (document.activeElement?.matches('body, [hidden], [hidden] *') === true) focusContent();
}

function focus(element: Element | null): boolean {
  if (!(element instanceof HTMLElement) || !element.isConnected) return false;
  if (element.tabIndex < 0) element.tabIndex = -1;
  element.focus({ preventScroll: true });
  if (document.activeElement !== element) return false;
  keepFocusNear(element);
  return true;
}
