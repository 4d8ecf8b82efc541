/** An instructor rehearses alone, with simulated students. */
import { expect, test } from './fixtures.ts';

test.use({ locale: 'en-US' });

test('a rehearsal has its own students, who come back after a reload and leave the real class empty', async ({
  page,
}) => {
  await page.goto('/');
  await page.getByRole('button', { name: 'Start a class' }).click();
  await page.waitForURL(/\/desk\//);
  const real = page.url();
  await page.getByRole('button', { name: 'Rehearse' }).click();
  await expect(page.getByText('This is a rehearsal.')).toBeVisible();
  await expect(page.getByText('Student 3', { exact: true })).toBeVisible();
  await page.reload();
  await expect(page.getByText('Student 11', { exact: true })).toBeVisible();
  await expect(page.getByText('Student 1 (2)')).toHaveCount(0);
  await page.getByRole('link', { name: 'End rehearsal' }).click();
  await expect(page).toHaveURL(real);
  await expect(page.getByRole('button', { name: 'Rehearse' })).toBeVisible();
  await expect(page.getByText('Student 1', { exact: true })).toHaveCount(0);
});

test('one press prepares a class on two-phase commit, and its rehearsal plays that protocol', async ({ page }) => {
  await page.goto('/');
  await page.getByRole('button', { name: 'Start a class' }).click();
  await page.getByRole('button', { name: 'Two-phase commit', exact: true }).click();
  await expect(page.getByRole('button', { name: '20 min' })).toHaveAttribute('aria-pressed', 'true');
  await page.getByRole('button', { name: 'Rehearse' }).click();
  await expect(page.getByText('Student 11', { exact: true })).toBeVisible();
  await page.getByRole('button', { name: 'Skip to missions' }).click();
  await expect(page.getByRole('button', { name: /Room \d.* in doubt/ }).first()).toBeVisible();
});
