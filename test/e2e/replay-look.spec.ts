/** The pages of looking back, each size and language in one of the themes: the library, a replay, its eyes, its reasons. */
import { readFileSync } from 'node:fs';
import path from 'node:path';
import { expect, test } from './fixtures.ts';
import { LAPTOP, lookAround, NARROW } from './support/look.ts';
import { picture } from './support/picture.ts';

const ROOT = path.join(import.meta.dirname, '../..');
const STUBBORN = readFileSync(path.join(ROOT, 'examples/story-stubborn.jsonl'));

test.use(NARROW);

test('the library and the replay pass the visual checks, and nothing animates with reduced motion', async ({
  page,
}) => {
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

  await lookAround(page, 'replay');
  await page.getByRole('button', { name: /^(Diagram|时空图)$/ }).click();
  await lookAround(page, 'replay-diagram');
  await page.getByRole('button', { name: /^(What if\?|假如)/ }).click();
  await expect(page.locator('.question').nth(2)).toBeVisible();
  await lookAround(page, 'replay-questions');
  await page.locator('.question').first().click();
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

  test('the result, the board, the questions and the moves share one screen @picture @ci', async ({ page }) => {
    await page.goto('/replay/story-crossing');
    await page.getByRole('slider', { name: 'Position in the game' }).fill('14');
    await expect(page.locator('.caption')).toContainText(/07:00.*chosen/);
    expect(await page.evaluate(() => document.documentElement.scrollHeight - innerHeight)).toBe(0);
    for (const part of ['.result', '.moves [aria-current]', '.game', '.question >> nth=2', '.timeline'])
      await expect(page.locator(part)).toBeInViewport({ ratio: 0.99 });
    await picture('replay', page);
  });
});
