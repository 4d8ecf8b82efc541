/** The course's whole round, its argument and its summary. */
import { expect, test } from './fixtures.ts';
import { change, look, lookAround, LOOKS } from './support/look.ts';

test.use({ viewport: { width: 390, height: 664 } });

const press = (page, move) => page.locator(`[data-move="${move}"], [data-move^="${move} "]`).first().click();
const line = (page) => page.locator('.desk').getByRole('heading');

test('an officer weighs a copied, a stale and a lost reply, and a reload keeps their place', async ({ page }) => {
  await page.goto('/course/one-round');
  await look(page, 'one-round-start', 'phone');
  await press(page, 'ask 1');
  await press(page, 'ask 4');
  await look(page, 'one-round-copy', 'phone');
  await press(page, 'propose');
  await expect(page.getByRole('heading', { name: /can both be chosen/ })).toBeFocused();
  await expect(page.getByText('Only one general has promised #4')).toBeVisible();
  await look(page, 'one-round-split', 'phone');
  await press(page, 'return');
  await press(page, 'wait');
  await page.reload();
  await press(page, 'propose');
  await expect(page.getByText('since the older promises')).toBeVisible();
  await press(page, 'return');
  await press(page, 'wait');
  await expect(line(page)).toContainText('Only promises for #4 count');
  await press(page, 'wait');
  await expect(line(page)).toContainText('may never come');
  await lookAround(page, 'one-round-lost');
  await change(page, LOOKS[1]);
  await press(page, 'propose 4 06:00');
  await expect(page.getByText('07:00 may already be chosen')).toBeVisible();
  await press(page, 'return');
  await press(page, 'propose 4 07:00');
  await press(page, 'wait');
  await expect(page.getByText('under different numbers')).toBeVisible();
  await expect(page.getByRole('button', { name: 'Continue' })).toBeInViewport({ ratio: 1 });
  await lookAround(page, 'one-round-mixed-numbers');
  await change(page, LOOKS[1]);
  await press(page, 'return');
  await press(page, 'prove');
  await expect(line(page)).toContainText('You know that 07:00 is chosen');
  await expect(page.locator('.next a').first()).toBeInViewport({ ratio: 1 });
  await look(page, 'one-round-end', 'phone');
});

test('the argument’s star takes six right answers, and each wrong link is shown a game', async ({ page }) => {
  await page.goto('/course/argument');
  await look(page, 'argument-predict', 'phone');
  await press(page, '09:00');
  await look(page, 'argument-wrong-row', 'phone');
  for (const move of ['07:00', '07:00']) await press(page, move);
  for (const [wrong, right] of [
    ['everyone', 'overlap'],
    ['blocks', 'reports'],
    ['ordered', 'promise'],
    ['commonest', 'highest'],
  ]) {
    await look(page, `argument-${right}`, 'phone');
    await press(page, wrong);
    await expect(page.getByRole('table')).toBeVisible();
    await look(page, `argument-${wrong}`, 'phone');
    await press(page, right);
  }
  await page.reload();
  await page.getByRole('button', { name: 'Try again for the star' }).click();
  for (const move of ['07:00', '07:00', 'overlap', 'reports', 'promise', 'highest']) await press(page, move);
  await expect(page.getByText('Built without a mistake')).toBeVisible();
  await lookAround(page, 'argument-end');
});

test('the summary prints on one page, and the course’s page leads to it', async ({ page }) => {
  await page.goto('/lessons');
  await page.getByRole('link', { name: 'Paxos on one page' }).click();
  await expect(page.getByRole('row')).toHaveCount(8);
  const pdf = await page.pdf({ format: 'A4' });
  expect(pdf.toString('latin1').match(/\/Type \/Page\b/g)).toHaveLength(1);
  await lookAround(page, 'summary');
});
