import type { Page } from '@playwright/test';

/** Presses an item of a replay's menu, which stays open after some of them. */
export async function fromMenu(page: Page, name: string): Promise<void> {
  const menu = page.getByRole('button', { name: 'Share and more' });
  if ((await menu.getAttribute('aria-expanded')) === 'false') await menu.click();
  await page.getByRole('button', { name, exact: true }).click();
}

export async function expiringLink(page: Page, view?: string): Promise<string> {
  await fromMenu(page, 'Share');
  await page.getByText('Expiring link', { exact: true }).click();
  if (view !== undefined) await page.getByText(view).click();
  await page.getByRole('button', { name: 'Create link' }).click();
  return page.getByRole('textbox', { name: 'Link' }).inputValue();
}
