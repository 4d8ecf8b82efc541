/** From the home page through the course's opening, on a phone with its browser bars showing. */
import { expect, test } from './fixtures.ts';
import { violations } from './table/axe.ts';

test.use({ viewport: { width: 390, height: 664 }, locale: 'en-US' });

test('the home page addresses three visitors, and the opening works by keyboard without scrolling', async ({
  page,
}) => {
  const press = async (name: string): Promise<void> => {
    await page.getByRole('button', { name }).press('Enter');
    await expect(page.locator('.caption')).toBeFocused();
    expect(await page.evaluate(() => document.documentElement.scrollHeight - innerHeight), name).toBe(0);
  };
  const picture = page.getByRole('main').getByRole('img').first();

  await page.goto('/');
  await expect(page.getByRole('button', { name: 'Join' })).toBeInViewport({ ratio: 1 });
  await expect(page.getByRole('button', { name: /Start a class/ })).toBeInViewport({ ratio: 1 });
  await page.getByRole('link', { name: 'Start the course' }).press('Enter');

  await press('Write 06:00 to all three');
  await press('Lose the message to replica 3');
  await expect(picture).toHaveAccessibleName('Replica 1: 07:00, Replica 2: 07:00, Replica 3: 06:00');
  await press('Enter the valley');
  await press('Take command');
  await press('Let the letter to general 3 through');
  await expect(page.getByText('one of three isn’t enough')).toBeVisible();
  expect(await violations(page)).toEqual([]);
  await press('Let the letter to general 1 through');
  await expect(page.getByRole('heading', { name: '06:00 is chosen' })).toBeVisible();
  await expect(page.locator('[data-seat^=A]')).toHaveText([/06:00\s+chosen/, /empty/, /06:00\s+chosen/]);
  await expect(page.getByRole('link', { name: /^Next: / })).toHaveAttribute('href', '/puzzles/accept-everything');

  await page.goto('/');
  await expect(page.getByRole('link', { name: /^Continue: / })).toHaveAttribute('href', '/puzzles/accept-everything');
  await expect(page.getByRole('progressbar')).toHaveAttribute('value', '1');
});
