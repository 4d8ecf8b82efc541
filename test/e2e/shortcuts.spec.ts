/** One-key shortcuts work without a click first, and only while their part of the page has the focus. */
import { expect, test } from './fixtures.ts';
import { SOUND } from './records.ts';
import { LAPTOP } from './support/look.ts';
import { Person } from './support/person.ts';

test.use({ viewport: LAPTOP, locale: 'en-US' });

const leaveForHeader = (page) => page.locator('header button[lang]').focus();

test('an officer’s key sends nothing from outside the seat, and works again after the skip link', async ({
  browser,
}) => {
  const ann = await Person.arrive(browser, 'Ann', { viewport: LAPTOP });
  const { page } = ann;
  await ann.createRoom();
  await ann.button('Start the battle').click();
  const ask = ann.stamp(/^Ask with/);
  const keyShown = () => ask.evaluate((stamp) => getComputedStyle(stamp, '::after').content.includes('1'));
  await expect(ann.prompt).toBeFocused();
  await ask.click({ trial: true });
  expect(await keyShown()).toBe(true);

  await page.locator('.skip').focus();
  await page.keyboard.press('1');
  await expect(page.locator('.skip')).toBeFocused();
  expect(await keyShown()).toBe(false);

  await page.keyboard.press('Enter');
  await expect(ann.prompt).toBeFocused();
  await page.keyboard.press('1');
  await expect(ask).toBeHidden();
});

test('a replay’s digits need the focus, which a click on it gives back, and its arrow keys don’t', async ({ page }) => {
  await page.goto('/replay');
  await page.setInputFiles('input[type=file]', { name: 'a.jsonl', mimeType: 'text/plain', buffer: Buffer.from(SOUND) });
  await page.getByRole('link', { name: /^Replay/ }).click();
  const slider = page.getByRole('slider');
  await expect(slider).toBeVisible();
  await page.keyboard.press('0');
  await expect(slider).toHaveValue('0');

  await leaveForHeader(page);
  await page.keyboard.press('9');
  await page.keyboard.press('ArrowRight');
  await expect(slider).toHaveValue('1');

  await page.locator('.commentary').click({ position: { x: 2, y: 2 } });
  await page.keyboard.press('0');
  await expect(slider).toHaveValue('0');
});
