/** The pages of looking back, each size and language in one of the themes: the library, a replay, its eyes, its reasons. */
import { readFileSync } from 'node:fs';
import path from 'node:path';
import { expect, test } from './fixtures.ts';
import { lookAround, NARROW } from './table/look.ts';

const STUBBORN = readFileSync(path.join(import.meta.dirname, '../../examples/story-stubborn.jsonl'));

test.use(NARROW);

test('looking back looks right, and nothing moves for whoever wants none of it', async ({ page }) => {
  await page.goto('/replay');
  await lookAround(page, 'library-empty');
  await page.setInputFiles('input[type=file]', {
    name: 'stubborn.jsonl',
    mimeType: 'application/jsonl',
    buffer: STUBBORN,
  });
  const opened = page.getByRole('status').getByRole('link').first();
  await expect(opened).toBeVisible();
  await lookAround(page, 'library');
  await opened.click();
  await expect(page.getByRole('slider').last()).toBeVisible();
  await page.keyboard.press('End');
  await expect(page.getByText(/How agreement was broken|一致性是怎样被破坏的/).first()).toBeVisible();
  await lookAround(page, 'replay');
  await page.getByRole('button', { name: /Start tour|开始导览/ }).click();
  await lookAround(page, 'replay-tour');
  const address = new URL(page.url());
  address.searchParams.set('as', 'A2');
  await page.goto(address.href);
  await expect(page.getByRole('slider').last()).toBeVisible();
  await lookAround(page, 'replay-seat');
  expect(await page.evaluate(() => document.getAnimations().length)).toBe(0);
});
