/** Makes a table one tab stop. The arrow keys move among its elements that are given a `tabindex` of -1. */
import { pressedKey } from '#client/platform/browser/keyboard.ts';

/** Rows down and columns to the right. A move stops at the edge. */
const MOVES: Readonly<Record<string, readonly [down: number, right: number]>> = {
  ArrowUp: [-1, 0],
  ArrowDown: [1, 0],
  ArrowLeft: [0, -1],
  ArrowRight: [0, 1],
  PageUp: [-10, 0],
  PageDown: [10, 0],
  Home: [0, -Infinity],
  End: [0, Infinity],
};

const stopsIn = (part: Element | undefined): HTMLElement[] =>
  part?.matches('[tabindex]') ? [part as HTMLElement] : [...(part?.querySelectorAll<HTMLElement>('[tabindex]') ?? [])];

export function attachGridKeys(table: HTMLTableElement): () => void {
  /** The tab stop is set by hand, so that a key press doesn't update thousands of cells. */
  function makeTabStop(stop: EventTarget | null): void {
    if (!(stop instanceof HTMLElement)) return;
    table.querySelector('[tabindex="0"]')?.setAttribute('tabindex', '-1');
    stop.tabIndex = 0;
  }

  function keepTabStop(): void {
    if (table.querySelector('[tabindex="0"]') === null) makeTabStop(table.querySelector('[tabindex]'));
  }

  function move(event: KeyboardEvent): void {
    const [down, right] = MOVES[pressedKey(event)] ?? [];
    const from = event.target as HTMLElement;
    const cell = from.closest<HTMLTableCellElement>('td, th');
    const row = from.closest('tr');
    if (down === undefined || right === undefined || !cell || !row || event.altKey || event.metaKey) return;
    // A presentation clicker sends the same keys, so stop them from also moving the class to another step.
    event.preventDefault();
    const rows = [...table.querySelectorAll('tr')];
    const across = stopsIn(event.ctrlKey ? table : row);
    const [line, at] =
      down === 0
        ? [across, across.indexOf(from)]
        : [rows.map(({ cells }) => stopsIn(cells[cell.cellIndex])[0]), rows.indexOf(row)];
    const ahead = (down + right > 0 ? line.slice(at + 1) : line.slice(0, at).reverse()).flatMap((one) => one ?? []);
    (ahead[Math.abs(down + right) - 1] ?? ahead.at(-1))?.focus();
  }

  table.addEventListener('keydown', move);
  table.addEventListener('focusin', ({ target }) => makeTabStop(target));
  const observer = new MutationObserver(keepTabStop);
  observer.observe(table, { childList: true, subtree: true });
  keepTabStop();
  return () => observer.disconnect();
}
