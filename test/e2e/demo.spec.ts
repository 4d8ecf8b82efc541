/** The demo, which is also the manual's picture of a class. */
import { expect, test } from './fixtures.ts';
import { picture } from './support/picture.ts';

test.use({ locale: 'en-US', colorScheme: 'light', viewport: { width: 1280, height: 880 }, deviceScaleFactor: 1.5 });

test('the demo dashboard shows a stuck student, an offline one and a room that chose two times @picture @journey', async ({
  page,
}) => {
  await page.goto('/');
  await page.getByRole('button', { name: 'See a live dashboard' }).click();
  const list = page.getByRole('region', { name: 'Go and see' });
  const listed = (name: string, need: string) =>
    list.getByRole('listitem').filter({ hasText: name }).filter({ hasText: need });
  await expect(page.getByRole('list', { name: 'Rooms' }).getByRole('heading')).toHaveCount(4);
  await expect(listed('Pia', 'Offline')).toBeVisible();
  await expect(listed('Eli', 'Stuck')).toBeVisible();
  await expect(page.getByRole('listitem', { name: 'Room 3' })).toContainText(/were (both|all) chosen/);
  await picture('dashboard', page);

  // All four rooms fit on a laptop's screen.
  await page.setViewportSize({ width: 1280, height: 800 });
  await expect.poll(() => page.evaluate(() => document.documentElement.scrollHeight)).toBe(800);
});
