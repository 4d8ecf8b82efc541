/** What the gradebook and the table of students share to fit a class on the screen. */
import { onMount } from 'svelte';

/** Rows per page. With 400 students and 30 columns at once, filtering or opening a dialog takes seconds on a slow machine. */
export const PAGE_ROWS = 100;

/** The rows of a class up to this size shrink to fit the screen. */
export const ONE_SCREEN = 36;

const REST_MS = 150;

/** Picks a page's rows. A large class's first screen is drawn at once, and the rest of its page after a pause. */
export function pagedRows(): <Row>(rows: readonly Row[], page: number) => readonly Row[] {
  let drawn = $state(ONE_SCREEN);
  onMount(() => {
    const timer = setTimeout(() => (drawn = PAGE_ROWS), REST_MS);
    return () => clearTimeout(timer);
  });
  return (rows, page) => rows.slice(page * PAGE_ROWS, page * PAGE_ROWS + drawn);
}

/** Sets `--top` to the element's distance from the page's top, which changes as notices and tools come and go above it. */
export function noteTop(element: HTMLElement): () => void {
  const observer = new ResizeObserver(() =>
    element.style.setProperty('--top', `${Math.round(element.getBoundingClientRect().top + scrollY)}px`),
  );
  for (const one of [document.body, element.parentElement ?? element]) observer.observe(one);
  return () => observer.disconnect();
}
