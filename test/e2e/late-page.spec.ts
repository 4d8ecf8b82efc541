/** The network is away for a moment, just when a page is fetched. */
import { expect, test } from '@playwright/test';

test('a page that cannot be fetched says so, and opens once the network is back', async ({ page }) => {
  await page.goto('/');
  const away = '**/assets/GlossaryPage*.js';
  await page.route(away, (route) => route.abort());
  await page.locator('a[href="/lessons"]').first().click();
  await page.locator('a[href="/glossary"]').first().click();
  await expect(page.getByText(/^This page cannot be loaded now/)).toBeVisible();
  await page.unroute(away);
  await expect(page).toHaveURL(/\/glossary$/);
  await expect(page.getByText(/^This page cannot be loaded now/)).toBeHidden();
});
