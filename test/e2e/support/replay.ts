import { expect, type Page } from '@playwright/test';

/** Presses an item of a replay's menu, which stays open after some of them. */
export async function fromMenu(page: Page, name: string): Promise<void> {
  const menu = page.getByRole('button', { name: 'More', exact: true });
  if ((await menu.getAttribute('aria-expanded')) === 'false') await menu.click();
  await page.getByRole('button', { name, exact: true }).click();
}

export async function expiringLink(page: Page, view?: string): Promise<string> {
  await page.getByRole('button', { name: 'Share', exact: true }).click();
  if (view !== undefined) {
    await page.getByText('Other ways to share').click();
    await page.getByLabel('What the link shows').selectOption(view);
  }
  const field = page.getByRole('textbox', { name: 'Link' });
  await expect(field).toHaveValue(/\/replay\/shared/);
  return field.inputValue();
}
