/** Finds what a replay clips or covers. */
import type { Page } from '@playwright/test';

/** Steps through the whole game. Returns a line for each of the first few rows, times, letters or captions that aren't whole. */
export function clippedAtEachMove(page: Page): Promise<readonly string[]> {
  return page.evaluate(async () => {
    const PIECES =
      'tr[data-round], tr[data-round] th b, tr.folded, .lanes .slip, .board .page, .road .more, .caption, .timeline, .desk article';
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
        const { top, bottom, left, right } = other.getBoundingClientRect();
        const across = Math.min(right, box.right) - Math.max(left, box.left);
        const down = Math.min(bottom, box.bottom) - Math.max(top, box.top);
        return !other.contains(piece) && !piece.contains(other) && Math.min(across, down) > SLACK;
      });
      return cover ? `overlaps “${cover.textContent.trim().slice(0, 20)}”` : null;
    }

    const found: string[] = [];
    for (let move = 0; move <= Number(slider.max) && found.length < 4; move += 1) {
      slider.value = String(move);
      slider.dispatchEvent(new Event('input', { bubbles: true }));
      // What measures its own size draws itself anew in the next frame.
      for (let frames = 0; frames < 2; frames += 1) await frame();
      for (const piece of document.querySelectorAll(PIECES)) {
        const fault = faultOf(piece);
        if (fault) found.push(`move ${move}: “${piece.textContent.replaceAll(/\s+/g, ' ').slice(0, 30)}” ${fault}`);
      }
    }
    return found;
  });
}
