/** The page after a lesson: the player's result and the game come first, and the next steps follow. */
import { expect, test } from './fixtures.ts';
import { isWhollyInSight } from './table/in-sight.ts';
import { endNow, startLesson } from './table/lesson.ts';
import { change, look, NARROW } from './table/look.ts';
import { Person } from './table/person.ts';

const PHONE = { width: 390, height: 844 };

test.use({ locale: 'en-US', viewport: PHONE });

test('an idle player reaches no goal, sees the result and the game, and the page is under four screens long', async ({
  page,
}) => {
  await startLesson(page, 'crossing');
  await endNow(page);
  await expect(page.getByRole('heading', { name: '0 of 4 goals reached' })).toBeVisible();
  const parts = [
    page.getByRole('heading', { name: /^(You didn’t make a move|你没有采取任何行动)$/ }),
    page.locator('.player'),
  ];
  for (const locale of ['en-US', 'zh-CN'] as const) {
    await change(page, { ...NARROW, viewport: PHONE, locale });
    for (const part of parts) expect(await isWhollyInSight(part), `${String(part)}, ${locale}`).toBe(true);
    const height = await page.evaluate(() => document.documentElement.scrollHeight);
    expect(height, locale).toBeLessThanOrEqual(4 * PHONE.height);
  }
});

test('the ending leads to the tour, whose diagram fits a laptop, and back @long', async ({ page }) => {
  const player = new Person(page, 'Player');
  await startLesson(page, 'five-armies');
  await endNow(page);
  await expect(page.getByRole('link', { name: 'Next: You are the red army' })).toBeInViewport({ ratio: 1 });
  await expect(player.button('Guided replay')).toBeInViewport({ ratio: 1 });
  await look(page, 'ending', 'missed');

  await page.setViewportSize({ width: 1280, height: 800 });
  await player.button('Guided replay').click();
  await expect(page.getByText(/^Turning point 1 of/)).toBeInViewport();
  await expect(page).toHaveTitle(/Five armies/);
  await expect(page.locator('.side .sheet')).toBeInViewport({ ratio: 0.99 });
  await expect(page.getByRole('link', { name: 'Continue the course' })).toHaveAttribute('href', '/lessons/red-army');
  await look(page, 'ending', 'tour');

  await player.button('Back to result').click();
  await expect(page.getByRole('heading', { name: 'Verdict', level: 1 })).toBeVisible();
});
