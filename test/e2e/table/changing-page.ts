/** Acts on a page that changes by itself: a letter comes, a question lies over the table, an offer runs out. */
import type { Locator, Page } from '@playwright/test';
import { PATIENCE_MS } from '../../support/patience.ts';
import { expect } from '../fixtures.ts';

const FIRST_TRY_MS = 2000;
/** Only a dialog that opens in the middle of a press makes it take so long. */
const PRESS_MS = 30_000;
/** The shortest time that a page leaves a person to think again. */
const SHORTEST_OFFER_MS = 5000;

/** Presses a button that may be gone by now. False where it is gone, hidden, disabled or behind a dialog. */
export async function pressIfThere(button: Locator, how: 'click' | 'tap' = 'click'): Promise<boolean> {
  // A locator would wait for the next such button. A handle fails as soon as its own is gone.
  const [handle] = await button.filter({ visible: true }).elementHandles();
  const isOffered = await handle?.evaluate(
    (element: Element) => !element.matches(':disabled, [aria-disabled=true], :root:has(:modal) :not(:modal *)'),
  );
  if (handle === undefined || isOffered !== true) return false;
  return handle[how]({ timeout: PRESS_MS }).then(
    () => true,
    () => false,
  );
}

/** The option for each step of one try. */
export interface Within {
  readonly timeout: number;
}

/** Tries until the steps succeed. Each try has twice the time of the last, so a slow machine gets through, too. */
export async function retry(steps: (within: Within) => Promise<void>): Promise<void> {
  let tries = 0;
  await expect(async () => {
    tries += 1;
    await steps({ timeout: FIRST_TRY_MS * 2 ** (tries - 1) });
  }).toPass();
}

/** What the page offers for some seconds during these steps, it offers until they are done. */
export async function withOffersKept(page: Page, steps: () => Promise<void>): Promise<void> {
  const restore = await page.evaluateHandle(
    ([shortest, kept]) => {
      const setTimeout = window.setTimeout.bind(window);
      Object.assign(window, { setTimeout: (run: () => void, ms = 0) => setTimeout(run, ms < shortest ? ms : kept) });
      return () => void Object.assign(window, { setTimeout });
    },
    [SHORTEST_OFFER_MS, 5 * PATIENCE_MS] as const,
  );
  await steps();
  await restore.evaluate((run) => run());
}
