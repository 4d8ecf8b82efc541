import { expect, test } from './fixtures.ts';

test.describe('language', () => {
  test('follows the browser, switches without a reload, and is remembered @ci', async ({ page }) => {
    await page.goto('/judge');
    await expect(page.getByRole('heading', { level: 1 })).toContainText('Past games');
    await page.evaluate(() => {
      document.body.dataset['marked'] = 'yes';
    });
    await page.getByRole('button', { name: '中文' }).click();
    await expect(page.getByRole('heading', { level: 1 })).toContainText('历史对局');
    await expect(page.locator('html')).toHaveAttribute('lang', 'zh-CN');
    await expect(page).toHaveTitle('历史对局 · 三军');
    await expect(page.locator('body')).toHaveAttribute('data-marked', 'yes');
    await page.reload();
    await expect(page.getByRole('heading', { level: 1 })).toContainText('历史对局');
  });

  test.describe('of a Chinese browser', () => {
    test.use({ locale: 'zh-CN' });
    test('is Chinese from the start, and a verdict on screen follows a change of language', async ({ page }) => {
      await page.goto('/judge');
      await page.setInputFiles('input[type=file]', 'examples/story-stubborn.jsonl');
      const card = page.getByRole('listitem');
      await expect(card).toContainText('一致性被破坏');
      await page.getByRole('button', { name: 'English' }).click();
      await expect(card).toContainText('Agreement broken');
    });
  });
});

test.describe('theme', () => {
  test('follows the system until it is chosen, and the choice is remembered @ci', async ({ page }) => {
    const paper = () => page.evaluate(() => getComputedStyle(document.body).backgroundColor);
    await page.emulateMedia({ colorScheme: 'dark' });
    await page.goto('/judge');
    const dark = await paper();
    await page.emulateMedia({ colorScheme: 'light' });
    await expect.poll(paper).not.toBe(dark);
    const light = await paper();
    await page.getByRole('button', { name: 'Dark theme' }).click();
    expect(await paper()).toBe(dark);
    await page.reload();
    expect(await paper()).toBe(dark);
    await page.getByRole('button', { name: 'Light theme' }).click();
    expect(await paper()).toBe(light);
  });
});

test('the Content Security Policy forbids inline and third-party scripts and styles @ci', async ({ page }) => {
  const response = await page.goto('/judge');
  const policy = response?.headers()['content-security-policy'] ?? '';
  expect(policy).toContain("script-src 'self'");
  expect(policy).toContain("style-src 'self'");
  expect(policy).not.toContain('unsafe');
});
