/** The course's opening, and the other pages with one picture, on a phone with its browser bars showing. */
import type { Page } from '@playwright/test';
import { expect, test } from './fixtures.ts';
import { violations } from './support/axe.ts';

test.use({ viewport: { width: 390, height: 664 }, locale: 'en-US' });

async function press(page: Page, ...names: readonly (string | RegExp)[]): Promise<void> {
  for (const name of names) {
    await page.getByRole('button', { name }).press('Enter');
    await expect(page.locator('.caption')).toBeFocused();
    expect(await page.evaluate(() => document.documentElement.scrollHeight - innerHeight), String(name)).toBe(0);
  }
}

test('the home page shows its main actions, and the course’s first page works by keyboard without scrolling @ci', async ({
  page,
}) => {
  const picture = page.getByRole('main').getByRole('img').first();

  await page.goto('/');
  await expect(picture).toBeInViewport();
  for (const name of ['Create room', 'Play with bots', 'Join', 'See a live dashboard'])
    await expect(page.getByRole('button', { name })).toBeInViewport({ ratio: 1 });
  for (const name of ['Past games', 'Start the course', 'Start or open a class'])
    await expect(page.getByRole('link', { name })).toBeInViewport({ ratio: 1 });
  await page.getByRole('link', { name: 'Start the course' }).press('Enter');

  await press(page, 'Send both bookings');
  await press(page, /Alice.* 1$/, /Alice.* 2$/, /Bob.* 3$/);
  await expect(picture).toHaveAccessibleName('Replica 1: Alice, Replica 2: Alice, Replica 3: Bob');
  await press(page, 'Enter the valley');
  await press(page, 'Let the letter to general 3 through');
  await expect(page.getByRole('heading', { name: 'One isn’t enough' })).toBeVisible();
  expect(await violations(page)).toEqual([]);
  await press(page, 'Let the letter to general 1 through');
  await expect(page.getByRole('heading', { name: '06:00 is chosen' })).toBeVisible();
  await expect(page.locator('[data-seat^=A]')).toHaveText([/06:00\s+chosen/, /empty/, /06:00\s+chosen/]);
  await expect(page.getByRole('link', { name: /^Next: / })).toHaveAttribute('href', '/puzzles/accept-everything');

  await page.goto('/');
  await expect(page.getByRole('link', { name: /^Continue: / })).toHaveAttribute('href', '/puzzles/accept-everything');
  await expect(page.getByRole('progressbar')).toHaveAttribute('value', '1');
});

test('the course pages who-knows and replicated-log work by keyboard without scrolling', async ({ page }) => {
  const next = page.getByRole('link', { name: /^Next: / });
  await page.goto('/course/who-knows');
  await press(page, 'my answer', 'Let the letters through');
  await page.getByRole('button', { name: 'officer 1' }).press('Space');
  expect(await violations(page)).toEqual([]);
  await press(page, 'my answer', 'Let the letters through');
  await page.getByRole('button', { name: 'officer 2' }).press('Space');
  await press(page, 'my answer');
  expect(await violations(page)).toEqual([]);
  await press(page, 'Let the letters through');
  await expect(next).toHaveAttribute('href', '/puzzles/memory-only');

  await page.goto('/course/replicated-log');
  await press(page, 'March', 'Scout', 'Outbid with #4', 'Send Scout again', 'Bid higher', 'one minute');
  await press(
    page,
    'at random',
    'Never',
    'If I fall silent',
    'accept',
    'prepare',
    'Camp',
    'Cut off the leader',
    'Time out',
  );
  expect(await violations(page)).toEqual([]);
  await press(page, 'Put Rest on page 5', 'Propose Attack on page 4', 'Let the letters through', 'Leave the valley');
  await expect(next).toHaveAttribute('href', '/course/exam');
  await page.getByRole('button', { name: 'Try it in a timed game' }).press('Enter');
  await expect(page.getByRole('img', { name: /one long letter/ })).toBeInViewport();
  await page.locator('dialog .primary').press('Enter');
  await expect(page.getByText('Night 4/5')).toBeVisible();
  await page.goBack();
  await expect(next).toHaveAttribute('href', '/course/exam');
});
