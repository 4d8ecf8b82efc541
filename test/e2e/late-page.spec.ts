/** A page cannot be fetched: the network is away, or the server has a new version. */
import { expect, NO_NETWORK, test } from './fixtures.ts';

test('a page that cannot be fetched says so, and opens once the network is back @ci', async ({ page, tolerate }) => {
  tolerate(NO_NETWORK);
  await page.goto('/');
  const away = '**/assets/GlossaryPage*';
  await page.route(away, (route) => route.abort());
  await page.locator('a[href="/lessons"]').first().click();
  await page.locator('a[href="/glossary"]').first().click();
  await expect(page.getByText(/^This page can’t be loaded right now/)).toBeVisible();
  await page.unroute(away);
  await expect(page).toHaveURL(/\/glossary$/);
  await expect(page.getByText(/^This page can’t be loaded right now/)).toBeHidden();
});

test('after a server update, navigating to a page whose old files are gone falls back to a full page load', async ({
  page,
  tolerate,
}) => {
  tolerate(/status of 404/);
  await page.goto('/glossary');
  await expect(page.getByRole('heading', { level: 1 })).toBeVisible();
  // The files of this version are gone. A new document gets those of the new version.
  let isOld = true;
  await page.route('**/*', (route) => {
    if (route.request().isNavigationRequest()) isOld = false;
    return isOld ? route.fulfill({ status: 404 }) : route.continue();
  });
  await page.locator('header a[href="/"]').click();
  await expect(page.getByRole('button', { name: 'Create room' })).toBeVisible();
  await expect(page).toHaveURL('/');
});
