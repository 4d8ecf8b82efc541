/** The demo, which is also the manual's picture of a class. */
import { expect, test } from './fixtures.ts';
import { giveNameAndPin } from './support/class.ts';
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

test('the demo has two weeks behind it, which Past games lists, and its students vote in the next meeting', async ({
  page,
  browser,
}) => {
  await page.goto('/');
  await page.getByRole('button', { name: 'See a live dashboard' }).click();
  await expect(page.getByRole('list', { name: 'Rooms' }).getByRole('heading')).toHaveCount(4);
  const dashboard = page.url();
  const panel = page.getByRole('tabpanel');

  await test.step('the tabs show the past, and a visitor joins with nothing but a name', async () => {
    await page.getByRole('tab', { name: 'Meetings' }).click();
    await expect(panel).toContainText('Promises and proposals');
    await page.getByRole('tab', { name: 'Marks' }).click();
    await expect(panel.getByRole('row', { name: /^Ada/ })).toContainText('100');
    const phone = await browser.newPage({ locale: 'en-US' });
    await phone.goto(dashboard.replace('/desk/', '/class/'));
    await giveNameAndPin(phone, 'Ms Wu');
    await expect(panel).toContainText('Ms Wu');
    await phone.close();
  });

  await test.step('after the meeting has ended, Past games has all three', async () => {
    await page.getByRole('button', { name: 'End, and replay the meeting' }).click();
    await expect(page).toHaveURL(/meeting=3/);
    await page.goto('/replay');
    for (const meeting of [3, 2, 1])
      await expect(page.getByRole('heading', { name: `Rehearsal, Meeting ${meeting}` })).toBeVisible();
  });

  await test.step('a moment from the first week opens the fourth meeting, and the same students vote on it', async () => {
    await page.goto(`${dashboard}?tab=meetings&meeting=1`);
    await page.getByRole('region', { name: 'Worth showing' }).getByRole('checkbox').first().check();
    await page.getByRole('tab', { name: 'Teach' }).click();
    await page.getByRole('button', { name: 'Start meeting 4' }).click();
    await expect(page.getByRole('heading', { name: '24 students are online' })).toBeVisible();
    await page.getByRole('button', { name: /^Next: Debrief/ }).click();
    await page.getByRole('button', { name: 'Next: Discuss this one' }).click();
    await expect(panel).toContainText(/24\s*(\/|of)\s*24/);
  });
});
