/** The first screen of each lesson: its page, where the way in is in sight, and its table, with little on it. */
import { ALL_LESSONS, LADDER } from '../support/built-in-lessons.ts';
import { expect, test } from './fixtures.ts';
import { inSight, isWhollyInSight, misfits } from './support/in-sight.ts';
import { startLesson } from './support/lesson.ts';
import { change, LAPTOP, NARROW } from './support/look.ts';
import { variantsFor } from './support/sample.ts';

const PHONE = { width: 390, height: 844 };
const SMALL = { width: 360, height: 640 };
const LOCALES = ['en-US', 'zh-CN'] as const;
/** On the first screen of a table. */
const MOST = { 'en-US': 45, 'zh-CN': 90, controls: 8 } as const;
/**
 * Where a lesson begins with a letter or in mid-game, the first screen is a whole desk: notebook, stamps and drawers. On a
 * slow machine, its opening may have played to the first prompt before the second language is measured.
 */
const MAX_IN_PLAY = { 'en-US': 80, 'zh-CN': 130, controls: 17 } as const;

const LESSONS = [...LADDER, ...ALL_LESSONS.filter(({ protocol }) => protocol !== undefined)];

test.use({ ...NARROW, viewport: PHONE });

test('the Start button of each lesson and of the home page is visible without scrolling', async ({ page }) => {
  for (const path of ['/', ...LESSONS.map(({ id }) => `/lessons/${id}`)]) {
    await page.goto(path);
    const start = page.getByRole(path === '/' ? 'link' : 'button', {
      name: /^(Start|开始|Start the course|开始学习)$/,
    });
    await expect(start).toBeVisible();
    // What fits the small phone fits a larger one. The language changes once for all sizes.
    for (const locale of variantsFor(path, LOCALES)) {
      for (const viewport of [SMALL, LAPTOP]) {
        await change(page, { ...NARROW, viewport, locale });
        expect.soft(await isWhollyInSight(start), `${path}, ${viewport.width} px, ${locale}`).toBe(true);
      }
    }
  }
});

test('each lesson’s first game screen stays within its limits of words and controls', async ({ page }) => {
  // The red army's table fills by itself, as messengers set out.
  for (const { id, scene } of LESSONS.filter(({ seats }) => seats[0] !== 'red')) {
    await page.goto(`/lessons/${id}`);
    await page.getByRole('button', { name: /^(Start|开始)$/ }).click();
    await page.waitForURL(/\/room\//);
    await expect(page.locator('.seat .desk')).toBeVisible();
    for (const locale of LOCALES) {
      await change(page, { ...NARROW, viewport: PHONE, locale });
      const { words, controls, text } = await inSight(page);
      const most =
        scene?.prologue || (await page.locator('.seat :is(article, .board button, tbody tr)').count()) > 0
          ? MAX_IN_PLAY
          : MOST;
      const state = `${id}, ${locale}: ${words} words, ${controls} controls: ${text}`;
      expect.soft(words, state).toBeLessThanOrEqual(most[locale]);
      expect.soft(controls, state).toBeLessThanOrEqual(most.controls);
    }
  }
});

test('a letter, the notebook, the move buttons and a warning all fit one small screen', async ({ page }) => {
  await startLesson(page, 'one-general');
  await page.getByRole('button', { name: '承诺', exact: true }).click();
  const parts = [
    page.getByRole('article'),
    page.getByRole('group', { name: /^(Your notebook|你的记录本)$/ }),
    page.locator('.seat .choice'),
    page.locator('.seat').getByRole('alert'),
  ];
  for (const locale of LOCALES) {
    await change(page, { ...NARROW, viewport: SMALL, locale });
    for (const part of parts) await expect(part).toBeInViewport({ ratio: 1 });
    await expect.poll(() => misfits(page), { message: locale }).toEqual([]);
  }
});
