import type { Page } from '@playwright/test';

/** What the table of rounds lies over: the red camp, a wood, a tower, an army or a near camp's flag. */
export function coveredScenery(page: Page): Promise<readonly string[]> {
  return page.evaluate(() => {
    const table = document.querySelector('.valley .rounds')?.getBoundingClientRect();
    if (table === undefined) return [];
    const parts = document.querySelectorAll(
      '.valley :is(.palisade, .surrender, .flag, .wood, .timber, .soldier, .standard)',
    );
    return [...parts].flatMap((part) => {
      const { top, bottom } = part.getBoundingClientRect();
      return Math.min(bottom, table.bottom) - Math.max(top, table.top) > 2 ? (part.classList.item(0) ?? '') : [];
    });
  });
}
