/** The course's last step on a phone. */
import { expect, test } from './fixtures.ts';
import { change, lookAround } from './support/look.ts';

const PHONE = { viewport: { width: 390, height: 664 }, locale: 'en-US', colorScheme: 'light' } as const;

test.use({ viewport: PHONE.viewport });

test('a student fails to sell the seat twice, stalls the sale, and ends the duel with a leader', async ({ page }) => {
  const button = (name) => page.getByRole('button', { name, exact: true });
  const line = page.locator('.say');
  async function play(ids) {
    for (const id of ids.split(' ')) await page.locator(`[data-move=${id}]`).click();
  }
  async function look(state) {
    await lookAround(page, `one-seat-${state}`);
    await change(page, PHONE);
  }
  await page.goto('/course/one-seat');
  await expect(page.locator('[data-seat=P2]')).toContainText(/Bob’s server\s*officer 2/);
  await expect(page.locator('[data-seat=A3]')).toContainText(/Replica 3\s*general 3.*disk = notebook/s);
  await expect(line).toBeInViewport({ ratio: 1 });
  await look('start');

  await play('d11 d12');
  await button('Tap loses').click();
  await button('Lose accept #1 Alice from Alice’s server to replica 3').click();
  await button('Tap delivers').click();
  await play('d11 d12 c01');
  await expect(page.locator('[data-seat=P1]')).toContainText('It’s yours, Alice');
  await expect(line).toContainText('Replica 1 is down, but two are a majority.');
  await page.reload();
  await play('d22 d23');
  await expect(line).toContainText('Bob’s server must finish Alice’s booking.');
  await look('crashed');
  await play('d22 d23');
  await expect(page.locator('[data-seat=P2]')).toContainText('Sorry Bob, sold out');
  await expect(page.getByRole('heading', { name: 'Sold once, to Alice' })).toBeVisible();
  await look('sold');

  await button('Can you stall it?').click();
  await play('d11 d12');
  await expect(page.getByRole('heading', { name: 'The sale went through' })).toBeVisible();
  await page.locator('.actions .primary').click();
  await play('d21 d22 d11');
  await look('duel');
  await play('s10 d11 d12');
  await expect(page.getByText('leader')).toHaveCount(0);
  await play('d21');
  await expect(line).toContainText('leader');
  await look('stalled');
  await play('lead2');
  await expect(page.locator('[data-move^=d1]')).toHaveCount(0);
  await look('led');
  await play('s20 d21 d22 d21 d22');
  for (const text of ['You saved the seat', 'Spanner']) await expect(page.getByText(text)).toBeInViewport({ ratio: 1 });
  await look('end');
  await page.reload();
  await page.getByRole('link', { name: /Paxos on one page/ }).click();
  await button('Play Paxos in a battle').click();
  await expect(page.locator('.seat .desk')).toBeVisible();
  await page.goto('/course/one-seat');
  await expect(line).toContainText('Goal: sell the seat twice.');
});

test('a server that crashes halfway leaves a booking that the other server finishes', async ({ page }) => {
  await page.goto('/course/one-seat');
  for (const id of 'd11 d12 d11 c10'.split(' ')) await page.locator(`[data-move=${id}]`).click();
  await expect(page.locator('[data-move^=d1]')).toHaveCount(0);
  await lookAround(page, 'one-seat-server-down');
  await change(page, PHONE);
  for (const id of 'd21 d22 d21 d22'.split(' ')) await page.locator(`[data-move=${id}]`).click();
  await expect(page.locator('[data-seat=P2]')).toContainText('Sorry Bob, sold out');
});
