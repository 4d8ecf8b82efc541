/** What the gradebook and the table of students share to fit a class on the screen. */

/** Rows per page. With 400 students and 30 columns at once, filtering or opening a dialog takes seconds on a slow machine. */
export const PAGE_ROWS = 100;

/** Sets `--top` to the element's distance from the page's top, which changes as notices and tools come and go above it. */
export function noteTop(element: HTMLElement): () => void {
  const observer = new ResizeObserver(() =>
    element.style.setProperty('--top', `${Math.round(element.getBoundingClientRect().top + scrollY)}px`),
  );
  for (const one of [document.body, element.parentElement ?? element]) observer.observe(one);
  return () => observer.disconnect();
}
