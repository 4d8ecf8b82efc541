/** Moves the page's notices into a seat's screen, because at the top of the page they would push its controls down. */

/** Stands in for notices that have no room on the screen. */
export interface NoticeSummary {
  readonly words: string;
  readonly count: number;
  readonly isBad: boolean;
}

interface AtSeat {
  /** The player has a move to make, so a notice that can wait should do so. */
  hasMove: boolean;
  folded: NoticeSummary | null;
  /** True while the folded notices are expanded over the board. */
  isOpen: boolean;
}

export const seatNotices = $state<AtSeat>({ hasMove: false, folded: null, isOpen: false });

let place = $state.raw<HTMLElement | null>(null);

export function attachNoticeSlot(element: HTMLElement): () => void {
  place = element;
  return () => {
    if (place === element) place = null;
  };
}

export function moveNoticesToSlot(notices: HTMLElement): (() => void) | undefined {
  if (place === null) return undefined;
  const home = notices.parentElement;
  place.append(notices);
  return () => home?.append(notices);
}
