/** The pages of looking back, each size and language in one of the themes: the library, a replay, its eyes, its reasons. */
import { readFileSync } from 'node:fs';
import path from 'node:path';
import { expect, test } from './fixtures.ts';
import { LAPTOP, lookAround, NARROW } from './table/look.ts';
import { picture } from './table/picture.ts';

const ROOT = path.join(import.meta.dirname, '../..');
const STUBBORN = readFileSync(path.join(ROOT, 'examples/story-stubborn.jsonl'));

test.use(NARROW);

test('looking back looks right, and nothing moves for whoever wants none of it', async ({ page }) => {
  await page.goto('/replay');
  await lookAround(page, 'library-empty');
  await page.setInputFiles('input[type=file]', {
    name: 'stubborn.jsonl',
    mimeType: 'application/jsonl',
    buffer: STUBBORN,
  });
  const opened = page.locator('li.game a').first();
  await expect(opened).toBeVisible();
  await lookAround(page, 'library');
  await opened.click();
  await expect(page.getByRole('slider').last()).toBeVisible();

  await expect(page.getByRole('button', { name: /^(Show the corrected game|查看改正后的对局)$/ })).toBeVisible();
  await lookAround(page, 'replay');
  await page.getByRole('tab', { name: /^(Diagram|时空图)$/ }).click();
  await lookAround(page, 'replay-diagram');
  await page.getByRole('tab', { name: /^(Moves|操作)$/ }).click();
  await page.locator('.choices .primary').click();
  await lookAround(page, 'replay-corrected');
  const address = new URL(page.url());
  address.searchParams.set('as', 'A2');
  await page.goto(address.href);
  await expect(page.getByRole('slider').last()).toBeVisible();
  await lookAround(page, 'replay-seat');
  expect(await page.evaluate(() => document.getAnimations().length)).toBe(0);
});

test.describe('on a laptop', () => {
  test.use({ viewport: LAPTOP, locale: 'en-US', colorScheme: 'light' });

  test('the result, the board, the diagram and the moves share one screen @picture @ci', async ({ page }) => {
    await page.goto('/replay/story-crossing');
    await page.getByRole('slider', { name: 'Position in the game' }).fill('14');
    await expect(page.locator('.caption')).toContainText(/07:00.*chosen/);
    expect(await page.evaluate(() => document.documentElement.scrollHeight - innerHeight)).toBe(0);
    for (const part of ['.result', '.pane [aria-current]', '.board', '.side .diagram'])
      await expect(page.locator(part)).toBeInViewport({ ratio: 0.99 });
    await expect(
      page
        .locator('.side')
        .getByText(/^07:00 chosen/)
        .first(),
    ).toBeAttached();
    await picture('replay', page);
  });
});
