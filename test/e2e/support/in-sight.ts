/** What a reader meets on a screen before scrolling: its words, and what can be pressed or filled in. */
import type { Locator, Page } from '@playwright/test';

export interface InSight {
  /** In Chinese characters, where a word or a number in other letters counts as one. */
  readonly words: number;
  /** A row of options, such as the recipients or the suggested numbers, counts as one. */
  readonly controls: number;
  /** For whoever reads a failure. */
  readonly text: string;
}

const CONTROLS = 'button, a[href], input, select, textarea, summary';
const UNIT = /\p{Script=Han}|[\p{Script=Latin}\p{N}][^\s\p{Script=Han}]*/gu;

/** A seat's or a dawn's picture, letter, notebook and buttons. Its other words are prose. */
export const NOT_PROSE =
  '.board :is(.camps, .rounds, .letter), .board + ul, .aftermath, article, section:has(> dl), button, a';

export const wordsIn = (text: string): number => text.match(UNIT)?.length ?? 0;

/** `except` selects what isn't counted. The header's place in the course never is. */
export async function inSight(page: Page, ...except: readonly string[]): Promise<InSight> {
  const { text, controls } = await page.evaluate(
    ([all, uncounted]) => {
      const lines: string[] = [];
      const texts = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT);
      while (texts.nextNode()) {
        const range = document.createRange();
        range.selectNodeContents(texts.currentNode);
        const element = texts.currentNode.parentElement;
        if (element !== null && isShown(element) && [...range.getClientRects()].some(isHere))
          lines.push(texts.currentNode.nodeValue?.trim() ?? '');
      }
      const pressed = [...document.querySelectorAll(all)].filter(
        (one) => isShown(one) && one.closest('[aria-hidden=true]') === null && isHere(one.getBoundingClientRect()),
      );
      const choices = new Set(
        pressed.map(
          (one) =>
            (one.matches('[aria-pressed], [type=checkbox]') || /^#\d+$/.test(one.textContent.trim())
              ? one.closest('[role=group], [role=toolbar], fieldset')
              : null) ?? one,
        ),
      );
      return { text: lines.filter((line) => line !== '').join(' | '), controls: choices.size };

      function isHere({ top, bottom, width, height }: DOMRect): boolean {
        return width > 1 && height > 1 && bottom > 0 && top < window.innerHeight;
      }

      /** What is for screen readers alone is cut to nothing. */
      function isShown(element: Element): boolean {
        if (element.closest(uncounted) !== null) return false;
        if (!element.checkVisibility({ visibilityProperty: true })) return false;
        for (let at: Element | null = element; at !== null; at = at.parentElement) {
          if (getComputedStyle(at).clipPath !== 'none') return false;
        }
        return true;
      }
    },
    [CONTROLS, ['symbol', '.course-place', ...except].join()] as const,
  );
  return { words: wordsIn(text), controls, text };
}

/** Notes the prose of each state that a seat passes through. Returns a way to read the notes. */
export async function watchProse(page: Page): Promise<() => Promise<readonly string[]>> {
  const prose = await page.evaluateHandle((uncounted) => {
    const noted = new Set<string>();
    const note = (): void => {
      const seat = document.querySelector('.seat');
      if (seat === null) return;
      const parts: string[] = [];
      const texts = document.createTreeWalker(seat, NodeFilter.SHOW_TEXT);
      while (texts.nextNode()) {
        const { parentElement, nodeValue } = texts.currentNode;
        if (parentElement?.closest(uncounted) === null) parts.push(nodeValue ?? '');
      }
      noted.add(parts.join(' ').replaceAll(/\s+/g, ' ').trim());
    };
    new MutationObserver(note).observe(document.body, { subtree: true, childList: true, characterData: true });
    note();
    return noted;
  }, `${NOT_PROSE}, .hidden, dialog`);
  return () => prose.evaluate((noted) => [...noted]);
}

/** All of it, without scrolling. */
export async function isWhollyInSight(what: Locator): Promise<boolean> {
  return what.evaluate((element) => {
    const { top, bottom, height } = element.getBoundingClientRect();
    return height > 0 && top >= 0 && bottom <= window.innerHeight + 0.5;
  });
}

/** Why a seat's screen doesn't fit its window: the page scrolls, or a control is outside it or under something else. */
export function misfits(page: Page): Promise<readonly string[]> {
  return page.evaluate(() => {
    const { scrollWidth, scrollHeight } = document.documentElement;
    const scrolls = scrollWidth > window.innerWidth || scrollHeight > window.innerHeight;
    const unreachable = [...document.querySelectorAll('.seat button')].filter((control) => {
      if (!control.checkVisibility({ visibilityProperty: true }) || control.closest('aside') !== null) return false;
      // A table that outgrows the valley scrolls by itself.
      const table = control.closest('.rounds');
      if (table !== null && table.scrollHeight > table.clientHeight) return false;
      const { left, top, width, height } = control.getBoundingClientRect();
      const isHit = (part: number) =>
        control.contains(document.elementFromPoint(left + part * width, top + part * height));
      return ![0.2, 0.5, 0.8].every(isHit);
    });
    return [
      ...(scrolls ? [`the page measures ${scrollWidth} × ${scrollHeight}`] : []),
      ...unreachable.map((control) => `“${control.ariaLabel ?? control.textContent}” is out of reach`),
    ];
  });
}

/** Notes any typing, and anything that scrolls or would have to, while a seat is played. Returns a way to read the notes. */
export async function watchForChores(page: Page): Promise<() => Promise<readonly string[]>> {
  const chores = await page.evaluateHandle(() => {
    const noted = new Set<string>();
    const note = (what: string): void => {
      const prompt = document.querySelector('.seat .desk h2');
      if (prompt !== null) noted.add(`${what}, at “${prompt.textContent}”`);
    };
    const measure = (): void => {
      if (document.documentElement.scrollHeight > window.innerHeight) note('the page is too long');
      const table = document.querySelector('.seat .rounds');
      if (table !== null && table.scrollHeight > table.clientHeight + 1) note('the table is too long');
    };
    for (const type of ['input', 'scroll']) document.addEventListener(type, () => note(type), { capture: true });
    // After the frame, in which the seat makes room for any new notice.
    new MutationObserver(() => requestAnimationFrame(() => setTimeout(measure))).observe(document.body, {
      subtree: true,
      childList: true,
      characterData: true,
    });
    measure();
    return noted;
  });
  return () => chores.evaluate((noted) => [...noted]);
}

/** Notes each control of a seat that moves or changes its size from now on. Returns a way to read the notes. */
export async function watchForShifts(page: Page): Promise<() => Promise<readonly string[]>> {
  const shifts = await page.evaluateHandle(async () => {
    await Promise.all(
      document
        .querySelector('.desk')
        .getAnimations({ subtree: true })
        .map(({ finished }) => finished),
    );
    const noted = new Set<string>();
    const places = new WeakMap<Element, number[]>();
    const measure = (): void => {
      for (const control of document.querySelectorAll('.seat button')) {
        const { x, y, width, height } = control.getBoundingClientRect();
        const place = [x, y, width, height];
        if (!places.has(control)) places.set(control, place);
        if (places.get(control).some((was, i) => Math.abs(was - place[i]) > 2))
          noted.add(control.ariaLabel ?? control.textContent);
      }
      requestAnimationFrame(measure);
    };
    measure();
    return noted;
  });
  return () => shifts.evaluate((noted) => [...noted]);
}
