/** A player who keeps the rules in any battle of three armies, and chooses every move from the page alone. */
import type { Page } from '@playwright/test';

/** Plays from now until the page is reloaded. It makes no move while `globalThis.isIdle` is set. */
export const playByTheRules = (page: Page): Promise<void> =>
  page.evaluate(() => {
    const all = (selector, root = document) => [...root.querySelectorAll(selector)];
    const numberIn = (text) => Number(/#(\d+)/.exec(text ?? '')?.[1] ?? 0);
    const timeIn = (text) => /\d\d:\d\d/.exec(text ?? '')?.[0];
    const stamp = (start) => all(`.seat .controls:not([aria-busy=true]) [data-move^="${start}"]:enabled`).at(-1);

    function generalsMove() {
      const [promised] = all('.desk .entry').map(({ textContent }) => numberIn(textContent));
      const isTooLow = numberIn(document.querySelector('.desk article')?.textContent) < promised;
      return isTooLow ? stamp('refuse') : (stamp('accept') ?? stamp('promise'));
    }

    function officersMove() {
      const asked = numberIn(`#${stamp('propose')?.dataset.move.split(' ')[1]}`);
      const promises = all(`.seat tr[data-round="${asked}"] .cell.promised .full`).map(
        ({ textContent }) => textContent,
      );
      const [highest] = promises.sort((a, b) => numberIn(b) - numberIn(a));
      const time = timeIn(highest) ?? timeIn(document.querySelector('header')?.textContent);
      if (promises.length >= 2) return stamp(`propose ${asked} ${time}`);
      const proven = all('.seat tr[data-round]').findLast((row) => all('.cell.accepted', row).length >= 2);
      if (proven && stamp('prove')) return stamp(`prove ${timeIn(proven.querySelector('th b').textContent)}`);
      return all('.seat .cell.refused').length > 0 || !stamp('resend')
        ? (stamp('ask') ?? stamp('resend'))
        : stamp('resend');
    }

    setInterval(() => {
      const move = globalThis.isIdle
        ? undefined
        : (stamp('order') ?? (stamp('refuse') ? generalsMove() : officersMove()));
      if (!move || getComputedStyle(move).pointerEvents === 'none') return;
      move.click();
    }, 400);
  });
