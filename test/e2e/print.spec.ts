/** What is handed out on paper: the words and rules on one sheet, a lesson's sheet, a verdict, a replay. */
import { readFileSync } from 'node:fs';
import path from 'node:path';
import type { Page } from '@playwright/test';
import { expect, test } from './fixtures.ts';
import { endNow, startLesson } from './support/lesson.ts';
import { variantsFor } from './support/sample.ts';

const STUBBORN = readFileSync(path.join(import.meta.dirname, '../../examples/story-stubborn.jsonl'));
/** A4 between its margins, in pixels. */
const SHEET = { width: 703, height: 1032 };

async function pagesOf(page: Page): Promise<number> {
  const pdf = await page.pdf({ preferCSSPageSize: true });
  return pdf.toString('latin1').match(/\/Type\s*\/Page\b/g)?.length ?? 0;
}

/** As it is printed: white, in no other part than the page's own, and no wider than the paper. */
async function onPaper(page: Page): Promise<void> {
  await page.setViewportSize(SHEET);
  await page.emulateMedia({ media: 'print' });
  await expect(page.getByRole('banner')).toBeHidden();
  await expect(page.getByRole('contentinfo')).toBeHidden();
  const { ground, ink, beyond, stuck, controls } = await page.evaluate(() => {
    const shown = [...document.body.querySelectorAll('*')].filter((one) => one.checkVisibility());
    const { backgroundColor, color } = getComputedStyle(document.body);
    return {
      ground: backgroundColor,
      ink: color,
      beyond: document.documentElement.scrollWidth - window.innerWidth,
      stuck: shown
        .filter((one) => ['fixed', 'sticky'].includes(getComputedStyle(one).position))
        .map((one) => one.outerHTML),
      controls: shown.filter((one) => one.matches('.button, textarea, select')).map((one) => one.outerHTML),
    };
  });
  expect({ ground, ink, stuck, controls }).toEqual({
    ground: 'rgb(255, 255, 255)',
    ink: 'rgb(36, 29, 20)',
    stuck: [],
    controls: [],
  });
  expect(beyond).toBeLessThanOrEqual(0);
}

for (const locale of variantsFor('print', ['en-US', 'zh-CN'] as const)) {
  test.describe(locale, () => {
    // White paper, also for whoever looks at a dark page.
    test.use({ locale, colorScheme: 'dark' });

    test('the glossary and all rules print on one sheet', async ({ page }) => {
      await page.goto('/glossary');
      const why = page.locator('#G1 p.screen-only');
      await expect(page.getByRole('button', { name: /^(Print|打印)$/ })).toBeVisible();
      await expect(why).toBeVisible();
      await onPaper(page);
      await expect(page.locator('#G1')).toBeVisible();
      await expect(page.locator('#choosable')).toBeVisible();
      await expect(why).toBeHidden();
      expect(await pagesOf(page)).toBe(1);
    });

    test('the course links to the lab handout, which fits one sheet', async ({ page }) => {
      await page.goto('/lessons');
      await page.getByRole('link', { name: /^(Lab:|实验：).*Paxos/ }).click();
      await expect(page.getByRole('table')).toHaveCount(3);
      await expect(page.getByRole('article')).not.toContainText(/[`|#]|\*\*|\]\(/);
      await onPaper(page);
      expect(await pagesOf(page)).toBe(1);
    });

    test('a lesson prints on two sheets, with its goals, key points, a notebook and letters to cut out', async ({
      page,
    }) => {
      await page.goto('/lessons/crossing');
      const letters = page.locator('.letter');
      await expect(page.getByRole('button', { name: /^(Print|打印)$/ })).toBeVisible();
      await expect(letters.first()).toBeHidden();
      await onPaper(page);
      for (const heading of [/Goals|目标/, /Key points|本课要点/, /Notebook|记录本/, /Letters|信件/]) {
        await expect(page.getByRole('heading', { name: heading })).toBeVisible();
      }
      await expect(page.getByRole('row')).toHaveCount(10);
      await expect(letters).toHaveCount(16);
      await expect(page.getByRole('radio')).toHaveCount(0);
      expect(await pagesOf(page)).toBe(2);
    });

    test('a verdict prints without its buttons and forms', async ({ page }) => {
      await startLesson(page, 'one-officer');
      await endNow(page);
      const replay = page.getByRole('button', { name: /^(Replay the game|回放这一局)$/ });
      await expect(replay).toBeVisible();
      await onPaper(page);
      await expect(replay).toBeHidden();
      await expect(page.getByRole('heading', { name: /Key points|本课要点/ })).toBeVisible();
      await expect(page.getByRole('form')).toHaveCount(0);
    });

    test('a replay prints without its slider, and its diagram fits the paper’s width', async ({ page }) => {
      await page.goto('/replay');
      const file = { name: 'stubborn.jsonl', mimeType: 'application/jsonl', buffer: STUBBORN };
      await page.setInputFiles('input[type=file]', file);
      await page.locator('li.game a').first().click();
      await page.locator('.helm [aria-pressed]').nth(2).click();
      await expect(page.locator('.diagram')).toBeVisible();
      await onPaper(page);
      for (const part of ['.result h2', '.game', '.moves ol', '.charge >> nth=0'])
        await expect(page.locator(part)).toBeVisible();
      await expect(page.getByRole('slider')).toHaveCount(0);
      const { x = -1, width = 0 } = (await page.locator('.space-time svg').first().boundingBox()) ?? {};
      expect([x >= 0, x + width <= SHEET.width, width > SHEET.width / 2]).toEqual([true, true, true]);
    });
  });
}
