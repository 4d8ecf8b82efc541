/** Attachment: keeps `--top` at the element's distance from the top of the page, so that it can fill the first screen. */
export function measureTop(node: HTMLElement): () => void {
  let frame = 0;
  // A change of layout inside the observer's callback would be reported as a loop.
  const observer = new ResizeObserver(() => (frame = requestAnimationFrame(measure)));
  const measure = (): void =>
    node.style.setProperty('--top', `${Math.ceil(node.getBoundingClientRect().top + scrollY)}px`);
  measure();
  observer.observe(document.body);
  return () => {
    observer.disconnect();
    cancelAnimationFrame(frame);
  };
}
