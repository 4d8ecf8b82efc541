/** The switch for the textbook's terms, which the page fetches only when they are wanted. */
import { expect, test } from './fixtures.ts';
import { check, NARROW } from './support/look.ts';

test.use({ ...NARROW, locale: 'en-US' });

test('the Textbook terms switch renames the roles during a game, and survives a reload', async ({ page }) => {
  const fetched: string[] = [];
  page.on('request', (request) => fetched.push(request.url()));
  await page.goto('/lessons/one-general');
  await page.getByRole('button', { name: 'Start', exact: true }).click();
  await page.waitForURL(/\/room\//);
  const seat = page.getByRole('heading', { level: 1 });
  await expect(seat).toHaveText('general 2');
  await expect(page.getByRole('banner')).toContainText('acceptor');
  expect(fetched.filter((url) => url.includes('textbook'))).toEqual([]);

  await page.getByRole('button', { name: 'Menu' }).click();
  await page.getByRole('button', { name: 'Textbook terms' }).click();
  await expect(seat).toHaveText('acceptor 2');
  await check(page, 'the menu, in the textbook’s terms');
  await page.reload();
  await expect(seat).toHaveText('acceptor 2');
  // The notebook is a region until the first letter arrives, and then a group on the desk.
  await expect(page.getByRole('group', { name: 'Your stable storage' })).toBeVisible();
  await check(page, 'a desk in the textbook’s terms');
});
