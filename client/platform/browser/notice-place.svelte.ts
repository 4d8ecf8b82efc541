/** A seat's screen takes the room's notices into its valley, because at the top of the page they would push its controls down. */

let place = $state.raw<HTMLElement | null>(null);

export function holdsNotices(element: HTMLElement): () => void {
  place = element;
  return () => {
    if (place === element) place = null;
  };
}

export function followsSeat(notices: HTMLElement): (() => void) | undefined {
  if (place === null) return undefined;
  const home = notices.parentElement;
  place.append(notices);
  return () => home?.append(notices);
}
