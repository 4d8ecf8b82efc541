/** The page after a lesson's game: what it was comes first, and all of it is short. */
import { expect, test } from './fixtures.ts';
import { isWhollyInSight } from './table/in-sight.ts';
import { change, NARROW } from './table/look.ts';

const PHONE = { width: 390, height: 844 };

test.use({ locale: 'en-US', viewport: PHONE });

test('film, heading and what decided the game are in sight, and the page is two screens long', async ({ page }) => {
  await page.goto('/lessons/crossing');
  for (const name of ['Start', 'Menu', 'End now', 'Yes, end it now']) {
    await page.getByRole('button', { name, exact: true }).click();
  }
  const parts = [
    page.getByRole('img', { name: /^(An animation of this game|这一局的山谷动画)/ }),
    page.getByRole('heading', { name: /^(No one attacked|没有人进攻)$/ }),
    page.getByText(/^(No time was chosen\.|没有选定进攻时间。)$/),
  ];
  for (const locale of ['en-US', 'zh-CN'] as const) {
    await change(page, { ...NARROW, viewport: PHONE, locale });
    for (const part of parts) expect(await isWhollyInSight(part), `${String(part)}, ${locale}`).toBe(true);
    const height = await page.evaluate(() => document.documentElement.scrollHeight);
    expect(height, locale).toBeLessThanOrEqual(2 * PHONE.height);
  }
});
