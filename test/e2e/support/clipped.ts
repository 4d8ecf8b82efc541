/** Finds what a replay clips or covers. */
import type { Page } from '@playwright/test';

/** Steps through the whole game. Returns a line for each of the first few rows, times, letters or captions that aren't whole. */
export function clippedAtEachMove(page: Page): Promise<readonly string[]> {
  return page.evaluate(async () => {
    const PIECES = [
      'tr[data-round], tr[data-round] th b, tr.folded, .lanes .slip, .board .page, .road .more, .desk article',
      '.notebooks td, .caption, .timeline, .controls > button, .tabs button, .moves [aria-current]',
    ].join();
    const SLACK = 1.5;
    const slider = document.querySelector<HTMLInputElement>('.timeline input');
    const frame = () => new Promise(requestAnimationFrame);

    function faultOf(piece: Element): string | null {
      const box = piece.getBoundingClientRect();
      if (box.height < 2) return null;
      if (piece.scrollWidth > piece.clientWidth + SLACK && !piece.matches('.timeline')) return 'is cut short';
      if (box.bottom > innerHeight + SLACK || box.right > innerWidth + SLACK) return 'is off the screen';
      for (let at = piece.parentElement; at !== document.body; at = at.parentElement) {
        const { overflowY, contain } = getComputedStyle(at);
        const { top, bottom, left, right } = at.getBoundingClientRect();
        const out = Math.max(top - box.top, box.bottom - bottom, left - box.left, box.right - right);
        if ((overflowY !== 'visible' || contain === 'strict') && out > SLACK) return `is clipped by ${at.classList[0]}`;
      }
      const cover = [...document.querySelectorAll(PIECES)].find((other) => {
        return !other.contains(piece) && !piece.contains(other) && overlap(other.getBoundingClientRect(), box) > SLACK;
      });
      return cover ? `overlaps “${cover.textContent.trim().slice(0, 20)}”` : null;
    }

    const overlap = (a: DOMRect, b: DOMRect) =>
      Math.min(
        Math.min(a.right, b.right) - Math.max(a.left, b.left),
        Math.min(a.bottom, b.bottom) - Math.max(a.top, b.top),
      );

    /** The attacking armies that lie under the table, and the diagram's labels that its edge or its headings cut. */
    function coveredDrawings(): readonly string[] {
      const boxOf = (selector: string) => document.querySelector(selector)?.getBoundingClientRect();
      const table = boxOf('.board .rounds');
      const armies = [...document.querySelectorAll('.board :is(.march, .arrow)')].filter(
        (army) => table && overlap(army.getBoundingClientRect(), table) > SLACK,
      );
      const sight = boxOf('.diagram');
      const labels = [...document.querySelectorAll('.diagram .label:not([visibility])')].filter((label) => {
        const { top, bottom, left, right } = label.getBoundingClientRect();
        const edge = boxOf('.diagram .heads')?.bottom ?? sight.top;
        return Math.max(edge - top, bottom - sight.bottom, sight.left - left, right - sight.right) > 2 * SLACK;
      });
      return [...armies.map(() => 'an army is under the table'), ...labels.map((one) => `“${one.textContent}” is cut`)];
    }

    const found: string[] = [];
    for (let move = 0; move <= Number(slider.max) && found.length < 4; move += 1) {
      slider.value = String(move);
      slider.dispatchEvent(new Event('input', { bubbles: true }));
      // What measures its own size draws itself anew in the next frame.
      for (let frames = 0; frames < 2; frames += 1) await frame();
      found.push(...coveredDrawings().map((fault) => `move ${move}: ${fault}`));
      for (const piece of document.querySelectorAll(PIECES)) {
        const fault = faultOf(piece);
        if (fault) found.push(`move ${move}: “${piece.textContent.replaceAll(/\s+/g, ' ').slice(0, 30)}” ${fault}`);
      }
    }
    return found;
  });
}
