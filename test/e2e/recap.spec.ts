/** The replay of a whole meeting, from the demonstration to a debrief on the projector. */
import { expect, test } from './fixtures.ts';
import { change, lookAround, LOOKS } from './support/look.ts';
import { picture } from './support/picture.ts';

test.use({ locale: 'en-US', colorScheme: 'light', viewport: { width: 1280, height: 840 }, deviceScaleFactor: 1.5 });

test('a newcomer replays the demonstration’s meeting, finds a student’s mistakes and gives a debrief @picture @ci', async ({
  page,
}) => {
  await page.goto('/');
  await page.getByRole('button', { name: 'See a live dashboard' }).click();
  await expect(page.getByRole('listitem', { name: 'Room 3' })).toContainText(/were (both|all) chosen/);
  const dashboard = page.url();
  const moments = page.getByRole('region', { name: 'Worth showing' });
  const game = page.getByRole('region', { name: /^Room \d, battle/ });
  const showDiagram = () => game.getByRole('button', { name: 'Diagram', exact: true }).click();

  await test.step('a moment is included while the meeting is on, and the projector shows it without names', async () => {
    await page.goto(`${dashboard}?tab=meetings&meeting=3`);
    await moments.getByRole('checkbox').first().check();
    await expect(moments).toContainText('The debrief is next: 1 moment');
    await page.getByRole('tab', { name: 'Teach' }).click();
    const agenda = page.getByRole('region', { name: 'Agenda' });
    await expect(agenda).toContainText('Debrief');
    const wall = await page.context().newPage();
    await wall.goto(`${dashboard}/wall`);
    await page.bringToFront();
    const show = agenda.getByRole('button', { name: /Show what happened/ });
    await expect(async () => {
      if (await show.isHidden()) await page.keyboard.press('PageDown');
      await expect(show).toBeVisible({ timeout: 8000 });
    }).toPass();
    await show.click();
    await expect(wall.getByRole('heading', { name: /^As played: Agreement broken/ })).toBeVisible();
    await expect(wall.getByRole('heading', { name: /^Put right:/ })).toBeVisible();
    await expect(wall.locator('.space-time').first()).toContainText('general 1');
    await wall.close();
    await page.goto(`${dashboard}?tab=meetings&meeting=3`);
    await expect(moments.getByRole('checkbox', { checked: true })).toHaveCount(1);
    await expect(moments).not.toContainText('The debrief is');
  });

  await test.step('ending the demonstration’s meeting opens its replay, at the move that broke a game', async () => {
    await page.getByRole('button', { name: 'End, and replay the meeting' }).click();
    await expect(page.getByText(/^Agreement broke in \d+ of \d+ battles$/)).toBeVisible();
    await expect(game).toContainText('Agreement broken');
    await expect(game.locator('.board')).toBeVisible();
    await picture('recap', page);
    await lookAround(page, 'recap');
    await change(page, LOOKS[0]);
    await showDiagram();
    await expect(game.locator('.label.breach')).toBeVisible();
    await expect(game.locator('.space-time')).not.toContainText('…');
  });

  await test.step('a mistake can be included in a debrief, but an officer’s prepare can’t', async () => {
    const include = game.getByRole('checkbox', { name: /this move/ });
    await expect(include).toBeVisible();
    await game.getByRole('button', { name: 'First move' }).click();
    await expect(async () => {
      await game.getByRole('button', { name: 'Next move' }).click();
      await expect(game.locator('.told')).toContainText(/asks .* to promise #/, { timeout: 500 });
    }).toPass();
    await expect(include).toBeHidden();
  });

  await test.step('a reload returns to the same move', async () => {
    const caption = await game.locator('.told').textContent();
    await expect.poll(() => new URL(page.url()).searchParams.get('at')).toMatch(/^\d{1,2}$/);
    await page.reload();
    await expect(game.locator('.told')).toHaveText(caption);
  });

  await test.step('one student’s mistakes are listed, also after a reload, and hiding names removes theirs', async () => {
    const row = await moments.getByRole('listitem').first().innerText();
    const [, name] = /\n(\S+) · Room/.exec(row);
    const students = page.getByRole('combobox', { name: 'Whose mistakes to show' });
    await students.selectOption({ label: await students.getByText(`${name}: `).innerText() });
    await page.waitForURL(/student=/);
    await page.reload();
    await expect(
      page.getByRole('heading', { name: new RegExp(`^${name}: \\d+ mistakes?( and \\d+ slow moves?)? in the games$`) }),
    ).toBeVisible();
    await page.getByRole('button', { name: 'Hide names' }).click();
    await expect(game.locator('.space-time')).toContainText('general 1');
    await expect(page.getByRole('tabpanel')).not.toContainText(name);
    await page.getByRole('button', { name: 'Hide outcomes' }).click();
    await expect(page.getByRole('tabpanel')).not.toContainText(/broke|\d chosen/i);
  });

  await test.step('a link to a game that has been deleted says so, and opens another', async () => {
    const link = page.url();
    const title = await game.getByRole('heading', { level: 3 }).textContent();
    await game.locator('summary').click();
    await game.getByRole('button', { name: /^Delete/ }).click();
    await game.getByText('Yes, delete permanently').click();
    await expect(page.getByRole('region', { name: title })).toBeHidden();
    await page.goto(link);
    await expect(page.getByText('That game has been deleted')).toBeVisible();
    await expect(game).toBeVisible();
  });
});
