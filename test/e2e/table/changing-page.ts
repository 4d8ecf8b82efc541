/** Acts on a page whose offers run out. */
import type { Page } from '@playwright/test';
import { PATIENCE_MS } from '../../support/patience.ts';

/** The shortest time that a page leaves a person to think again. */
const SHORTEST_OFFER_MS = 5000;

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
